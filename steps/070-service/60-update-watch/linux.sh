# It is read early, so that a setting of the owner's wins.
daily_file=/etc/apt/apt.conf.d/01bascule

daily_text() { text_lines 'APT::Periodic::Update-Package-Lists "1";'; }

check() { by_hand || file_matches $daily_file daily_text || todo unwatched "$node_name"; }

files() { daily_text | show_file $daily_file; }

apply()
{
	daily_text | put_file $daily_file 644
	[ $? -ne 2 ]
}

undo() { run rm -f $daily_file; }
