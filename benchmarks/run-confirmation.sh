#!/usr/bin/env bash
# Starts three nodes, and measures writes with confirm_all_writes off and on, by turns.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."

. examples/build.sh
build benchmarks
exec "$java" -cp "benchmarks/target/classes:benchmarks/target/lib/*" dev.lockstep.benchmarks.ConfirmationBenchmark "$@"
