# shellcheck shell=bash
# Shared by the scripts that start a program of this repository: finds a JDK and builds a module if its sources have
# changed since the last time. Sets $java. To be sourced in the repository's root directory.

fail() {
  echo "$1" >&2
  exit 1
}

if [ -n "${JAVA_HOME:-}" ]; then
  java=$JAVA_HOME/bin/java
else
  java=$(command -v java || true)
fi
[ -x "$java" ] || fail "No JDK found: install a JDK 25 or newer, or set JAVA_HOME."
java_version=$("$java" -XshowSettings:properties -version 2>&1 | sed -n 's/^ *java.specification.version = //p')
case $java_version in
  1.*) java_version=8 ;;
esac
[ "${java_version:-0}" -ge 25 ] 2>/dev/null || fail "JDK 25 or newer is needed; $java is version ${java_version:-unknown}."

[ -x "$(dirname "$java")/javac" ] || fail "A JDK is needed, with a compiler; $java is a run-time environment only."

# Runs a command while no other script builds in this checkout. The lock is a link to the holder's process id, because
# macOS has no flock.
with_build_lock() (
  lock=target/.build-lock announced="" self=$(exec sh -c 'echo $PPID')
  { mkdir -p target && [ -w target ]; } || fail "Cannot build: $PWD/target is not writable."
  until ln -s "$self" "$lock" 2>/dev/null; do
    if ! holder=$(readlink "$lock"); then
      # The lock has just been released, or the file system has no links.
      ln -s "$self" "$lock" 2>/dev/null || [ ! -L "$lock" ] || continue
      break
    elif [ "$holder" != "$self" ] && kill -0 "$holder" 2>/dev/null; then
      [ -n "$announced" ] || echo "Waiting for the build of process $holder, which holds $lock"
      announced=yes
      sleep 0.2
    elif mkdir "$lock.$holder" 2>/dev/null; then
      # Only one waiter at a time removes a dead holder's lock, or it could remove the next holder's.
      [ "$(readlink "$lock")" != "$holder" ] || rm -f "$lock"
      rmdir "$lock.$holder"
    else
      echo "Waiting for $lock.$holder to be removed"
      sleep 1
    fi
  done
  trap 'rm -f "$lock"' EXIT
  "$@"
)

is_built() {
  local stamp=$1/target/.built
  [ -f "$stamp" ] && [ -z "$(find pom.xml ./*/pom.xml ./*/*/pom.xml ./*/src/main ./*/*/src/main -newer "$stamp" -print -quit)" ]
}

# Builds the module $1, and other ones if they are named, with what they need, without tests. The build's full output goes
# to a file; each module and the number of downloaded files are shown.
build() {
  is_built "$1" || with_build_lock build_if_outdated "$@"
}

build_if_outdated() {
  local module=$1 stamp=$1/target/.built log=$1/target/build.log modules
  modules=$(IFS=,; echo "$*")
  if is_built "$module"; then
    return
  fi
  mkdir -p "$module/target"
  touch "$stamp.new"
  echo "Building $module; all output goes to $log"
  if ! ./mvnw -B -pl "$modules" -am -DskipTests package 2>&1 | tee "$log" | awk '
    /Downloaded from/ { files++; if (files % 100 == 0) { print "  " files " files downloaded"; fflush() } }
    /^\[INFO\] Building Lockstep/ { sub(/^\[INFO\] Building /, "  "); print; fflush() }'; then
    tail -n 30 "$log" >&2
    fail "The build failed; all output is in $log"
  fi
  mv "$stamp.new" "$stamp"
}
