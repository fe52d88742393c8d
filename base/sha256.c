/* SHA-256 digests as text. */
#include "base/sha256.h"

#include <nettle/base16.h>
#include <nettle/version.h>

void
sha256_hex(const struct sha256_ctx *sum, char out[SHA256_HEX])
{
	struct sha256_ctx end = *sum;
	uint8_t digest[SHA256_DIGEST_SIZE];

#if NETTLE_VERSION_MAJOR >= 4
	sha256_digest(&end, digest);
#else
	sha256_digest(&end, sizeof digest, digest);
#endif
	base16_encode_update(out, sizeof digest, digest);
	out[SHA256_HEX - 1] = '\0';
}

void
sha256_hex_of(const void *bytes, size_t n, char out[SHA256_HEX])
{
	struct sha256_ctx sum;

	sha256_init(&sum);
	sha256_update(&sum, n, bytes);
	sha256_hex(&sum, out);
}
