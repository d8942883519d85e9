#!/usr/bin/env bash
# Measures the consumers of a feed, and what waiting queries cost a write; --help tells the options.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."

. examples/build.sh
build benchmarks
exec "$java" -cp "benchmarks/target/classes:benchmarks/target/lib/*" dev.lockstep.benchmarks.FeedBenchmark "$@"
