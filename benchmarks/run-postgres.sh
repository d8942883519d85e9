#!/usr/bin/env bash
# Starts PostgreSQL with two standbys, and three nodes; runs workloads on both, prints a table; --help tells the options.
# Needs PostgreSQL's programs: in PG_BIN, where Debian puts them, or on the PATH.
# To measure another build of the nodes and the driver, set BENCHMARK_LIB to its benchmarks/target/lib.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."

. benchmarks/postgres.sh
. examples/build.sh
build benchmarks

prepare_postgres "synchronous_standby_names = 'ANY 1 (*)'"
for n in 1 2 3; do
  [ $n -eq 1 ] || pg pg_basebackup -h 127.0.0.1 -p 7531 -U bench -D "p$n" -c fast --write-recovery-conf
  pg pg_ctl -D "p$n" -o "-p 753$n" -l "p$n.log" -w start
done

"$java" -cp "benchmarks/target/classes:${BENCHMARK_LIB:-benchmarks/target/lib}/*" dev.lockstep.benchmarks.PostgresBenchmark \
  --postgres-url 'jdbc:postgresql://127.0.0.1:7531/postgres?user=bench' --data "$data/lockstep" "$@"
