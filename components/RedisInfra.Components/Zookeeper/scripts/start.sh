#!/bin/sh
# Starts ZooKeeper when the agent has written its files, and says so through the named pipe.
set -eu
umask 077
if [ -z "${CLASSPATH:-}" ]; then
    server=$(command -v zkServer.sh) || { echo 'the image has no zkServer.sh and no CLASSPATH' >&2; exit 1; }
    CLASSPATH="${server%/*/*}/lib/*"
fi
export CLASSPATH="/etc/redisinfra:$CLASSPATH"
read -r _ <> /run/redisinfra/gate
# JVMFLAGS is split into words, as zkServer.sh does. It comes first, so that our arguments win.
# shellcheck disable=SC2086
exec java ${JVMFLAGS:-} "-Xms${HEAP_MB}m" "-Xmx${HEAP_MB}m" @/run/redisinfra/java.args
