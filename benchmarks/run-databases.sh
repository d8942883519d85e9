#!/usr/bin/env bash
# Measures what many databases cost each node, and their failover; --help tells the arguments.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."

. examples/build.sh
build benchmarks
exec "$java" -cp "benchmarks/target/classes:benchmarks/target/lib/*" dev.lockstep.benchmarks.databases.DatabasesBenchmark "$@"
