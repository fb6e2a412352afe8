#!/usr/bin/env bash
# A throwaway Debian 13 with systemd as PID 1, for trying an installation, its units and a
# reboot where there is no virtual machine. The box has its own processes, mounts, accounts and
# host name, and its network is loopback only. Needs root, Debian 12 or later, and cgroup2.
#
#   machine.sh FOLDER make                  build the box in a new or empty FOLDER
#   machine.sh FOLDER boot                  start it and wait for systemd
#   machine.sh FOLDER run 'COMMAND'         run COMMAND in it as root
#   machine.sh FOLDER run --net 'COMMAND'   the same on this machine's network, for downloads;
#                                               services that systemd starts keep loopback only
#   machine.sh FOLDER pid                   print the id of its systemd, whose network can be joined
#   machine.sh FOLDER reboot                stop, then boot
#   machine.sh FOLDER stop                  shut it down; FOLDER can then be deleted
#
# All state is in FOLDER, and the box's files are in FOLDER/root (to hand a file in, copy it
# to FOLDER/root/root, where commands start). Until `stop`, the box also has one cgroup.
#
# What it cannot show: AppArmor, MemoryMax and TasksMax are not enforced in it, so a unit
# that works here may still be refused or killed on a real server. It shares this machine's
# kernel (so the boot id survives a reboot), and its root user is the real root: do not use
# it to contain code that you distrust.
set -euo pipefail

SUITE=trixie
PACKAGES=systemd,systemd-sysv,dbus,ca-certificates,procps,iproute2,curl,logrotate,init-system-helpers
# Capabilities withheld from the box, because they act on the shared kernel, clock or hardware.
WITHHELD=-sys_module,-sys_time,-sys_rawio,-mac_admin,-mac_override,-syslog,-wake_alarm,-block_suspend,-audit_control,-audit_read

die() { echo "machine.sh: $*" >&2; exit 1; }

usage() {
  echo "usage: machine.sh FOLDER make | boot | run 'COMMAND' | run --net 'COMMAND' | pid | reboot | stop" >&2
  exit 2
}

# wait_until SECONDS COMMAND...: fails if COMMAND has not succeeded in that time.
wait_until() {
  local deadline=$((SECONDS + $1)); shift
  until "$@"; do
    ((SECONDS < deadline)) || return 1
    sleep 0.5
  done
}

# ---- make

# The address from which this machine's apt takes the archive with the given label.
mirror_of() {
  # shellcheck disable=SC2016  # apt expands $(REPO_URI), not the shell
  apt-get indextargets --format '$(REPO_URI)' "Created-By: Packages" "Label: $1" | sed -n '1{s,/$,,;p}'
}

make_box() {
  local mirror security tools=$FOLDER/debootstrap
  mirror=$(mirror_of Debian)
  security=$(mirror_of Debian-Security)
  [ -n "$mirror" ] || die "apt knows no Debian mirror: run apt-get update first"
  mkdir -p "$FOLDER"
  [ -z "$(ls -A "$FOLDER")" ] || die "$FOLDER is not empty"

  # debootstrap is unpacked in FOLDER, not installed. Its mounts end with its mount namespace.
  mkdir "$tools"
  (cd "$tools"; apt-get download -qq debootstrap; dpkg-deb -x debootstrap_*.deb .)
  chmod 700 "$FOLDER"  # keeps this machine's users away from the box's setuid programs
  echo "Building Debian $SUITE, which takes a few minutes (log: $FOLDER/make.log)"
  DEBOOTSTRAP_DIR=$tools/usr/share/debootstrap unshare --mount --propagation private \
    "$tools/usr/sbin/debootstrap" --variant=minbase --include="$PACKAGES" "$SUITE" "$ROOT" "$mirror" \
    >"$FOLDER/make.log" 2>&1 || die "debootstrap failed: see $FOLDER/make.log"

  # The box downloads as this machine does: same mirrors, date checks and local authorities.
  {
    echo "deb $mirror $SUITE main"
    echo "deb $mirror $SUITE-updates main"
    [ -z "$security" ] || echo "deb $security $SUITE-security main"
  } >"$ROOT/etc/apt/sources.list"
  apt-config dump Acquire::Check-Valid-Until Acquire::Check-Date Acquire::Languages \
    >"$ROOT/etc/apt/apt.conf.d/99host"
  local authorities=/usr/local/share/ca-certificates
  [ ! -d $authorities ] || cp -rL $authorities/. "$ROOT$authorities"
  chroot "$ROOT" env -i PATH=/usr/sbin:/usr/bin update-ca-certificates >>"$FOLDER/make.log" 2>&1

  echo box >"$ROOT/etc/hostname"
  echo "127.0.0.1 localhost box" >"$ROOT/etc/hosts"
  echo "nameserver 127.0.0.1" >"$ROOT/etc/resolv.conf"
  touch "$FOLDER/made"
}

