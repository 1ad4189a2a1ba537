# shellcheck shell=bash
# Sourced by bin/ozone: runs daemons in the foreground, and with --daemon in the background.

# Options with which a heap may have 30 GB or more.
large_heap='-Xm[sx](([3-9][0-9]|[0-9]{3,})[gG]|[0-9]{5,}|[0-9]+[tT])|HeapSize|RAM(Percentage|Fraction)'

# Prints the main class of a daemon. Each has its own, so that jps shows which daemon a process is.
main_class() {
  case $1 in
    scm) printf io.ozone.cluster.StorageContainerManagerStarter ;;
    om) printf io.ozone.cluster.OzoneManagerStarter ;;
    datanode) printf io.ozone.cluster.HddsDatanodeService ;;
    s3g) printf io.ozone.cluster.Gateway ;;
    local | node | backup) printf io.ozone.cluster.Main ;;
    recon) printf io.ozone.cluster.ReconServer ;;
    httpfs | csi) absent "'$1'" ;;
    *) die "'$1' is not a daemon; there are om, scm, datanode, s3g, recon, backup, node and local" ;;
  esac
}

# Sets "launch" to the command that starts a daemon's JVM, without the daemon's own arguments.
prepare_launch() {
  local name=$1 class own_opts_name own_opts netty cpus heap=-Xmx1g
  class=$(main_class "$name")
  own_opts_name=OZONE_${name^^}_OPTS
  own_opts=${!own_opts_name:-}
  common+=(-Dslf4j.provider=ch.qos.logback.classic.spi.LogbackServiceProvider)
  # gRPC and Ratis each contain their own Netty. With these options it allocates buffers without zeroing them, and
  # records no stack traces to find leaks.
  common+=(--add-opens=java.base/java.nio=ALL-UNNAMED)
  for netty in io.grpc.netty.shaded.io.netty org.apache.ratis.thirdparty.io.netty; do
    common+=("-D$netty.tryReflectionSetAccessible=true" "-D$netty.leakDetection.level=disabled")
  done
  common+=(-Dozone.log.level="${log_level:-INFO}")
  add_archive_options "$own_opts"
  if [ "$name" != local ]; then
    heap=$(default_heap '')
    # Crash files of the JVM, which would else be in the working directory.
    common+=(-XX:HeapDumpPath="$OZONE_LOG_DIR" -XX:ErrorFile="$OZONE_LOG_DIR/hs_err_$name.%p.log")
  fi
  # The daemon holds this lock while it runs. A build checks it before it replaces the jars.
  if [ -w "$OZONE_HOME" ] && command -v flock >/dev/null; then
    exec 9>"$OZONE_HOME/.in-use"
    flock --shared 9
  fi
  check_options "$own_opts_name" "$own_opts"
  # The optimizing compiler inlines less than by default. A write runs through so much code that it would else take most
  # of a small machine for minutes.
  common+=(-XX:MaxInlineLevel=6 -XX:FreqInlineSize=100 -XX:InlineSmallCode=800)
  # G1 gives each array of half a region or more its own regions. Chunks of 1 MB from gRPC would keep it collecting.
  case $name in
    s3g | node | local) common+=(-XX:G1HeapRegionSize=4m) ;;
  esac
  # By default G1 grows a small heap as soon as pauses take 1 % of the time. With these options the heap follows the
  # live data. By default G1 begins to mark at 45 %, so it would never stop in so full a heap.
  if [ -n "$(collector G1 "$own_opts")" ] && ! may_have_option "$own_opts" 'HeapFreeRatio|-Xminf|-Xmaxf'; then
    common+=(-XX:GCTimeRatio=1 -XX:MinHeapFreeRatio=30 -XX:MaxHeapFreeRatio=50)
    if [ "$name" = node ] && jvm_knows G1ExpandByPercentOfAvailable; then
      # A node's heap is so far below its limit that G1 still grows it at 1 %, but now by one region each time. Marking
      # begins earlier, because G1 would grow the heap for the garbage that it has just marked. With a gigabyte of live
      # data, as in a large SCM, G1 would thus mark several times as often.
      common+=(-XX:+UnlockExperimentalVMOptions -XX:G1ExpandByPercentOfAvailable=0)
      common+=(-XX:InitiatingHeapOccupancyPercent=60 -XX:-G1UseAdaptiveIHOP)
    else
      common+=(-XX:InitiatingHeapOccupancyPercent=70)
    fi
  fi
  # glibc would have eight arenas for each CPU of the host, and each keeps the memory that was freed in it.
  cpus=$(getconf _NPROCESSORS_ONLN 2>/dev/null) || cpus=8
  export MALLOC_ARENA_MAX=${MALLOC_ARENA_MAX:-$((cpus < 8 ? cpus : 8))}
  # All Raft servers of a process share these threads. They carry few entries, so a large machine needs no more.
  common+=("-Dorg.apache.ratis.thirdparty.io.netty.eventLoopThreads=$((cpus < 8 ? cpus : 8))")
  # After a burst of requests, the C library would keep hundreds of megabytes.
  ! jvm_knows TrimNativeHeapInterval || common+=(-XX:TrimNativeHeapInterval=10000)
  ! has_compact_headers || common+=(-XX:+UseCompactObjectHeaders)
  # Code that only the start runs is not worth optimizing, and would keep a processor busy during the start.
  local late_optimizing="-XX:Tier4InvocationThreshold=20000 -XX:Tier4MinInvocationThreshold=2400"
  late_optimizing+=" -XX:Tier4CompileThreshold=60000"
  # A node leaves half of the memory of its machine or cgroup to RocksDB, network buffers and the page cache.
  [ "$name" != node ] || heap="-XX:MaxRAMPercentage=50 $late_optimizing"
  # This ends the default heap below 32 GB. A larger one has wider pointers, which no archive fits.
  may_have_option "$own_opts" "$large_heap|UseZGC" || common+=(-XX:+UseCompressedOops)
  # An idle daemon asks for collections, so that it gives memory back after a burst of requests. They must not stop it.
  common+=(-XX:+ExplicitGCInvokesConcurrent)
  split_words "-Xms64m $heap $(collector -XX:+UseG1GC "$own_opts") -XX:G1PeriodicGCInterval=300000 \
-XX:+HeapDumpOnOutOfMemoryError -XX:+ExitOnOutOfMemoryError $own_opts"
  # On the command line, the jars would hide the daemon's name from tools that read only its first 4 KB.
  CLASSPATH=$(sorted_jars)
  export CLASSPATH
  ! may_have_option "$own_opts" ' -(cp|classpath|-class-path|Djava.class.path)[ =]' || extra+=(-cp "$CLASSPATH")
  launch=("$java" "${common[@]}" "${words[@]}" "${extra[@]}" "$class")
}

