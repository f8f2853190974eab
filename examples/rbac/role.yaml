# Enough for previews, up, destroy and the daily commands in one namespace: docs/reference/platforms.md#permissions.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: { name: redisinfra }
rules:
- apiGroups: [""]
  resources: [pods, services, secrets, configmaps, serviceaccounts, persistentvolumeclaims]
  verbs: [get, list, watch, create, patch, delete]
- { apiGroups: [apps], resources: [statefulsets, deployments], verbs: [get, list, watch, create, patch, delete] }
- { apiGroups: [batch], resources: [jobs, cronjobs], verbs: [get, list, watch, create, patch, delete] }
- { apiGroups: [policy], resources: [poddisruptionbudgets], verbs: [get, list, watch, create, patch, delete] }
- { apiGroups: [networking.k8s.io], resources: [networkpolicies], verbs: [get, list, watch, create, patch, delete] }
- { apiGroups: [""], resources: [events, endpoints, resourcequotas], verbs: [get, list, watch] }
- { apiGroups: [apps], resources: [replicasets], verbs: [get, list, watch] }
- { apiGroups: [apps], resources: [controllerrevisions], verbs: [get, list, watch, delete] }
- { apiGroups: [discovery.k8s.io], resources: [endpointslices], verbs: [get, list, watch] }
- { apiGroups: [""], resources: [pods/log], verbs: [get] }
- { apiGroups: [""], resources: [pods/eviction], verbs: [create] }
- { apiGroups: [""], resources: [pods/portforward], verbs: [get, create] }
# Without this, pods restart for more memory or CPU.
- { apiGroups: [""], resources: [pods/resize], verbs: [patch] }
# Only for tls.issuer.
- { apiGroups: [cert-manager.io], resources: [certificates], verbs: [get, list, watch, create, patch, delete] }
# Only for monitoring with the Prometheus operator.
- apiGroups: [monitoring.coreos.com]
  resources: [servicemonitors, prometheusrules]
  verbs: [get, list, watch, create, patch, delete]
