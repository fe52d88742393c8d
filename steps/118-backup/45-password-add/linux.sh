check() { backup_need && backup_is_started; }

apply() { backup_with_password backup.new_password password switch; }