# ---- the box's processes

# Whatever the box runs is in its cgroup, and nothing else is.
box_pids() { find "$CGROUP" -name cgroup.procs -exec cat {} + 2>/dev/null || true; }
box_is_empty() { ! grep -qs 'populated 1' "$CGROUP/cgroup.events"; }

# Moves the calling shell, and so all that it starts, into a part of the box's cgroup.
join_cgroup() {
  mkdir -p "$CGROUP/$1"
  echo "$BASHPID" >"$CGROUP/$1/cgroup.procs"
}

# Prints the id of the box's systemd, or fails. The saved id counts only while it is in the
# box's cgroup, since an old one may have passed to another process.
systemd_pid() {
  local parent
  parent=$(cat "$FOLDER/unshare.pid" 2>/dev/null) &&
    grep -qxF "$parent" <<<"$(box_pids)" &&
    pgrep --exact --parent "$parent" systemd
}

# ---- boot

# Runs as PID 1 of the new namespaces, so none of these mounts is seen outside the box.
become_systemd() {
  local root=$1 withheld=$2 path
  ip link set lo up
  hostname box
  mount --bind "$root" "$root"  # pivot_root wants a mount point
  cd "$root"

  # The kernel's settings are this machine's too: the box may only read them.
  mount -t proc proc proc
  for path in proc/sys proc/sysrq-trigger proc/irq proc/bus; do
    [ -e $path ] || continue
    mount --bind $path $path
    mount -o remount,bind,ro $path
  done
  mount -t sysfs -o ro,nosuid,nodev,noexec sysfs sys
  mount -t cgroup2 none sys/fs/cgroup
  mount -t tmpfs -o mode=755,nosuid,nodev,size=10% tmpfs run

  # A small /dev, without disks or a console.
  mount -t tmpfs -o mode=755,nosuid tmpfs dev
  mknod -m 666 dev/null c 1 3
  mknod -m 666 dev/zero c 1 5
  mknod -m 666 dev/full c 1 7
  mknod -m 666 dev/random c 1 8
  mknod -m 666 dev/urandom c 1 9
  mknod -m 666 dev/tty c 5 0
  mknod -m 600 dev/fuse c 10 229  # for a network share, over SSHFS
  mkdir dev/pts dev/shm
  mount -t devpts -o newinstance,ptmxmode=0666,mode=620,gid=5 devpts dev/pts
  mount -t tmpfs -o mode=1777,nosuid,nodev tmpfs dev/shm
  ln -s pts/ptmx dev/ptmx
  ln -s /proc/self/fd dev/fd
  ln -s /proc/self/fd/0 dev/stdin
  ln -s /proc/self/fd/1 dev/stdout
  ln -s /proc/self/fd/2 dev/stderr

  # Make the box the root, and let go of this machine's files.
  mkdir -p .old
  pivot_root . .old
  cd /
  hash -r
  umount --lazy /.old
  rmdir /.old
  mount --make-rshared /  # as on a real boot; units with private mounts rely on it

  exec env -i container=other PATH=/usr/sbin:/usr/bin \
    setpriv --bounding-set="$withheld" /usr/lib/systemd/systemd
}

systemd_listens() {
  local pid
  pid=$(systemd_pid) && [ -S "/proc/$pid/root/run/systemd/private" ]
}

