# Optional: docs/reference/platforms.md#permissions.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: { name: redisinfra }
rules:
- { apiGroups: [""], resources: [nodes, persistentvolumes, namespaces], verbs: [get, list] }
- { apiGroups: [storage.k8s.io], resources: [storageclasses], verbs: [get, list] }
# Only for NFS. Remove it otherwise, because whoever creates PersistentVolumes can mount any folder of a node.
- { apiGroups: [""], resources: [persistentvolumes], verbs: [get, list, watch, create, patch, delete] }
# Only for createNamespace.
- { apiGroups: [""], resources: [namespaces], verbs: [get, create, patch] }
