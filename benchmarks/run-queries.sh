#!/usr/bin/env bash
# Times everyday statements and TPC-H on one node and on PostgreSQL, and compares the results; --help tells the options.
# Needs PostgreSQL's programs: in PG_BIN, where Debian puts them, or on the PATH.
# To keep the loaded tables for the next run, set BENCHMARK_DATA to the absolute path of a directory.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."

. benchmarks/postgres.sh
. examples/build.sh
build benchmarks

# A node also runs each query on one core.
prepare_postgres "max_parallel_workers_per_gather = 0" "${BENCHMARK_DATA:-}"
pg pg_ctl -D p1 -o "-p 7531" -l p1.log -w start

"$java" -cp "benchmarks/target/classes:benchmarks/target/lib/*" dev.lockstep.benchmarks.QueryBenchmark \
  --postgres-url 'jdbc:postgresql://127.0.0.1:7531/postgres?user=bench' --data "$data/lockstep" "$@"
