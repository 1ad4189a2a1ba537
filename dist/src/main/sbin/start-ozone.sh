#!/usr/bin/env bash
# Starts every daemon of the cluster: SCMs and OMs on their hosts in ozone-site.xml, datanodes on the hosts in the file
# workers, S3 gateways and Recon on those in the files gateways and recon, if they exist. SCMs and OMs must be
# initialised.
#
#   start-ozone.sh [--config DIR]
set -euo pipefail
# With CDPATH, or a function of that name, "cd" may print the directory.
unset CDPATH
unset -f cd

export OZONE_HOME
OZONE_HOME=$(cd "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/.." && pwd)
# shellcheck source=../libexec/cluster.sh
. "$OZONE_HOME/libexec/cluster.sh"
on_cluster start "scm om datanode s3g recon" "$@"
