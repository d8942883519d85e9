#!/usr/bin/env bash
# Starts PostgreSQL with two standbys, and three nodes; runs workloads on both, prints a table; --help tells the options.
# Needs PostgreSQL's programs: in PG_BIN, where Debian puts them, or on the PATH.
# To measure another build of the nodes and the driver, set BENCHMARK_LIB to its benchmarks/target/lib.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."

for debian in /usr/lib/postgresql/*/bin; do PATH=$debian:$PATH; done
initdb=$(realpath "$(command -v "${PG_BIN:+$PG_BIN/}initdb")" 2>/dev/null) || {
  echo "PostgreSQL is missing: install it (apt-get install postgresql), or set PG_BIN" >&2
  exit 2
}
. examples/build.sh
build benchmarks

# Not in /tmp, which may be in memory.
data=$(mktemp -d "${TMPDIR:-/var/tmp}/lockstep-postgres.XXXXXX")
user=(env)
if [ "$(id -u)" -eq 0 ]; then
  # PostgreSQL does not run as root.
  user=(runuser -u nobody --)
  chown nobody "$data"
fi
pg() { (cd "$data" && "${user[@]}" "$(dirname "$initdb")/$1" "${@:2}" >/dev/null); }
end() {
  for n in 3 2 1; do [ ! -f "$data/p$n/postmaster.pid" ] || pg pg_ctl -D "p$n" -m immediate stop; done
  rm -rf "$data"
}
trap end EXIT

echo "Starting PostgreSQL in $data"
pg initdb -D p1 -U bench --auth=trust -E UTF8 --locale=C
cat >>"$data/p1/postgresql.conf" <<SETTINGS
listen_addresses = '127.0.0.1'
unix_socket_directories = ''
shared_buffers = 512MB
max_wal_size = 4GB
synchronous_standby_names = 'ANY 1 (*)'
SETTINGS
for n in 1 2 3; do
  [ $n -eq 1 ] || pg pg_basebackup -h 127.0.0.1 -p 7531 -U bench -D "p$n" -c fast --write-recovery-conf
  pg pg_ctl -D "p$n" -o "-p 753$n" -l "p$n.log" -w start
done

"$java" -cp "benchmarks/target/classes:${BENCHMARK_LIB:-benchmarks/target/lib}/*" dev.lockstep.benchmarks.PostgresBenchmark \
  --postgres-url 'jdbc:postgresql://127.0.0.1:7531/postgres?user=bench' --data "$data/lockstep" "$@"
