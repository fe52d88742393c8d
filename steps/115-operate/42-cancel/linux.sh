cancel_note() { [ "$2" != "$cancel_id" ] || ! word_in "$1" 'stop restart' || cancel_jobs="$cancel_jobs $4"; }

# Sets $name to the VM's domain, and $cancel_jobs to the folders of the jobs that wait for its guest.
cancel_is_done()
{
	cancel_jobs='' cancel_id=${action_vms%%"$bascule_tab"*}
	job_orders_each cancel_note
	plain_name "$action_vm" 40
	[ -z "$cancel_jobs" ] && [ ! -d "/run/bascule-job/$name" ]
}

check() { cancel_is_done || todo running "$action_vm" "$node_name"; }

# `bascule-job cancel` would cut the clean-up short, for a cluster that cannot wait.
apply()
{
	! cancel_is_done || return 0
	order_log cancel "$cancel_id"
	for cancel_job in $cancel_jobs; do
		echo >"$cancel_job/cancel"
	done
	[ ! -d "/run/bascule-job/$name" ] || run systemctl stop "bascule-job-$name.service"
	until_true 60 cancel_is_done || fail running "$action_vm" "$node_name"
}
