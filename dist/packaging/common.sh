# shellcheck shell=bash
# Sourced by the scripts that build packages. They work in the directory "work", which is deleted when they exit.
set -euo pipefail
unset CDPATH
umask 022
export LC_ALL=C.UTF-8

# shellcheck disable=SC2034
checkout=$(readlink -f "$(dirname "${BASH_SOURCE[0]}")/../..")
work=$(mktemp -d)
trap 'rm -rf --one-file-system "$work"' EXIT

die() {
  printf '%s: %s\n' "${0##*/}" "$*" >&2
  exit 2
}

# unpack TARBALL: sets "home" to the unpacked distribution, and "version".
unpack() {
  tar -xzf "$1" -C "$work"
  home=$(echo "$work"/ozone-*)
  # shellcheck disable=SC2034
  version=${home##*/ozone-}
}
