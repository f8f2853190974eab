config:
  cache:proxyImage: registry.example/twemproxy:0.5 # Remove this line if you use a release.
