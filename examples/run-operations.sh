#!/usr/bin/env bash
# An operator's evening and bad night, with the distribution that is installed: three nodes with certificates and users, a database that
# is imported, a dead node that is replaced, a rolling restart, a backup, the loss of everything, and the way back to a moment.
# Prints each command before it is run, and ends with 0 only if nothing that was acknowledged is missing. Needs a JDK 25 or newer and openssl.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."

. examples/build.sh
. examples/cluster.sh
command -v openssl > /dev/null || fail "openssl is needed to make certificates."
build distribution

repository=$PWD
place=$(mktemp -d "${TMPDIR:-/tmp}/lockstep-operations.XXXXXX")
trap 'end_processes; rm -rf "$place"' EXIT
trap 'exit 130' INT
trap 'exit 143' TERM
cd "$place"
# These installations are thrown away before a class-data archive pays off.
export CACHE_DIRECTORY=/dev/null

say() { printf '\n# %s\n' "$*"; }
run() {
  printf '$ %s\n' "$*"
  "$@"
}

# Starts a node, and shows the command: its name, then its options.
declare -A process
node() {
  local name=$1
  shift
  printf '$ %s/bin/lockstep start %s &\n' "$name" "$*"
  start "$name.log" "$name/bin/lockstep" start "$@"
  process[$name]=${pids[-1]}
}