boot_box() {
  [ -e "$FOLDER/made" ] || die "no finished box in $FOLDER: use make first"
  ! systemd_pid >/dev/null || die "the box is already running"
  stop_box  # clears up after a box that was powered off from inside
  (
    join_cgroup box
    echo "$BASHPID" >"$FOLDER/unshare.pid"
    export -f become_systemd
    exec setsid unshare --mount --pid --fork --uts --ipc --net --cgroup --propagation private \
      bash -euc 'become_systemd "$@"' bash "$ROOT" "$WITHHELD"
  ) >"$FOLDER/boot.log" 2>&1 </dev/null &
  if ! wait_until 60 systemd_listens; then
    stop_box
    die "systemd did not start: see $FOLDER/boot.log"
  fi

  # "degraded" means that a unit failed: the box is up, and can be asked why.
  local state
  state=$(run_in_box 'timeout 300 systemctl is-system-running --wait' </dev/null) || true
  [[ $state == running || $state == degraded ]] || die "the boot has not finished: try run 'systemctl list-jobs', or stop"
  echo "The box is up: $state"
}

# ---- run

# run_in_box [--net] COMMAND. A subshell, so that the script itself stays out of the cgroup.
run_in_box() (
  pid=$(systemd_pid) || die "the box is not running"
  join_cgroup box/commands
  enter=(nsenter --target "$pid" --mount --pid --uts --ipc --cgroup)
  as_root=(setpriv --bounding-set="$WITHHELD" env -i --chdir=/root HOME=/root TERM=dumb LANG=C.UTF-8
    PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin)
  if [ "$1" != --net ]; then
    exec "${enter[@]}" --net "${as_root[@]}" bash -c "$1"
  fi

  # Stay on this machine's network, and lend its resolver to this one command through a
  # mount that the rest of the box does not see.
  bundle=/etc/ssl/certs/ca-certificates.crt
  # shellcheck disable=SC2016  # expanded by the shell in the box
  exec "${enter[@]}" "${as_root[@]}" SSL_CERT_FILE=$bundle PIP_CERT=$bundle \
    unshare --mount --propagation slave bash -ec '
      copy=$(mktemp -p /run)
      echo "$1" >"$copy"
      chmod 644 "$copy"
      mount --bind "$copy" /etc/resolv.conf
      rm "$copy"
      exec bash -c "$2"' bash "$(cat /etc/resolv.conf)" "$2"
)

# ---- stop

stop_box() {
  local pid
  if pid=$(systemd_pid); then
    kill -s RTMIN+4 "$pid"  # systemd's signal for an orderly power-off
    wait_until 120 box_is_empty || echo "The box did not power off in time: killing it" >&2
  fi
  for pid in $(box_pids); do
    kill -s KILL "$pid" 2>/dev/null || true
  done
  wait_until 30 box_is_empty || die "processes remain in $CGROUP"
  [ ! -d "$CGROUP" ] || find "$CGROUP" -depth -type d -delete
  [ ! -e "$FOLDER/made" ] || rm -f "$FOLDER/unshare.pid"
}

# ---- the command line

[[ $# -ge 2 && -n $1 ]] || usage
[ "$EUID" = 0 ] || die "needs root"
FOLDER=$(realpath -m -- "$1")
ROOT=$FOLDER/root
action=$2
shift 2

# The cgroup is named after FOLDER, so that several boxes can run side by side.
cgroup2=$(findmnt --types cgroup2 --first-only --noheadings --output TARGET) || die "cgroup2 is not mounted"
CGROUP=$cgroup2/systemd-box-$(sha256sum <<<"$FOLDER" | cut -c1-12)

case $action:$# in
  make:0) make_box ;;
  boot:0) boot_box ;;
  run:1) [ "$1" != --net ] || usage; run_in_box "$1" ;;
  run:2) [ "$1" = --net ] || usage; run_in_box --net "$2" ;;
  pid:0) systemd_pid ;;
  reboot:0) stop_box; boot_box ;;
  stop:0) stop_box ;;
  *) usage ;;
esac
