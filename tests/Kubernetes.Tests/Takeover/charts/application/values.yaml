redis:
  enabled: true
