AC_PREREQ([2.69])
AC_INIT([bascule], [0.4.0])
AC_CONFIG_SRCDIR([base/loop.c])
AC_CONFIG_AUX_DIR([build-aux])
AC_CONFIG_HEADERS([config.h])
AM_INIT_AUTOMAKE([1.16 foreign subdir-objects dist-xz no-dist-gzip -Wall -Wno-portability
	-Wno-override])
AM_SILENT_RULES([yes])

AC_PROG_CC
AC_USE_SYSTEM_EXTENSIONS
AM_PROG_AR
AC_PROG_RANLIB
AC_PROG_MKDIR_P
AC_PROG_LN_S
PKG_PROG_PKG_CONFIG([0.29])

# BASCULE_FLAG(VARIABLE, FLAG): appends the flag when the compiler and the linker take it
# together with what the user gave.
AC_DEFUN([BASCULE_FLAG], [
	AC_MSG_CHECKING([whether $CC accepts $2])
	saved_CFLAGS=$CFLAGS
	saved_LDFLAGS=$LDFLAGS
	CFLAGS="$CFLAGS -Werror $2"
	m4_if([$1], [HARDEN_LDFLAGS], [LDFLAGS="$LDFLAGS $2"])
	AC_LINK_IFELSE([AC_LANG_PROGRAM([[#include <stdio.h>]], [[return puts("x") < 0;]])],
		[flag_ok=yes; $1="$$1 $2"], [flag_ok=no])
	CFLAGS=$saved_CFLAGS
	LDFLAGS=$saved_LDFLAGS
	AC_MSG_RESULT([$flag_ok])
])

BASCULE_FLAG([STD_CFLAGS], [-std=gnu17])
AS_IF([test -z "$STD_CFLAGS"], [AC_MSG_ERROR([a compiler for gnu17 is needed])])
AC_SUBST([STD_CFLAGS])

m4_foreach_w([flag], [-Wall -Wextra -Wshadow -Wmissing-prototypes -Wstrict-prototypes
	-Wold-style-definition -Wvla -Wformat=2 -Wwrite-strings -Wpointer-arith
	-Wnull-dereference -Wimplicit-fallthrough -Wunused-result -Wundef],
	[BASCULE_FLAG([WARN_CFLAGS], flag)])
AC_ARG_ENABLE([werror],
	AS_HELP_STRING([--enable-werror], [a warning ends the build]))
AS_VAR_IF([enable_werror], [yes], [WARN_CFLAGS="$WARN_CFLAGS -Werror"])
AC_SUBST([WARN_CFLAGS])

AC_ARG_ENABLE([sanitizers],
	AS_HELP_STRING([--enable-sanitizers], [build with AddressSanitizer and UBSan]))
AC_ARG_ENABLE([hardening],
	AS_HELP_STRING([--disable-hardening], [leave the compiler's own defaults]))
# Who builds a distribution has flags of their own, which ours would weaken or double.
AS_CASE(["$CPPFLAGS $CFLAGS $LDFLAGS"], [*_FORTIFY_SOURCE*|*-fstack-protector*|*-z,relro*|*-z,now*],
	[AS_VAR_SET_IF([enable_hardening], [], [enable_hardening=no])])
AS_VAR_IF([enable_sanitizers], [yes], [
	HARDEN_CFLAGS="-fsanitize=address,undefined -fno-sanitize-recover=all -fno-omit-frame-pointer"
	HARDEN_LDFLAGS="-fsanitize=address,undefined"
], [AS_VAR_IF([enable_hardening], [no], [], [
	BASCULE_FLAG([HARDEN_CFLAGS], [-U_FORTIFY_SOURCE -D_FORTIFY_SOURCE=2])
	m4_foreach_w([flag], [-fstack-protector-strong -fstack-clash-protection
		-fcf-protection -fPIE], [BASCULE_FLAG([HARDEN_CFLAGS], m4_quote(flag))])
	m4_foreach_w([flag], [-pie -Wl,-z,relro -Wl,-z,now],
		[BASCULE_FLAG([HARDEN_LDFLAGS], m4_quote(flag))])
])])
AC_SUBST([HARDEN_CFLAGS])
AC_SUBST([HARDEN_LDFLAGS])

PKG_CHECK_MODULES([NCURSES], [ncursesw >= 6.1])
PKG_CHECK_MODULES([LIBSSH], [libssh >= 0.10])
PKG_CHECK_MODULES([LIBISCSI], [libiscsi >= 1.19])
PKG_CHECK_MODULES([LIBVIRT], [libvirt >= 7.0])
PKG_CHECK_MODULES([INIH], [inih])
PKG_CHECK_MODULES([SQLITE], [sqlite3 >= 3.34])
PKG_CHECK_MODULES([JANSSON], [jansson >= 2.13])
PKG_CHECK_MODULES([BLKID], [blkid])
PKG_CHECK_MODULES([ZLIB], [zlib])
PKG_CHECK_MODULES([UTF8PROC], [libutf8proc])
PKG_CHECK_MODULES([NETTLE], [nettle >= 3.4])

# Tests only.
PKG_CHECK_MODULES([CMOCKA], [cmocka], [have_cmocka=yes], [have_cmocka=no])
PKG_CHECK_MODULES([VTERM], [vterm], [], [have_cmocka=no])
AM_CONDITIONAL([HAVE_CMOCKA], [test "$have_cmocka" = yes])

AC_ARG_ENABLE([nls],
	AS_HELP_STRING([--disable-nls], [English only]), [], [enable_nls=yes])
AC_PATH_PROG([MSGFMT], [msgfmt])
AC_PATH_PROG([MSGMERGE], [msgmerge])
AC_PATH_PROG([XGETTEXT], [xgettext])
AS_IF([test "$enable_nls" = yes && test -z "$MSGFMT"],
	[AC_MSG_ERROR([msgfmt (gettext) is needed; --disable-nls builds without it])])
AM_CONDITIONAL([USE_NLS], [test "$enable_nls" = yes])
AS_VAR_IF([enable_nls], [yes], [nls_value=1], [nls_value=0])
AC_DEFINE_UNQUOTED([ENABLE_NLS], [$nls_value], [Whether message catalogues are used])

AC_CONFIG_FILES([Makefile])
AC_OUTPUT