# Waits until a node's status ends with 0: all is well.
await_health() {
  local tries=0
  until lockstep status "$1" "${login[@]}" > status.txt 2>&1; do
    tries=$((tries + 1))
    [ "$tries" -lt 60 ] || { cat status.txt ./*.log >&2; fail "The cluster is not well after a minute."; }
    sleep 1
  done
}

# Sends a signal to nodes, and waits until they have ended.
end() {
  local signal=$1 name pids=()
  shift
  for name in "$@"; do pids+=("${process[$name]}"); done
  printf '$ kill -%s %s   # %s\n' "$signal" "${pids[*]}" "$*"
  kill "-$signal" "${pids[@]}"
  wait "${pids[@]}" 2> /dev/null || true
}

voters() { lockstep member list "$1" "${login[@]}" 2> /dev/null | grep -cE ' (voter|leader) ' || true; }

# Waits until a node says that so many members vote.
await_voters() {
  local tries=0
  until [ "$(voters "$1")" = "$2" ]; do
    tries=$((tries + 1))
    [ "$tries" -lt 60 ] || { lockstep member list "$1" "${login[@]}" >&2; tail -n 20 ./*.log >&2; fail "There are not $2 voters after a minute."; }
    sleep 1
  done
}

declare r1 c1 r2 c2 r3 c3 r4 c4
for variable in r1 c1 r2 c2 r3 c3 r4 c4; do
  find_port
  declare "$variable=$port"
done

say "Install: unpack the distribution, here once for each node"
for name in n1 n2 n3 n4; do
  mkdir "$name"
  run tar -xzf "$repository"/distribution/target/lockstep-*.tar.gz -C "$name" --strip-components=1
done
lockstep() { n1/bin/lockstep "$@"; }

say "Chinook, a music shop, as a SQLite file"
login=()
node n4 --bootstrap --cluster scratch --node n1 --address "127.0.0.1:$r4:$c4" --data scratch
await_health "127.0.0.1:$c4"
url=127.0.0.1:$c4/shop
n1/bin/lockstep sql "$url" -f "$repository/examples/shop/src/main/resources/db/migration/V1__tables.sql" > /dev/null
for table in Artist Album MediaType Genre Track Playlist PlaylistTrack Employee Customer Invoice InvoiceLine; do
  sed 's/\\N//g' "$repository/examples/shop/src/main/resources/chinook/$table.csv" > "$table.csv"
  n1/bin/lockstep import "$table.csv" "jdbc:lockstep://$url" --table "$table" > /dev/null
done
run n4/bin/lockstep backup "127.0.0.1:$c4" chinook.db
end TERM n4

say "Certificates: an authority for the nodes alone, and the first password"
openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 30 -subj "/CN=lockstep nodes" -keyout ca.key -out ca.crt 2> /dev/null
openssl req -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj "/CN=node" -keyout node.key -out node.csr 2> /dev/null
echo "subjectAltName=DNS:localhost,IP:127.0.0.1" > names
openssl x509 -req -in node.csr -CA ca.crt -CAkey ca.key -CAcreateserial -days 30 -out node.crt -extfile names 2> /dev/null
openssl rand -hex 16 > admin.txt
tls=(--tls-cert node.crt --tls-key node.key --tls-ca ca.crt)
login=(--user admin --password-file admin.txt --tls-ca ca.crt)
sql() { n1/bin/lockstep sql "127.0.0.1:$c1,127.0.0.1:$c2,127.0.0.1:$c3,127.0.0.1:$c4/shop?sslrootcert=ca.crt" "$@"; }

say "The file becomes the database of a new cluster, and two nodes join"
run n1/bin/lockstep import chinook.db --data data/n1 --cluster shop --node n1 --address "127.0.0.1:$r1:$c1"
node n1 --data data/n1 "${tls[@]}" --admin-password-file admin.txt --archive archive --backup-every 1h
await_health "127.0.0.1:$c1"
node n2 --join "127.0.0.1:$c1" --node n2 --address "127.0.0.1:$r2:$c2" --data data/n2 "${tls[@]}" --archive archive
node n3 --join "127.0.0.1:$c1" --node n3 --address "127.0.0.1:$r3:$c3" --data data/n3 "${tls[@]}"
await_voters "127.0.0.1:$c2" 3
run n1/bin/lockstep status "127.0.0.1:$c1" "${login[@]}"

say "A user for the application, and its load: it goes on through all that follows"
openssl rand -hex 16 > clerk.txt
echo "$ lockstep sql … -c 'CREATE TABLE Visit …' -c 'CREATE USER clerk …' -c 'GRANT SELECT, INSERT, UPDATE, DELETE ON ALL TABLES TO clerk'"
sql --user admin --password-file admin.txt -c "CREATE TABLE Visit (VisitId INTEGER PRIMARY KEY, Seen TEXT DEFAULT CURRENT_TIMESTAMP)" \
  -c "CREATE USER clerk PASSWORD '$(cat clerk.txt)'" -c "GRANT SELECT, INSERT, UPDATE, DELETE ON ALL TABLES TO clerk"
(while [ ! -e stop ]; do echo "INSERT INTO Visit DEFAULT VALUES;"; sleep 0.02; done) |
  n4/bin/lockstep sql "127.0.0.1:$c1,127.0.0.1:$c2,127.0.0.1:$c3/shop?sslrootcert=ca.crt" --user clerk --password-file clerk.txt > visits.txt 2>&1 &
load=$!

say "n3 dies for good, with its disk; n4 takes its place"
end KILL n3
run rm -rf data/n3
node n4 --join "127.0.0.1:$c1" --node n4 --address "127.0.0.1:$r4:$c4" --data data/n4 "${tls[@]}"
await_voters "127.0.0.1:$c2" 4
run n1/bin/lockstep member remove "127.0.0.1:$c1" n3 "${login[@]}"

say "Rolling restart: one node after the other, the load goes on"
for name in n1 n2 n4; do
  end TERM "$name"
  options=(--data "data/$name" "${tls[@]}")
  [ "$name" = n4 ] || options+=(--archive archive)
  node "$name" "${options[@]}"
  port=c${name#n}
  await_health "127.0.0.1:${!port}"
done

say "A backup while clients write; any SQLite tool opens it"
run n1/bin/lockstep backup "127.0.0.1:$c1" monday.db "${login[@]}"
run n1/bin/lockstep restore monday.db --verify

touch stop
wait "$load" || { cat visits.txt >&2; fail "The application has seen an error."; }
acknowledged=$(grep -c '1 row changed' visits.txt)
[ "$acknowledged" = "$(sql --user clerk --password-file clerk.txt --format csv -c 'SELECT count(*) FROM Visit' | tail -n 1 | tr -d '\r')" ] || fail "Visits are missing."
echo "$acknowledged visits were acknowledged, and are there once"
run n1/bin/lockstep verify "127.0.0.1:$c1" "${login[@]}"

say "Somebody deletes the wrong rows, and then everything burns down"
sleep 2
moment=$(date -u +%Y-%m-%dT%H:%M:%SZ)
sleep 2
echo "$ lockstep sql … -c 'DELETE FROM InvoiceLine'"
sql --user admin --password-file admin.txt -c "DELETE FROM InvoiceLine"
sleep 3
end KILL n1 n2 n4
run rm -rf data

say "Back to the moment before: a new cluster from the archive"
run n1/bin/lockstep restore --archive archive --to-time "$moment" --data data/n1 --cluster shop --node n1 --address "127.0.0.1:$r1:$c1"
node n1 --data data/n1 "${tls[@]}"
await_health "127.0.0.1:$c1"
node n2 --join "127.0.0.1:$c1" --node n2 --address "127.0.0.1:$r2:$c2" --data data/n2 "${tls[@]}"
node n3 --join "127.0.0.1:$c1" --node n3 --address "127.0.0.1:$r3:$c3" --data data/n3 "${tls[@]}"
await_voters "127.0.0.1:$c2" 3
run n1/bin/lockstep verify "127.0.0.1:$c1" "${login[@]}"
found=$(sql --user clerk --password-file clerk.txt --format csv -c "SELECT (SELECT count(*) FROM InvoiceLine) || ' lines, ' || (SELECT count(*) FROM Visit) || ' visits' AS found" | tail -n 1 | tr -d '\r"')
echo "$found"
[ "$found" = "2240 lines, $acknowledged visits" ] || fail "Something is missing."
printf '\nPASSED: nothing that was acknowledged is missing\n'
