# shellcheck shell=bash
# Shared by the scripts that compare with PostgreSQL: finds its programs in PG_BIN, where Debian puts them, or on the PATH.

for debian in /usr/lib/postgresql/*/bin; do PATH=$debian:$PATH; done
initdb=$(realpath "$(command -v "${PG_BIN:+$PG_BIN/}initdb")" 2>/dev/null) || {
  echo "PostgreSQL is missing: install it (apt-get install postgresql), or set PG_BIN" >&2
  exit 2
}

# Runs one of PostgreSQL's programs in $data.
pg() { (cd "$data" && "${user[@]}" "$(dirname "$initdb")/$1" "${@:2}" >/dev/null); }

stop_postgres() {
  for n in 3 2 1; do [ ! -f "$data/p$n/postmaster.pid" ] || pg pg_ctl -D "p$n" -m fast stop; done
  [ -n "${kept:-}" ] || rm -rf "$data"
}

# Sets $data to a directory with the files of a server in p1, which has the further setting $1. At the script's end, the
# servers are stopped and the directory is deleted. If $2 names a directory, that one is used and kept.
prepare_postgres() {
  kept=${2:-}
  # Not in /tmp, which may be in memory.
  data=${kept:-$(mktemp -d "${TMPDIR:-/var/tmp}/lockstep-postgres.XXXXXX")}
  mkdir -p "$data"
  user=(env)
  if [ "$(id -u)" -eq 0 ]; then
    # PostgreSQL does not run as root.
    user=(runuser -u nobody --)
    chown nobody "$data"
  fi
  trap stop_postgres EXIT

  echo "Starting PostgreSQL in $data"
  [ ! -d "$data/p1" ] || return 0
  pg initdb -D p1 -U bench --auth=trust -E UTF8 --locale=C
  cat >>"$data/p1/postgresql.conf" <<SETTINGS
listen_addresses = '127.0.0.1'
unix_socket_directories = ''
shared_buffers = 512MB
max_wal_size = 4GB
$1
SETTINGS
}

# Starts a primary at port 7531, which commits when one of its two standbys has synced.
start_postgres_with_standbys() {
  prepare_postgres "synchronous_standby_names = 'ANY 1 (*)'"
  for n in 1 2 3; do
    [ $n -eq 1 ] || pg pg_basebackup -h 127.0.0.1 -p 7531 -U bench -D "p$n" -c fast --write-recovery-conf
    pg pg_ctl -D "p$n" -o "-p 753$n" -l "p$n.log" -w start
  done
}
