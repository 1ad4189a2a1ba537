# shellcheck shell=bash
# Sourced by sbin/start-ozone.sh and stop-ozone.sh: starts or stops every daemon of the cluster on its hosts.

# shellcheck source=environment.sh
. "$OZONE_HOME/libexec/environment.sh"

# on_cluster start|stop "DAEMON ..." [--config DIR]: continues when a daemon fails, and returns 1 at the end.
on_cluster() {
  local action=$1 name hosts where status=0
  case ${3:-} in
    '') ;;
    --config) choose_configuration "${4:-}" ;;
    *) die "'$3' is not known; the only option is --config DIR" ;;
  esac
  read_configuration
  for name in $2; do
    case $name in
      scm | om)
        # When the settings have no hosts, getconf has printed the reason.
        hosts=$(hosts_of "$name") || { status=1; continue; }
        where=(--hostnames "$hosts") ;;
      datanode) where=(--workers) ;;
      s3g)
        # The settings do not list gateways. They run on the hosts in this file, if it exists.
        [ -f "$OZONE_CONF_DIR/gateways" ] || continue
        where=(--hosts gateways) ;;
      recon)
        [ -f "$OZONE_CONF_DIR/recon" ] || continue
        where=(--hosts recon) ;;
    esac
    ozone "${where[@]}" --daemon "$action" "$name" || status=1
  done
  return "$status"
}

ozone() { "$OZONE_HOME/bin/ozone" --config "$OZONE_CONF_DIR" "$@"; }

# Prints HOST,HOST from getconf's lines of HOST:PORT.
hosts_of() {
  local what=ozonemanagers
  [ "$1" = om ] || what=storagecontainermanagers
  ozone getconf "$what" | sed -e 's/:[0-9]*$//' -e 's/^0\.0\.0\.0$/localhost/' -e 's/^\[\(.*\)]$/\1/' | sort -u | paste -s -d , -
}
