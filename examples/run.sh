#!/usr/bin/env bash
# Runs one of the examples: examples/run.sh NAME [URL]. Without a URL it starts three nodes, and ends them afterwards.
# Needs a JDK 25 or newer and nothing else: what is not built yet is built first.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."

. examples/build.sh
. examples/cluster.sh

name=${1:-} url=${2:-}
case $name in
  plain-jdbc) main=dev.lockstep.examples.jdbc.PlainJdbc ;;
  procedure) main=dev.lockstep.examples.procedure.Orders ;;
  replica) main=dev.lockstep.examples.replica.LocalCatalog ;;
  flyway) main=dev.lockstep.examples.flyway.Migrations ;;
  failover) main=dev.lockstep.examples.failover.Failover ;;
  jobs) main=dev.lockstep.examples.jobs.Jobs ;;
  outbox) main=dev.lockstep.examples.outbox.Outbox ;;
  spring-boot) main=dev.lockstep.examples.spring.MusicShop ;;
  *) fail "Usage: examples/run.sh plain-jdbc|procedure|flyway|failover|jobs|outbox|replica|spring-boot [URL]" ;;
esac
case $name in
  failover | jobs | outbox)
    own_nodes=yes
    [ -z "$url" ] || fail "$name kills nodes: it starts its own ones and takes no URL."
    ;;
  *) own_nodes="" ;;
esac

build "examples/$name" examples/shop
data=$(mktemp -d "${TMPDIR:-/tmp}/lockstep-$name.XXXXXX")
trap 'end_processes; rm -rf "$data"' EXIT
trap 'exit 130' INT
trap 'exit 143' TERM

if [ -z "$own_nodes" ] && [ -z "$url" ]; then
  start_cluster "$data"
fi
addresses=""
# The options silence warnings about the native code of SQLite and the queues of SOFAJRaft.
run=("$java" --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow
  -cp "examples/$name/target/classes:examples/$name/target/lib/*" "$main")
case $name in
  failover | jobs | outbox) "${run[@]}" "$data" ;;
  spring-boot)
    for instance in 1 2 3; do
      find_port
      addresses+=" http://127.0.0.1:$port"
      start "$data/instance$instance.log" "${run[@]}" --server.port="$port" --spring.datasource.url="$url"
    done
    await_ports
    echo "Started three instances of the music shop:$addresses"
    echo "Ctrl-C ends them all."
    wait
    ;;
  replica) "${run[@]}" "$url" "$data/replica" ;;
  *) "${run[@]}" "$url" ;;
esac
