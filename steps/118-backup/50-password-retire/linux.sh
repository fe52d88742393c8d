check() { [ ! -e $backup_settings/retired ] || todo not-started; }

apply() { backup_ask password retire; }
