#!/usr/bin/env bash
# Measures how long databases of several sizes take to be imported, joined, started again and replaced; --help tells the options.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."

. examples/build.sh
build benchmarks
exec "$java" -cp "benchmarks/target/classes:benchmarks/target/lib/*" dev.lockstep.benchmarks.SizeBenchmark "$@"