# An archive fits only one order of the jars, and the JVM would expand lib/* in the order of the file system.
sorted_jars() {
  local LC_ALL=C IFS=:
  local jars=("$OZONE_HOME"/lib/*.jar)
  printf '%s' "${jars[*]}"
}

# Whether objects can have headers of 8 bytes. Archives of loaded classes then need the JVM's own archive of that kind.
has_compact_headers() {
  local jvm
  jvm=$(readlink -f "$java")
  [ -f "${jvm%/bin/java}/lib/server/classes_coh.jsa" ]
}

# Whether the JVM has an option of this name. It would refuse to start with an unknown one, and the version does not tell
# which it has.
jvm_knows() {
  local jvm
  jvm=$(readlink -f "$java")
  grep -qs "$1" "${jvm%/bin/java}/lib/server/libjvm.so"
}

# add_archive_options OPTIONS: adds those to "common" that create or use the archive of warm-up.sh.
add_archive_options() {
  local archive=${OZONE_ARCHIVE_TO:-} quiet=('-Xlog:cds*=off')
  # Cached adapters are machine code for the CPU that built an image, and crash the JVM on others (JDK-8388703).
  local portable=(-XX:+UnlockDiagnosticVMOptions -XX:-AOTAdapterCaching)
  # At a random address, the JVM would rewrite the whole cache into its private memory.
  portable+=(-XX:ArchiveRelocationMode=0)
  # Beside these, the JVM refuses to start with an AOT cache, or may reject the cache.
  local conflicts='-Xshare|-XX:[^ =]*(Archive[^R]|ClassList|AOT)|-(java)?agent|Use(Serial|Parallel|Z|Shenandoah)GC'
  # The packaged cache was trained without these.
  local differences="$conflicts|$large_heap|--add-|com.sun.management|Use(CompactObjectHeaders|CompressedOops)"
  if [[ $archive == *.aot ]]; then
    common+=(-XX:AOTCacheOutput="$archive" "${portable[@]}" "${quiet[@]}")
  elif [ -n "$archive" ]; then
    common+=(-Xlog:disable -XX:ArchiveClassesAtExit="$archive")
  elif { archive=$(daemon_archive aot) && ! may_have_option "$1" "$conflicts"; } ||
    { archive=$(packaged_cache) && ! may_have_option "$1" "$differences"; }; then
    common+=(-XX:AOTCache="$archive" "${portable[@]}" "${quiet[@]}")
  elif archive=$(daemon_archive jsa); then
    common+=(-XX:SharedArchiveFile="$archive" -Xshare:auto "${quiet[@]}")
  fi
}

# may_have_option OPTIONS PATTERN: whether the operator chose such an option, there or elsewhere. A file of options may
# have any.
may_have_option() {
  local pattern="$2|VMOptionsFile|-XX:Flags=| @"
  [[ " $1 ${extra[*]} ${JDK_JAVA_OPTIONS:-} ${JAVA_TOOL_OPTIONS:-} ${_JAVA_OPTIONS:-}" =~ $pattern ]]
}

# daemon_archive jsa|aot: prints the path of the archive that warm-up created, for this user or, by the owner of the
# distribution, for all users. Fails if there is none.
daemon_archive() {
  local cache archive
  cache=$(cache_dir)
  [ -n "$cache" ] || return 1
  archive=daemon-$(archive_name).$1
  [ -f "$cache/$archive" ] || cache=$OZONE_HOME/share/cache
  [ -f "$cache/$archive" ] && printf '%s' "$cache/$archive"
}

# Prints the path of the AOT cache that came with this runtime. Fails if there is none, or if a copy of the distribution
# has changed the times of its files, for which the JVM would reject the cache.
packaged_cache() {
  local cache=$OZONE_HOME/runtime/lib/daemons.aot stamp=$OZONE_HOME/lib/.stamp
  [[ -n $(cache_dir) && $java -ef $OZONE_HOME/runtime/bin/java && -f $cache ]] || return 1
  [[ ! $cache -nt $stamp && ! $cache -ot $stamp ]] && printf '%s' "$cache"
}

run_daemon() {
  local name=$1
  prepare_launch "$name"
  # The main classes of the other daemons do not take the daemon's name.
  [ "${launch[-1]}" = io.ozone.cluster.Main ] || shift
  [ ! -t 2 ] || launch=("${launch[0]}" -Dozone.terminal=true "${launch[@]:1}")
  exec "${launch[@]}" "$@"
}

manage_daemon() {
  local action=$1 name=$2
  shift 2
  main_class "$name" >/dev/null
  case $action in
    start) start_daemon "$name" "$@" ;;
    stop) stop_daemon "$name" "$@" ;;
    status) daemon_status "$name" ;;
    *) die "--daemon takes start, stop or status, not '$action'" ;;
  esac
}

start_daemon() {
  local name=$1 timeout log out file pid
  timeout=$(seconds OZONE_START_TIMEOUT)
  make_directory OZONE_LOG_DIR
  make_directory OZONE_PID_DIR
  log=$OZONE_LOG_DIR/ozone-$name.log
  out=$OZONE_LOG_DIR/ozone-$name.out
  file=$(pid_file "$name")
  { exec 8>>"$file"; } 2>/dev/null || die "$file can't be written; OZONE_PID_DIR chooses another directory"
  # Locked until the file has the process id, so that only one of two concurrent starts continues.
  if command -v flock >/dev/null && ! flock --nonblock --exclusive 8; then
    die 4 "$name is being started by another command"
  fi
  if pid=$(running "$file"); then
    die 4 "$name runs already, as process $pid"
  fi
  prepare_launch "$name"
  if [ "$name" = local ]; then
    # Its log is in the data directory. Its console output names that directory.
    log=$out
  elif [ "${launch[-1]}" != io.ozone.cluster.Main ]; then
    shift
  fi
  keep_last_outputs "$out"
  nohup "${launch[0]}" -Dozone.pid.file="$file" "${launch[@]:1}" "$@" </dev/null >"$out" 2>&1 8>&- &
  pid=$!
  if ! printf '%s\n' "$pid" >"$file"; then
    kill "$pid" 2>/dev/null || true
    die 1 "$file can't be written; OZONE_PID_DIR chooses another directory"
  fi
  exec 8>&-
  await_up "$name" "$pid" "$timeout" "$file" "$out" "$log"
}

# A daemon also starts without one of its disks, and nobody reads its output in the background.
show_disk_warnings() {
  grep -E '^Warning: This (node|datanode) .* disk ' "$1" >&2 || true
}

# Waits until the daemon reports that it is up or waits for others, until it exits, or until the timeout.
await_up() {
  local name=$1 pid=$2 timeout=$3 file=$4 out=$5 log=$6 line reason code=0
  local end=$((SECONDS + timeout))
  while kill -0 "$pid" 2>/dev/null; do
    if line=$(grep -m 1 '^[a-z0-9]* is up at ' "$out"); then
      show_disk_warnings "$out"
      printf '%s, as process %s; log: %s\n' "$line" "$pid" "$log"
      return
    fi
    if grep -q ' stops the cluster and keeps its data' "$out"; then
      line=$(grep -m 1 '^Ozone is up' "$out")
      printf '%s, as process %s; log: %s\n' "${line%.}" "$pid" "$log"
      sed '0,/^Ozone is up/d' "$out"
      return
    fi
    if line=$(grep -m 1 -e '^[a-z0-9]* waits for ' "$out"); then
      show_disk_warnings "$out"
      printf '%s; it runs as process %s; log: %s\n' "$line" "$pid" "$log"
      printf 'Its further progress appears in %s\n' "$out"
      return
    fi
    if [ "$SECONDS" -ge "$end" ]; then
      printf '%s runs as process %s, but did not report within %s s that it is up; log: %s\n' \
        "$name" "$pid" "$timeout" "$log"
      return
    fi
    sleep 0.1
  done
  wait "$pid" || code=$?
  rm -f "$file"
  if [ "$code" -eq 0 ]; then
    # An option such as --init does its work and exits.
    cat "$out"
    return
  fi
  # An error may have several lines, such as all faults in the settings.
  reason=$(sed -n '/^[A-Z_]*: /,$p' "$out")
  die "$code" "$name did not start: ${reason:-$(tail -n 20 "$out")}
Log: $log"
}

stop_daemon() {
  local name=$1 force=${2:-} file pid timeout
  case $force in
    '' | --force) ;;
    *) die "--daemon stop $name takes --force and nothing else, not '$force'" ;;
  esac
  file=$(pid_file "$name")
  if ! pid=$(running "$file"); then
    rm -f "$file"
    printf '%s does not run\n' "$name"
    return
  fi
  timeout=$(seconds OZONE_STOP_TIMEOUT)
  kill "$pid" || die 7 "$name (process $pid) can't be stopped"
  if ! await_end "$file" "$pid" "$timeout"; then
    [ -n "$force" ] ||
      die 1 "$name (process $pid) has not stopped within $timeout s; 'ozone --daemon stop $name --force' kills it then"
    kill -9 "$pid"
    await_end "$file" "$pid" 10 || die 1 "$name (process $pid) has not ended though it was killed"
    printf '%s had not stopped within %s s and was killed\n' "$name" "$timeout"
  else
    printf '%s stopped\n' "$name"
  fi
  rm -f "$file"
}

# Exit codes as in LSB init scripts: 0 = runs, 1 = died and left its pid file, 3 = does not run.
daemon_status() {
  local name=$1 file pid
  file=$(pid_file "$name")
  if pid=$(running "$file"); then
    printf '%s runs as process %s\n' "$name" "$pid"
  elif [ -s "$file" ]; then
    printf '%s does not run; process %s of %s ended without being stopped\n' "$name" "$(cat "$file")" "$file"
    exit 1
  else
    printf '%s does not run\n' "$name"
    exit 3
  fi
}

pid_file() {
  local directory=$OZONE_PID_DIR
  [ ! -d "$directory" ] || directory=$(cd "$directory" && pwd)
  printf '%s/ozone-%s-%s.pid' "$directory" "$(id -un 2>/dev/null || id -u)" "$1"
}

# Prints the process id in a pid file, if that daemon still runs.
running() {
  local file=$1 pid
  [ -f "$file" ] || return 1
  read -r pid <"$file" || return 1
  [[ $pid =~ ^[0-9]+$ ]] && is_daemon_of "$file" "$pid" && printf '%s' "$pid"
}

# Whether the process is the daemon of this pid file. After a crash or a reboot, another program may have the id.
is_daemon_of() {
  local file=$1 pid=$2 word words
  if [ -d /proc/self ]; then
    # A zombie process has an empty command line.
    { mapfile -d '' -t words <"/proc/$pid/cmdline"; } 2>/dev/null || return 1
    for word in "${words[@]}"; do
      [ "$word" != "-Dozone.pid.file=$file" ] || return 0
    done
    return 1
  fi
  [[ "$(ps -o command= -p "$pid") " == *" -Dozone.pid.file=$file "* ]]
}

await_end() {
  local file=$1 pid=$2 end=$((SECONDS + $3))
  while is_daemon_of "$file" "$pid"; do
    [ "$SECONDS" -lt "$end" ] || return 1
    sleep 0.1
  done
}

# Keeps the console output of the last four starts, and creates an empty file for this one.
keep_last_outputs() {
  local out=$1 i
  for i in 3 2 1; do
    [ ! -f "$out.$i" ] || mv -f "$out.$i" "$out.$((i + 1))"
  done
  [ ! -f "$out" ] || mv -f "$out" "$out.1"
  # The output of "local" has its S3 secret.
  (umask 077 && : >"$out") 2>/dev/null || die 1 "$out can't be written; OZONE_LOG_DIR chooses another directory"
}

# Prints the value of a variable in seconds, such as 30 or 30s; 30 when it is not set.
seconds() {
  local value=${!1:-30}
  [[ $value =~ ^[0-9]{1,6}s?$ ]] || die "$1 is '$value', which is not a number of seconds"
  printf '%s' "$((10#${value%s}))"
}

make_directory() {
  local reason
  reason=$(mkdir -p "${!1}" 2>&1) || die "$1: ${reason#mkdir: }"
}
