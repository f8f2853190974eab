#!/bin/bash
# packages.sh PACKAGE...: installs these Debian packages if missing, without starting or enabling their services.
set -eu
. "$(dirname "$0")/common.sh"

missing=()
for package; do
  [ "$(dpkg-query -W -f '${db:Status-Status}' "$package" 2> /dev/null)" = installed ] || missing+=("$package")
done
[ "${#missing[@]}" -gt 0 ] || exit 0
[ "$(id -u)" = 0 ] || refuse RI6001 $IMPOSSIBLE \
  "${missing[*]} are missing, but only root can install packages. Run it as root."

stage "installing ${#missing[@]} Debian packages"
exec 7> /run/redisinfra-packages.lock
flock 7 # images are built side by side
log=$(mktemp)

# Services of packages would use ports and memory of this machine. The file may still exist from an interrupted run.
policy=/usr/sbin/policy-rc.d
if [ ! -e $policy ] || grep -q 'redisinfra lab' $policy; then
  printf '#!/bin/sh\n# redisinfra lab: starts no services during an installation\nexit 101\n' > $policy
  chmod +x $policy
  temporary=$policy
fi
# Debian asks this preset only about units that are new, so the machine's own services stay as they are.
preset=/run/systemd/system-preset/00-redisinfra-lab.preset
trap 'rm -f $log $preset ${temporary:-}' EXIT
mkdir -p ${preset%/*}
echo 'disable *' > $preset
export DEBIAN_FRONTEND=noninteractive
failed() {
  tail -n 20 "$log" >&2
  refuse RI6006 1 "The lab needs ${missing[*]}, but $1. Its output is above."
}
apt_get() {
  apt-get -qq -o DPkg::Lock::Timeout=300 -o Dpkg::Use-Pty=0 "$@" < /dev/null > "$log" 2>&1
}
dpkg --configure -a > /dev/null # completes an interrupted installation
apt_get update || failed "apt-get update failed"
apt_get install -y --no-install-recommends "${missing[@]}" || failed "apt-get install failed"
