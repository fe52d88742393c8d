/* SHA-256 digests as text. */
#ifndef BASE_SHA256_H
#define BASE_SHA256_H

#include <nettle/sha2.h>

enum { SHA256_HEX = 2 * SHA256_DIGEST_SIZE + 1 };

/* Of what was added so far, as 64 hex digits and a NUL; more may be added afterwards. */
void sha256_hex(const struct sha256_ctx *sum, char out[SHA256_HEX]);
/* The same of n bytes. */
void sha256_hex_of(const void *bytes, size_t n, char out[SHA256_HEX]);

#endif
