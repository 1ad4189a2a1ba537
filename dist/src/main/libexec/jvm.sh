# shellcheck shell=bash
# Sourced by bin/ozone: splits and checks the JVM options that operators set.

# Sets "words" to the parts of a text between blanks. Quotes keep blanks together; nothing else is special.
split_words() {
  local rest=$1 word='' begun=
  local part="^(\"([^\"]*)\"|'([^']*)'|[^[:space:]\"']+|[\"'])"
  words=()
  while [ -n "$rest" ]; do
    if [[ $rest =~ $part ]]; then
      case $rest in
        \"*\"* | \'*\'*) word+=${BASH_REMATCH[2]}${BASH_REMATCH[3]} ;;
        *) word+=${BASH_REMATCH[1]} ;;
      esac
      begun=1
      rest=${rest:${#BASH_REMATCH[0]}}
    else
      [ -z "$begun" ] || words+=("$word")
      word='' begun=
      rest=${rest:1}
    fi
  done
  [ -z "$begun" ] || words+=("$word")
}

# check_options SOURCE TEXT: starts the JVM with the options once to check them, and remembers accepted ones. A JVM that
# refuses an option does not report which variable contains it.
check_options() {
  local source=$1 text=$2 word before='' options=() cache accepted='' reason
  [ -n "${text//[[:space:]]/}" ] || return 0
  split_words "$text"
  for word in "${words[@]}"; do
    case $word in
      # These have side effects, take long, or print.
      -D* | -agent* | -javaagent:* | -verbose* | -Xlog* | -Xloggc* | -Xms* | -Xrun* | -Xdebug | -XX:+AlwaysPreTouch) ;;
      -XX:On*Error=* | -XX:Start* | -XX:Flight* | -XX:*Archive* | -XX:*File=* | -XX:+Print*) ;;
      -cp | -classpath | -p | -version | -showversion) ;;
      --*=* | -[!-]*) options+=("$word") ;;
      --*) ;;
      *)
        case $before in
          --*=*) ;;
          --* | -cp | -classpath | -p) continue ;;
        esac
        die "$source: '$word' is not an option of Java; options begin with -, and quotes keep blanks together" ;;
    esac
    before=$word
  done
  [ ${#options[@]} -gt 0 ] || return 0
  cache=$(cache_dir)
  if [ -n "$cache" ]; then
    accepted=$cache/options-$({ printf '%s\n' "${options[@]}"; archive_name; } | cksum | tr ' ' -)
    [ ! -f "$accepted" ] || return 0
  fi
  if ! reason=$("$java" "${options[@]}" -version 2>&1); then
    reason=$(grep -v -e '^Picked up' -e '^Error: Could not create' -e '^Error: A fatal' -e '^Error occurred during init' \
      <<<"$reason" | head -n 3 || true)
    case $source in
      --*) before='' ;;
      *) before=", which the environment or $OZONE_CONF_DIR/ozone-env.sh sets" ;;
    esac
    die "$source has an option that $java refuses: ${reason:-it ended without a reason}
Remove it from $source$before, or choose another Java with $java_variable."
  fi
  if [ -n "$accepted" ]; then
    { mkdir -p "$cache" && : >"$accepted"; } 2>/dev/null || true
  fi
}

# default_heap ROOT: prints -Xmx with a sixteenth of the memory that ROOT/proc and ROOT/sys show for this machine or
# cgroup. The JVM's own percentage has no lower bound. Above 31 GB, pointers would take twice the space.
default_heap() {
  local kilobytes=0 gigabytes controllers group mount file limit
  [ ! -r "$1/proc/meminfo" ] || read -r _ kilobytes _ <"$1/proc/meminfo"
  if [ -r "$1/proc/self/cgroup" ]; then
    while IFS=: read -r _ controllers group; do
      case ,$controllers, in
        ,,) mount=$1/sys/fs/cgroup file=memory.max ;;
        *,memory,*) mount=$1/sys/fs/cgroup/memory file=memory.limit_in_bytes ;;
        *) continue ;;
      esac
      # The limits of all parents apply too.
      group+=/
      while [[ $group == */* ]]; do
        group=${group%/*}
        if [ -r "$mount$group/$file" ] && read -r limit <"$mount$group/$file" && [[ $limit =~ ^[0-9]{1,18}$ ]]; then
          kilobytes=$((limit / 1024 < kilobytes ? limit / 1024 : kilobytes))
        fi
      done
    done <"$1/proc/self/cgroup"
  fi
  gigabytes=$(((kilobytes / 1048576 + 8) / 16))
  printf -- '-Xmx%dg' $((gigabytes < 1 ? 1 : gigabytes > 31 ? 31 : gigabytes))
}
