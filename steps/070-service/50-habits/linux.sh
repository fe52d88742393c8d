check() { install_habits; }

apply() { install_mend_habits; }
