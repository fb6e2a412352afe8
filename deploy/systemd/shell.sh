#!/bin/sh
# A shell for Lockgate's commands, with the rights, settings and keys that they need. Root opens it:
#
#   deploy/systemd/shell.sh             one machine
#   deploy/systemd/shell.sh SERVICE     two machines, where the service runs
#   deploy/systemd/shell.sh operator    two machines, on data: every service's rows and dead letters
#
# Further words are bash's own: -c 'COMMAND'. Keys of services lie in memory, for this shell alone.
set -euf
part="${1:-lockgate}" program="$(cd "$(dirname "$0")/../.." && pwd)" SITE=lockgate
[ "$part" = lockgate ] || [ "${ALONE:-}" ] || exec env ALONE=yes unshare --mount "$0" "$@"
[ $# -eq 0 ] || shift
case "$part" in
  lockgate) user=lockgate files=lockgate.env ;;
  operator) user=lockgate-storage home=/var/lib/lockgate/storage
            files='common.env storage.env operator.env' ;;
  *) user="lockgate-$part" home="/var/lib/lockgate/$part" files="common.env $part.env" ;;
esac
cd /etc/lockgate
# As systemd reads them: without the quotes around a value.
settings="$(sed -En 's/^(\w+=)(["\x27])(.*)\2$/\1\3/; /^\w+=/p' $files)"
IFS='
'
export $settings
[ "$part" != lockgate ] || home="/var/lib/$SITE"
export LOCKGATE_DATA_DIR="$home" HOME="$home" BACKUPS="/srv/$SITE-backups" PS1="$part\$ "
if [ "$part" = lockgate ]; then
  export LOCKGATE_ROOT_PASSPHRASE_FILE="/etc/$SITE/root.passphrase"
else
  umask 077
  install -d -o "$user" -g "$user" -m 0700 "$home" "$home/keys"
  mount -t tmpfs -o "mode=0700,uid=$(id -u "$user"),gid=$(id -g "$user")" keys "$home/keys"
  runuser -u "$user" -- tar --extract --directory="$home/keys" < "keys/$part.tar"
fi
cd "$program"
exec runuser -u "$user" -- bash --norc "$@"
