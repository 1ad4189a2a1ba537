# shellcheck shell=bash
# Sourced by the trials of packages.
set -Eeuo pipefail
unset CDPATH
trap 'echo "${0##*/}: line $LINENO failed: $BASH_COMMAND" >&2' ERR

# shellcheck disable=SC2034
checkout=$(readlink -f "$(dirname "${BASH_SOURCE[0]}")/../..")
endpoint=http://127.0.0.1:9878
key_pair=ozone:ozone-secret
daemon=

usage() {
  echo "usage: testing/packages/${0##*/} $*" >&2
  exit 2
}

fail() {
  echo "${0##*/}: $*" >&2
  exit 1
}

# Creates the directory "work" outside the checkout, which is deleted at the exit.
make_work() {
  work=$(mktemp -d)
  trap clean_up EXIT
}

clean_up() {
  [ $? -eq 0 ] || [ ! -f "$work/output" ] || tail -n 30 "$work/output" >&2
  stop KILL
  rm -rf --one-file-system "$work"
}

# isolate ARGUMENT...: as make_work, but the script starts again with its own network for the standard ports, and its
# own processes and mounts, which end with it.
isolate() {
  if [ -z "${OZONE_TRIAL_DIRECTORY:-}" ]; then
    make_work
    OZONE_TRIAL_DIRECTORY=$work unshare --net --mount --pid --kill-child --mount-proc "$0" "$@" || exit
    exit 0
  fi
  work=$OZONE_TRIAL_DIRECTORY
  ip link set lo up
}

# unpack TARBALL: enters the distribution, and sets "ozone" to its command in an empty environment. A distribution
# with a runtime finds no other Java.
unpack() {
  tar -xzf "$1" -C "$work"
  cd "$work"/ozone-*
  ozone=(env -i HOME="$work" PATH="$PATH" JAVA_HOME="${JAVA_HOME:-}")
  if [ -d runtime ]; then
    mkdir "$work/path"
    find /usr/bin -mindepth 1 -maxdepth 1 ! -name 'java*' -exec ln -s -t "$work/path" {} +
    ozone+=(PATH="$work/path")
  fi
  ozone+=("$PWD/bin/ozone")
}

# start COMMAND...: starts a daemon, and waits until it is up.
start() {
  : >"$work/output"
  "$@" >>"$work/output" 2>&1 &
  daemon=$!
  await grep -qE '^(Ozone|node) is up' "$work/output"
}

await() {
  local deadline=$((SECONDS + 600))
  until "$@" >/dev/null; do
    kill -0 "$daemon" 2>/dev/null || fail "the daemon has exited"
    [ "$SECONDS" -lt "$deadline" ] || fail "waited in vain for: $*"
    sleep 0.2
  done
}

# stop SIGNAL
stop() {
  [ -z "$daemon" ] || { kill "-$1" "$daemon" && wait "$daemon"; } 2>/dev/null || true
  daemon=
}

http() { curl --fail --silent --show-error --max-time 300 --noproxy '*' "$@"; }

# s3 PATH CURL_OPTION...
s3() {
  http --aws-sigv4 aws:amz:us-east-1:s3 --user "$key_pair" --header x-amz-content-sha256:UNSIGNED-PAYLOAD "${@:2}" \
    "$endpoint/$1"
}

# put_and_get BUCKET CURL_OPTION...
put_and_get() {
  s3 "$1" "${@:2}" -X PUT
  s3 "$1/key" "${@:2}" -X PUT --data hello
  [ "$(s3 "$1/key" "${@:2}")" = hello ]
}
