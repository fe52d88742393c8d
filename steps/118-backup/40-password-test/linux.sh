check() { cluster_need && backup_need && backup_is_started; }

apply() { backup_with_password backup.password identify password.new; }
