#!/usr/bin/env bash
# upgrade_test.sh FOLDER: runs FOLDER/agent/postinst with stand-ins for systemd's commands, which note their arguments.
set -euo pipefail

scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
mkdir "$scratch"/{bin,systemd,signet-agent}
sed "s#/run/systemd/system#$scratch/systemd#; s#/var/lib/#$scratch/#; s#/etc/signet/#$scratch/#g; s#/etc/systemd/system#$scratch#" "$1/agent/postinst" >"$scratch/postinst"
: >"$scratch/agent.toml"

# The check of a board without data passes only with the service's runtime folder.
cat >"$scratch/bin/systemctl" <<'END'
#!/bin/sh
echo "$*" >>"$CALLS"
case ${0##*/}:$* in
  systemctl:*ActiveState*) echo active ;;
  systemctl:*ExecStart*) echo '{ path=agent ; argv[]=agent serve --config /srv/board.toml ; ignore_errors=no }' ;;
  setpriv:*) [ "${RUNTIME_DIRECTORY:-}" = /run/signet-agent ] || exit 3 ;;
esac
END
chmod +x "$scratch/bin/systemctl"
for name in deb-systemd-invoke systemd-sysusers setpriv; do ln -s systemctl "$scratch/bin/$name"; done

restarted() { # EARLIER_VERSION
  : >"$scratch/calls"
  CALLS=$scratch/calls PATH=$scratch/bin:$PATH sh "$scratch/postinst" configure "$1"
  sed -n 's/^try-restart //p' "$scratch/calls" | xargs
}

diff <(echo 'signet-agent.service signet-trainer.service signet-predict@*.service signet-record@*.service') <(restarted 0.4.1)
diff <(echo) <(restarted '')

# Only a file with a broker's password is closed to other users.
echo 'SIGNET_MQTT=mqtt://me:secret@broker' >"$scratch/predict.room.env"
echo 'SIGNET_MQTT=mqtt://broker:1883' >"$scratch/record.env"
chmod 644 "$scratch"/*.env
restarted 0.11.0 >/dev/null
diff <(printf '%s\n' 640 644) <(stat -c %a "$scratch/predict.room.env" "$scratch/record.env")

# The agent takes over the paths of the prediction services, once.
mkdir "$scratch/multi-user.target.wants"
for job in door.2 room yard; do ln -s unit "$scratch/multi-user.target.wants/signet-predict@$job.service"; done
echo 'OPTIONS="--follow=/srv/all --alarms"' >"$scratch/predict.env"
echo 'OPTIONS=--alarms --follow /srv/camera' >"$scratch/predict.door.2.env"
echo 'OPTIONS=--alarms' >>"$scratch/predict.room.env"
for version in 0.14.0 ''; do restarted "$version" >/dev/null; done
[[ ! -s $scratch/agent.toml ]]
for _ in 1 2; do restarted 0.13.0 >/dev/null; done
diff <(printf '%s\n' '' '[data.watch]' '"door.2" = "/srv/camera"' '"yard" = "/srv/all"') "$scratch/agent.toml"
