replicas: 1
# Each pod then has a server and a Sentinel.
sentinel: false
# The chart then generates a certificate. TLS can't be combined with Sentinel.
tls: false
# ACL users, each as "NAME RULES".
users: []
