config:
  sessions:nfsServer: nfs.example
  sessions:nfsPath: /export/redis
  sessions:proxyImage: registry.example/twemproxy:0.5 # Remove this line if you use a release.
