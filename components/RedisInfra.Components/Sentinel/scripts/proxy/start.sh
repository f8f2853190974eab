#!/bin/sh
# Runs HAProxy. It listens on IPv6, which includes IPv4, or only on IPv4 if the kernel has no IPv6.
export any=::
[ -e /proc/net/if_inet6 ] || any=0.0.0.0
exec haproxy -db -f /etc/redisinfra/haproxy.cfg
