# shellcheck shell=bash
# Sourced by the trials that follow the manual on machines: containers that boot Debian with systemd, on a bridge that
# leads nowhere else. They see the kernel's settings read-only, but their root is the real one.
# shellcheck source=testing/packages/common.sh
. "$(dirname "${BASH_SOURCE[0]}")/common.sh"

# The address of the trial itself. The machine hostN has $subnet.1N.
subnet=10.214.0
outside=$subnet.1
secret=$(od -An -N20 -tx1 /dev/urandom | tr -d ' \n')
key_pair=admin:$secret
version=$(sed -n 's|^  <version>\(.*\)</version>|\1|p' "$checkout/pom.xml")
declare -A init=()

# Prints this process's directory in each hierarchy of cgroups.
own_cgroups() {
  local controllers path mount
  while IFS=: read -r _ controllers path; do
    if [ -n "$controllers" ]; then
      echo "/sys/fs/cgroup/${controllers#name=}$path"
    elif mount=$(findmnt --noheadings --first-only --types cgroup2 --output TARGET); then
      echo "$mount$path"
    fi
  done </proc/self/cgroup
}

# enter_cgroups NAME: moves this shell into new cgroups below its own, so the limits of the caller still hold.
enter_cgroups() {
  local parent file
  for parent in $(own_cgroups); do
    mkdir "$parent/$1"
    if [[ $parent == /sys/fs/cgroup/cpuset/* ]]; then
      for file in cpus mems; do cat "$parent/cpuset.$file" >"$parent/$1/cpuset.$file"; done
    fi
    echo "$BASHPID" >"$parent/$1/cgroup.procs"
  done
}

# remove_cgroups NAME: after a signal, their processes take a moment to end.
remove_cgroups() {
  local parent deadline=$((SECONDS + 30))
  for parent in $(own_cgroups); do
    while [ -d "$parent/$1" ] && ! find "$parent/$1" -depth -type d -delete 2>/dev/null; do
      [ "$SECONDS" -lt "$deadline" ] || fail "the cgroup $parent/$1 is still in use"
      sleep 0.2
    done
  done
}

# prepare ARGUMENT...: as isolate. Cgroups outlive their processes, so the outer script removes them.
prepare() {
  if [ -z "${OZONE_TRIAL_DIRECTORY:-}" ]; then
    trap 'remove_cgroups "ozone-$$"' EXIT
    (enter_cgroups "ozone-$$" && isolate "$@") || exit
    exit 0
  fi
  isolate
  trap '[ $? -eq 0 ] || print_journals' EXIT
  mount -t tmpfs tmpfs /run
  unset http_proxy https_proxy HTTP_PROXY HTTPS_PROXY
  ip link add machines up type bridge
  ip address add "$outside/24" dev machines
  mkdir "$work/shared"
}

print_journals() {
  local host
  for host in "${!init[@]}"; do
    echo "The end of the journal of $host:"
    on "$host" 'journalctl --lines 30 --no-pager' || true
  done >&2
}

# boot MACHINE_ROOT.tar HOST...: each sees $work/shared as /shared.
boot() {
  local host other root
  for host in "${@:2}"; do
    root=$work/$host
    mkdir "$root"
    tar -xf "$1" -C "$root" --numeric-owner
    touch "$root/root/login"
    echo "$host" >"$root/etc/hostname"
    echo 127.0.0.1 localhost >"$root/etc/hosts"
    for other in "${@:2}"; do echo "$subnet.1${other#host} $other" >>"$root/etc/hosts"; done
    (
      enter_cgroups "$host"
      exec systemd-nspawn --quiet --boot --directory "$root" --register no --keep-unit --console pipe \
        --network-bridge machines --resolv-conf off --bind "$work/shared:/shared" \
        --capability CAP_IPC_LOCK --system-call-filter '@keyring bpf'
    ) </dev/null >"$work/$host.log" 2>&1 &
    eventually is_booted "$host" $!
    on "$host" "ip address add $subnet.1${host#host}/24 dev host0; ip link set host0 up"
    # A runtime of containers makes cgroups of its own.
    on "$host" 'findmnt -n -t cgroup -o TARGET | xargs -r -n 1 mount -o remount,bind,rw'
  done
}

# is_booted HOST PID_OF_NSPAWN
is_booted() {
  kill -0 "$2" || fail "$1 does not boot: $(cat "$work/$1.log")"
  init[$1]=$(pgrep --parent "$2" --exact systemd) && on "$1" 'systemctl is-active multi-user.target'
}

# fill_in [SCRIPT]: prints the script, or standard input, with values for the manual's placeholders.
fill_in() {
  local script=${1:-$(cat)}
  script=${script//=.../=$secret}
  echo "${script//ozone-VERSION/ozone-$version}"
}

# on HOST [SCRIPT]: runs the script as root, until a command fails.
on() {
  nsenter --target "${init[$1]}" --all env -i HOME=/root LANG=C.UTF-8 PATH=/usr/local/bin:/usr/sbin:/usr/bin \
    AWS_EC2_METADATA_DISABLED=true bash -eo pipefail -c "cd; . ./login; $(fill_in "${2:-}")" </dev/null
}

# remember HOST [SCRIPT]: for a "cd" or an "export" that holds for the later commands of that host.
remember() { fill_in "${2:-}" >>"$work/$1/root/login"; }

# on_each 'HOST...' [SCRIPT]: at the same time.
on_each() {
  local script=${2:-$(cat)} host job started=()
  for host in $1; do
    on "$host" "$script" &
    started+=($!)
  done
  for job in "${started[@]}"; do wait "$job"; done
}

# eventually COMMAND...: repeats it until it succeeds, for at most ten minutes.
eventually() {
  local deadline=$((SECONDS + 600))
  until "$@" >"$work/attempt" 2>&1; do
    [ "$SECONDS" -lt "$deadline" ] || fail "waited in vain for: $*"$'\n'"$(tail -n 30 "$work/attempt")"
    sleep 2
  done
}
