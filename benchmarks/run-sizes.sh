#!/usr/bin/env bash
# Measures the start, a join, a concurrent index, a backup and a restore of large databases; --help tells the options.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."

. examples/build.sh
build benchmarks
exec "$java" -cp "benchmarks/target/classes:benchmarks/target/lib/*" dev.lockstep.benchmarks.SizeBenchmark "$@"
