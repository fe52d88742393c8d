#!/bin/sh
# Runs inside the image of walk.sh: the installer's accounts, and sudo's package for a site that
# wants it.
useradd --create-home --shell /bin/bash ops
printf '%s\n' ops:Ops.2027 root:Root.2027 | chpasswd
rmdir /root/.ssh
(cd /var/cache && apt-get -qq -o APT::Sandbox::User=root download sudo && mv sudo_*.deb sudo.deb)

# Each would cost an emulated machine minutes while it installs packages. QEMU loads the initrd.
sed -i 's/^update_initramfs=.*/update_initramfs=no/' /etc/initramfs-tools/update-initramfs.conf
rm -f /var/lib/man-db/auto-update
