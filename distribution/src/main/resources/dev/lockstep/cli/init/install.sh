#!/bin/sh
# Installs this directory's node as the service lockstep, without starting it:
#
#   sudo sh install.sh [lockstep-VERSION.tar.gz]
#
# Run it again after a failure, or to install a renewed certificate. It replaces only node.crt, and keeps the program,
# the settings and all other files that are installed. DESTDIR is put in front of every path that it writes.
set -eu
umask 022

here=$(dirname "$0")
root=${DESTDIR:-}
etc=$root/etc/lockstep
program=$root/opt/lockstep

fail() {
  echo "install.sh: $*" >&2
  exit 1
}

check_machine() {
  [ -w "$root/etc" ] || fail "run this as root"
  command -v systemctl >/dev/null || fail "this machine has no systemd; docs/operations/INSTALL.md says what to do"
  if [ -e "$etc/node.key" ] || [ -e "$etc/lockstep.properties" ]; then
    cmp -s "$here/node.key" "$etc/node.key" || fail "$etc belongs to another node; nothing was changed"
  elif [ -d "$root/var/lib/lockstep" ] && find "$root/var/lib/lockstep/" -mindepth 1 -maxdepth 1 ! -name '.*' ! -name lost+found | grep -q .; then
    fail "$root/var/lib/lockstep has the data of another node; nothing was changed"
  fi
}

# Unpacks the distribution $1. The link comes last, so that an interrupted run is repeated.
install_program() {
  if [ ! -e "$program" ]; then
    [ -f "$1" ] || fail "$program is missing; give the path of lockstep-VERSION.tar.gz"
    launcher=$(tar -tzf "$1" | grep -x 'lockstep-[^/]*/bin/lockstep') || fail "$1 is not a distribution of Lockstep"
    mkdir -p "$root/opt" "$root/usr/local/bin"
    tar -xzf "$1" -C "$root/opt"
    ln -sf "$program/bin/lockstep" "$root/usr/local/bin/lockstep"
    ln -s "${launcher%%/*}" "$program"
  elif [ -n "$1" ]; then
    echo "Kept the program that is in $program."
  fi
  # This fails with an explanation if Java is missing or too old.
  "$program/bin/lockstep" --version >/dev/null
}

# Copies the file $1 to the directory $2 with the mode $3, and appends the line $4, if there is one. A running node
# sees either the old file or the new one.
replace() {
  (umask 077 && cp "$here/$1" "$2/$1.new")
  [ -z "${4:-}" ] || printf '%s\n' "$4" >>"$2/$1.new"
  chown root:lockstep "$2/$1.new"
  chmod "$3" "$2/$1.new"
  mv -f "$2/$1.new" "$2/$1"
}

add() {
  mkdir -p "$2"
  if [ ! -e "$2/$1" ]; then
    replace "$@"
  elif ! { cat "$here/$1" && { [ -z "${4:-}" ] || printf '%s\n' "$4"; }; } | cmp -s - "$2/$1"; then
    echo "Kept $2/$1, which differs from $here/$1."
  fi
}

# Prints the setting $1 of the installed node, or of the one in the directory $2.
setting() {
  sed -n "s/^$1 *= *//p" "${2:-$etc}/lockstep.properties"
}

# Prints the mount point of the volume that holds the data directory, unless that is the root file system.
data_mount() {
  top=$(cd -P "$root/" && pwd)
  directory=$root$(setting data "$here")
  until [ -d "$directory" ]; do
    directory=$(dirname "$directory")
  done
  directory=$(cd -P "$directory" && pwd)
  while [ "$directory" != "$top" ] && [ "$directory" != / ]; do
    if [ "$(stat -c %d "$directory")" != "$(stat -c %d "$directory/..")" ]; then
      echo "${directory#"${top%/}"}"
      return
    fi
    directory=$(dirname "$directory")
  done
}

# Records the data's volume in the settings. Without it, the node would take a volume that is not mounted for a lost one.
add_settings() {
  mount=$(data_mount)
  if [ -z "$mount" ] || [ -n "$(setting data-mount "$here")" ]; then
    add lockstep.properties "$etc" 644
  else
    add lockstep.properties "$etc" 644 "$(printf '\n# The node does not start while nothing is mounted here.\ndata-mount = %s' "$mount")"
  fi
}

# The node writes below ARCHIVE/CLUSTER, so the rest of that disk can stay root's.
create_archive_directory() {
  case $(setting archive) in
    /*) archive=$root$(setting archive)/$(setting cluster) ;;
    *) return 0 ;;
  esac
  if [ ! -d "$archive" ]; then
    mkdir -p "$archive.new"
    chown lockstep:lockstep "$archive.new"
    mv "$archive.new" "$archive"
  fi
}

# The first node of a cluster founds it, if all the others say that they have no data either. Only the first
# installation asks for that, and the node deletes the request, so that no restart and no new disk repeats it.
request_founding() {
  if [ -e "$here/node.founding" ] && [ ! -e "$etc/lockstep.properties" ]; then
    data=$root$(setting data "$here")
    if [ ! -d "$data" ]; then
      mkdir -p "$data"
      chmod 750 "$data"
    fi
    chown lockstep:lockstep "$data"
    replace node.founding "$data" 644
  fi
}

check_machine
install_program "${1:-}"
id lockstep >/dev/null 2>&1 ||
  useradd --system --user-group --home-dir /var/lib/lockstep --shell /usr/sbin/nologin lockstep
# The key comes first, because check_machine recognises the node by it.
add node.key "$etc" 640
add admin-password "$etc" 640
add ca.crt "$etc" 644
replace node.crt "$etc" 644
request_founding
add_settings
add lockstep.service "$root/etc/systemd/system" 644
create_archive_directory
systemctl daemon-reload
echo "Installed the node $(setting node) of the cluster $(setting cluster)."
