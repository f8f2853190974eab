# Objects that every Kubernetes cluster needs: a DNS service (labdns.py), permissions of kube-proxy, and a default
# StorageClass.
apiVersion: v1
kind: Service
metadata: {name: kube-dns, namespace: kube-system}
spec:
  clusterIP: 10.96.0.10
  ports:
  - {name: dns, protocol: UDP, port: 53}
  - {name: dns-tcp, protocol: TCP, port: 53}
---
apiVersion: v1
kind: Endpoints
metadata: {name: kube-dns, namespace: kube-system}
subsets:
- addresses: [{ip: 10.250.0.2}]
  ports:
  - {name: dns, protocol: UDP, port: 53}
  - {name: dns-tcp, protocol: TCP, port: 53}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: lab-kube-proxy}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: "system:node-proxier"}
subjects:
- {kind: User, name: "system:kube-proxy", apiGroup: rbac.authorization.k8s.io}
---
# provisioner.py creates the volumes of these classes. A volume is bound to its node, except in lab-movable.
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: lab
  annotations: {storageclass.kubernetes.io/is-default-class: "true"}
provisioner: redisinfra.io/lab
reclaimPolicy: Delete
volumeBindingMode: WaitForFirstConsumer
allowVolumeExpansion: true
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: lab-disk} # a file system of the claim's size
allowVolumeExpansion: true
provisioner: redisinfra.io/lab
reclaimPolicy: Delete
volumeBindingMode: WaitForFirstConsumer
---
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: lab-movable} # follows its pod to any node; nothing keeps two nodes from mounting it
provisioner: redisinfra.io/lab
reclaimPolicy: Delete
volumeBindingMode: WaitForFirstConsumer
allowVolumeExpansion: true
