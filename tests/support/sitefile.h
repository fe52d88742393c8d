/* A small cluster file for each kind of storage: three nodes, the LUNs a and q, and the VM web. */
#ifndef TESTS_SITEFILE_H
#define TESTS_SITEFILE_H

#include <string.h>
#include <unistd.h>
#include "base/paths.h"
#include "base/str.h"

enum site_storage { SITE_ATTACHED, SITE_NAS, SITE_SERVER };

static inline void
sitefile_storage_add(struct str *out, const char *platform, enum site_storage storage)
{
	static const char iscsi[] = "iqn = iqn.2000-01.com.example:san\nportal = 10.0.1.100\n"
				    "port = 3260\n";
	bool on_linux = !strcmp(platform, "linux");

	if (storage == SITE_ATTACHED) {
		str_add(out, "[target san]\nkind = attached\n"
			     "[lun a]\ntarget = san\nwwid = 600c0ff0000000000000000000000011\n"
			     "size = 1 TiB\nletter = V\n"
			     "[lun q]\ntarget = san\nwwid = 600c0ff0000000000000000000000022\n"
			     "size = 1 GiB\nuse = quorum\nletter = Q\n");
		return;
	}
	if (storage == SITE_SERVER)
		str_addf(out, "[node srv]\nroles = storage\nnic.eno1 = lan 192.0.2.100/24\n"
			      "nic.ens0 = san 10.0.1.100/24\n"
			      "[target san]\nkind = %s\nnode = srv\npath = %s\n%s",
			 on_linux ? "lio" : "windows", on_linux ? "/srv/luns" : "D:\\luns", iscsi);
	else
		str_addf(out, "[target san]\nkind = nas\n%s", iscsi);
	str_add(out, "[target other]\nkind = nas\niqn = iqn.2000-01.com.example:other\n"
		     "portal = 10.0.1.200\n"
		     "[lun a]\ntarget = san\nnumber = 1\nsize = 1 TiB\nletter = V\n"
		     "[lun q]\ntarget = san\nnumber = 2\nsize = 1 GiB\nuse = quorum\nletter = Q\n");
}

/* Writes it with the first `from` replaced by `to`, unless those are NULL. The caller frees the
 * path and removes the file. */
static inline char *
sitefile_write(const char *platform, enum site_storage storage, const char *from, const char *to)
{
	CLEAN_STR text = STR_INIT(8192), edited = STR_INIT(8192);
	char path[] = "/tmp/bascule-site.XXXXXX";

	str_addf(&text, "[cluster]\nname = site\nplatform = %s\naddress = 192.0.2.9\n"
			"[quorum]\nlun = q\n"
			"[network lan]\nuse = enterprise\nsubnet = 192.0.2.0/24\n"
			"gateway = 192.0.2.1\n"
			"[network san]\nuse = storage\nsubnet = 10.0.1.0/24\n", platform);
	for (int i = 1; i <= 3; i++)
		str_addf(&text, "[node n%d]\nroles = hypervisor\nnic.eno1 = lan 192.0.2.1%d/24 "
				"switch\nnic.ens0 = san 10.0.1.1%d/24\n", i, i, i);
	if (!strcmp(platform, "hyperv"))
		str_add(&text, "[domain]\nname = site.lan\n"
			       "[node dc]\nroles = dc\nnic.eno1 = lan 192.0.2.5/24\n");
	sitefile_storage_add(&text, platform, storage);
	str_add(&text, "[vm web]\nlun = a\nmemory = 512 MiB\naddress = 192.0.2.50\n");
	const char *at = from ? strstr(text.s, from) : text.s + text.len;

	assert_non_null(at);
	str_addn(&edited, text.s, (size_t)(at - text.s));
	if (from)
		str_addf(&edited, "%s%s", to, at + strlen(from));
	assert_int_equal(close(mkstemp(path)), 0);
	assert_int_equal(file_write(path, edited.s, edited.len, 0600, NULL), 0);
	return xstrdup(path);
}

#endif
