#!/usr/bin/env bash
# Starts PostgreSQL with two standbys, and three nodes; counts the errors of clients that never retry; --help tells the options.
# Needs PostgreSQL's programs: in PG_BIN, where Debian puts them, or on the PATH.
# To measure another build of the nodes and the driver, set BENCHMARK_LIB to its benchmarks/target/lib.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."

. benchmarks/postgres.sh
. examples/build.sh
build benchmarks

start_postgres_with_standbys

"$java" -cp "benchmarks/target/classes:${BENCHMARK_LIB:-benchmarks/target/lib}/*" dev.lockstep.benchmarks.PatternBenchmark \
  --postgres-url 'jdbc:postgresql://127.0.0.1:7531/postgres?user=bench' --data "$data/lockstep" "$@"
