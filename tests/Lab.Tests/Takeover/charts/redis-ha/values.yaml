pods: 2
# The labels are "app" and "release", without the prefix app.kubernetes.io.
legacyLabels: true
