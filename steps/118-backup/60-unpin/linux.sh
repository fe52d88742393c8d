check() { [ ! -e $backup_settings/pinned ] && [ ! -e $backup_settings/verified ] || todo not-started; }

apply() { run rm -f $backup_settings/pinned $backup_settings/verified; }
