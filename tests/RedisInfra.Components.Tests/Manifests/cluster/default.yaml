# ClusterIdentityCheck cache-first-check
{kubernetes: {namespace: default, deployment: cache}, spec: {mark: cache-mark, markUid: "", subject: RedisCluster "cache"}}
---
# ConfigMap cache-mark
apiVersion: v1
kind: ConfigMap
metadata:
  name: cache-mark
  namespace: default
  annotations:
    pulumi.com/patchFieldManager: pulumi-redisinfra
    pulumi.com/patchForce: "true"
    redisinfra.io/immutable: |-
      Name: cache
      Namespace: default
      Storage: claims
  labels: {app.kubernetes.io/component: mark, app.kubernetes.io/instance: cache, app.kubernetes.io/managed-by: redisinfra, app.kubernetes.io/name: redis}
---
# Credentials cache-access
name: cache-access
files:
  admin: f3d5e4e542ac1443163535981db212a6b36903d5a84cc411c015392b982870b1
  ca.crt: ""
  deployment: 1c0e05aaf313be8b43827a3d16523f54a0c6561b66dc3ee4e0053993f88ad857
  external: ""
  internal: plain
  password-sources: {format: 1, users: []}
  ports: plain
  provider: d8726cad01be07e95824cce2dca2d526d769c045bda8e7ee638aaaf73a0405a4
  replica: a5795652c8793ed2dfef7f39429724404d068763267d35dab08a352a1677f388
  restore: 5f6be105df83b7190c5ff182b2f71ab798ad1ad2d2bfc476dbbc7b3e6ba5a56b
  settings: |
    maxmemory-policy noeviction
    repl-ping-replica-period 2
  tls.crt: ""
  tls.key: ""
kubernetes: {namespace: default, deployment: cache}
spec:
  labels: {app.kubernetes.io/component: access, app.kubernetes.io/instance: cache, app.kubernetes.io/managed-by: redisinfra, app.kubernetes.io/name: redis}
  logins: [{generated: auth, hasPrevious: false, isAtSentinels: false, user: default}]
  pods: app.kubernetes.io/component=node,app.kubernetes.io/instance=cache,app.kubernetes.io/managed-by=redisinfra,app.kubernetes.io/name=redis
users:
  users: |
    user default reset on #30c6b4d754d64cf413a36c6d61fe32766da6f71e4bb29c1e4e72b7349abf69bc ~* &* +@all -@admin -@dangerous +info +role +keys +sort +sort_ro +flushdb +client|list -function -script|debug (resetchannels &__Booksleeve_MasterChanged +subscribe)
    user redisinfra-admin reset on #450280333ea91854796c245c6fca6a2b3a9d8344a96b8632e320df7a46ddb954 ~* &* +@all
    user redisinfra-provider reset on #85a1acc72dd33591b39de04322e071b489a18f20779f7b5e50b10646542047a8 resetchannels ~* +@connection +info +role +cluster +replicaof +config|get +config|set +bgsave +function +eval +multi +exec +scan +randomkey +dbsize +exists +pttl +type +memory|usage +get +set +setex +psetex +dump +restore +restore-asking +migrate +del +unlink +flushall
    user redisinfra-replica reset on #29e40aceb87dd332de1a1d1199ee2b911065f4b9774f5d303ad2539ece9342fe resetchannels +psync +sync +replconf +ping
    user redisinfra-restore reset on #8bd637a967f5b1335746a37f5500e6b3ae8ae8e30626772a899cd091cfe2a05f resetchannels ~* +@write -@dangerous +restore +scan +exists +strlen +llen +scard +zcard +hlen +xlen +select -function +function|list +function|dump +function|load +function|delete +info +cluster|info +cluster|nodes +bgsave +get +getbit +client|no-evict
---
# DataCheck cache-data-check
kubernetes: {namespace: default, deployment: cache}
spec:
  kind: StatefulSet
  allowDataLoss: ""
  databases: 16
  deployment: cache
  foldersSecret: cache-folders
  hasReplicas: true
  image: docker.io/library/redis:8.8.6
  isPool: false
  masters: 3
  maxMemory: 241591910
  members: [cache-0-0, cache-0-1, cache-1-0, cache-1-1, cache-2-0, cache-2-1]
  memoryLimit: 536870912
  modules: []
  persists: true
  pods: app.kubernetes.io/component=node,app.kubernetes.io/instance=cache,app.kubernetes.io/managed-by=redisinfra,app.kubernetes.io/name=redis
  policy: noeviction
  subject: RedisCluster "cache"
  volumes: [{name: data, isEphemeral: false, isOnNfs: false}]
workloads: {cache-0: (digest), cache-1: (digest), cache-2: (digest)}
---
# DataImportCheck cache-restore-lock
{kind: restoreLock, kubernetes: {namespace: default, deployment: cache}}
---
# Drain cache-drain
kind: cluster
domain: default.svc.cluster.local
kubernetes:
  namespace: default
  claimPolicy: retain
  claimSelector: app.kubernetes.io/name=redis,app.kubernetes.io/instance=cache,app.kubernetes.io/managed-by=redisinfra
  deployment: cache
password: d8726cad01be07e95824cce2dca2d526d769c045bda8e7ee638aaaf73a0405a4
spec:
  name: cache
  balance: slots
  keepsShards: false
  members:
  - {name: cache-0-0, host: cache-0-0.cache-nodes, index: 0, port: 6379, shard: 0}
  - {name: cache-0-1, host: cache-0-1.cache-nodes, index: 1, port: 6379, shard: 0}
  - {name: cache-1-0, host: cache-1-0.cache-nodes, index: 0, port: 6379, shard: 1}
  - {name: cache-1-1, host: cache-1-1.cache-nodes, index: 1, port: 6379, shard: 1}
  - {name: cache-2-0, host: cache-2-0.cache-nodes, index: 0, port: 6379, shard: 2}
  - {name: cache-2-1, host: cache-2-1.cache-nodes, index: 1, port: 6379, shard: 2}
username: redisinfra-provider
---
# GeneratedPassword cache-auth-password
{initial: (the password), kubernetes: {namespace: default, deployment: cache}, spec: {key: auth}}
---
# GeneratedPassword cache-own-password
{initial: (the password), kubernetes: {namespace: default, deployment: cache}, spec: {key: own}}
---
# HealthCheck cache-last-check
kubernetes: {namespace: default, deployment: cache}
spec:
  objects:
  - {kind: ConfigMap, name: cache-mark}
  - {kind: NetworkPolicy, name: cache}
  - {kind: NetworkPolicy, name: cache-backup}
  - kind: PodDisruptionBudget
    name: cache-0
    selector: {app.kubernetes.io/component: node, app.kubernetes.io/instance: cache, app.kubernetes.io/name: redis, redisinfra.io/shard: "0"}
  - kind: PodDisruptionBudget
    name: cache-1
    selector: {app.kubernetes.io/component: node, app.kubernetes.io/instance: cache, app.kubernetes.io/name: redis, redisinfra.io/shard: "1"}
  - kind: PodDisruptionBudget
    name: cache-2
    selector: {app.kubernetes.io/component: node, app.kubernetes.io/instance: cache, app.kubernetes.io/name: redis, redisinfra.io/shard: "2"}
  - {kind: Secret, name: cache-auth}
  - {kind: Secret, name: cache-binding}
  - {kind: Secret, name: cache-set}
  - kind: Service
    name: cache
    selector:
      app.kubernetes.io/component: node
      app.kubernetes.io/instance: cache
      app.kubernetes.io/managed-by: redisinfra
      app.kubernetes.io/name: redis
      redisinfra.io/seed: "true"
  - {kind: Service, name: cache-0-0-ip, selector: {app.kubernetes.io/managed-by: redisinfra, statefulset.kubernetes.io/pod-name: cache-0-0}}
  - {kind: Service, name: cache-0-1-ip, selector: {app.kubernetes.io/managed-by: redisinfra, statefulset.kubernetes.io/pod-name: cache-0-1}}
  - {kind: Service, name: cache-1-0-ip, selector: {app.kubernetes.io/managed-by: redisinfra, statefulset.kubernetes.io/pod-name: cache-1-0}}
  - {kind: Service, name: cache-1-1-ip, selector: {app.kubernetes.io/managed-by: redisinfra, statefulset.kubernetes.io/pod-name: cache-1-1}}
  - {kind: Service, name: cache-2-0-ip, selector: {app.kubernetes.io/managed-by: redisinfra, statefulset.kubernetes.io/pod-name: cache-2-0}}
  - {kind: Service, name: cache-2-1-ip, selector: {app.kubernetes.io/managed-by: redisinfra, statefulset.kubernetes.io/pod-name: cache-2-1}}
  - {kind: Service, name: cache-nodes, selector: {app.kubernetes.io/component: node, app.kubernetes.io/instance: cache, app.kubernetes.io/managed-by: redisinfra}}
  - {kind: ServiceAccount, name: cache}
  - {kind: ServiceAccount, name: cache-backup}
  - kind: StatefulSet
    name: cache-0
    replicas: 2
    selector: {app.kubernetes.io/component: node, app.kubernetes.io/instance: cache, app.kubernetes.io/name: redis, redisinfra.io/shard: "0"}
  - kind: StatefulSet
    name: cache-1
    replicas: 2
    selector: {app.kubernetes.io/component: node, app.kubernetes.io/instance: cache, app.kubernetes.io/name: redis, redisinfra.io/shard: "1"}
  - kind: StatefulSet
    name: cache-2
    replicas: 2
    selector: {app.kubernetes.io/component: node, app.kubernetes.io/instance: cache, app.kubernetes.io/name: redis, redisinfra.io/shard: "2"}
  redundancy: {deployment: cache, faultTolerance: zone, groups: [{kind: redisCluster, copies: 2, shards: 3}], spreadsMasters: true}
  restores: [cache-restore]
---
# NetworkPolicy cache-backup-policy
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: cache-backup
  namespace: default
  annotations: {pulumi.com/patchFieldManager: pulumi-redisinfra, pulumi.com/patchForce: "true"}
  labels: {app.kubernetes.io/component: backup, app.kubernetes.io/instance: cache-backup, app.kubernetes.io/managed-by: redisinfra, app.kubernetes.io/name: backup}
spec:
  egress:
  - {to: [{podSelector: {matchLabels: {app.kubernetes.io/managed-by: redisinfra}}}]}
  - {ports: [{port: 53, protocol: UDP}, {port: 53, protocol: TCP}, {port: 5353, protocol: UDP}, {port: 5353, protocol: TCP}]}
  podSelector:
    matchLabels: {app.kubernetes.io/component: backup, app.kubernetes.io/instance: cache-backup, app.kubernetes.io/managed-by: redisinfra, app.kubernetes.io/name: backup}
  policyTypes: [Ingress, Egress]
---
# NetworkPolicy cache-policy
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: cache
  namespace: default
  annotations: {pulumi.com/patchFieldManager: pulumi-redisinfra, pulumi.com/patchForce: "true"}
  labels: {app.kubernetes.io/component: policy, app.kubernetes.io/instance: cache, app.kubernetes.io/managed-by: redisinfra, app.kubernetes.io/name: redis}
spec:
  egress:
  - {to: [{podSelector: {matchLabels: {app.kubernetes.io/managed-by: redisinfra}}}]}
  - {ports: [{port: 53, protocol: UDP}, {port: 53, protocol: TCP}, {port: 5353, protocol: UDP}, {port: 5353, protocol: TCP}]}
  ingress:
  - from: [{podSelector: {matchLabels: {app.kubernetes.io/component: node, app.kubernetes.io/instance: cache, app.kubernetes.io/name: redis}}}]
    ports: [{port: 6379, protocol: TCP}, {port: 6380, protocol: TCP}, {port: 16379, protocol: TCP}, {port: 6376, protocol: TCP}]
  - {from: [{podSelector: {}}], ports: [{port: 6379, protocol: TCP}, {port: 6380, protocol: TCP}]}
  - from:
    - podSelector:
        matchLabels: {app.kubernetes.io/component: backup, app.kubernetes.io/instance: cache-backup, app.kubernetes.io/managed-by: redisinfra, app.kubernetes.io/name: backup}
    ports: [{port: 6379, protocol: TCP}, {port: 6380, protocol: TCP}]
  podSelector: {matchLabels: {app.kubernetes.io/component: node, app.kubernetes.io/instance: cache, app.kubernetes.io/name: redis}}
  policyTypes: [Ingress, Egress]
---
# PodDisruptionBudget cache-shard-0-budget
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: cache-0
  namespace: default
  annotations: {pulumi.com/patchFieldManager: pulumi-redisinfra, pulumi.com/patchForce: "true"}
  labels:
    app.kubernetes.io/component: budget
    app.kubernetes.io/instance: cache
    app.kubernetes.io/managed-by: redisinfra
    app.kubernetes.io/name: redis
    redisinfra.io/shard: "0"
spec:
  maxUnavailable: 1
  selector: {matchLabels: {app.kubernetes.io/component: node, app.kubernetes.io/instance: cache, app.kubernetes.io/name: redis, redisinfra.io/shard: "0"}}
---
# PodDisruptionBudget cache-shard-1-budget
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: cache-1
  namespace: default
  annotations: {pulumi.com/patchFieldManager: pulumi-redisinfra, pulumi.com/patchForce: "true"}
  labels:
    app.kubernetes.io/component: budget
    app.kubernetes.io/instance: cache
    app.kubernetes.io/managed-by: redisinfra
    app.kubernetes.io/name: redis
    redisinfra.io/shard: "1"
spec:
  maxUnavailable: 1
  selector: {matchLabels: {app.kubernetes.io/component: node, app.kubernetes.io/instance: cache, app.kubernetes.io/name: redis, redisinfra.io/shard: "1"}}
---
# PodDisruptionBudget cache-shard-2-budget
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: cache-2
  namespace: default
  annotations: {pulumi.com/patchFieldManager: pulumi-redisinfra, pulumi.com/patchForce: "true"}
  labels:
    app.kubernetes.io/component: budget
    app.kubernetes.io/instance: cache
    app.kubernetes.io/managed-by: redisinfra
    app.kubernetes.io/name: redis
    redisinfra.io/shard: "2"
spec:
  maxUnavailable: 1
  selector: {matchLabels: {app.kubernetes.io/component: node, app.kubernetes.io/instance: cache, app.kubernetes.io/name: redis, redisinfra.io/shard: "2"}}
---
# PodFiles cache-agent
kubernetes: {namespace: default, deployment: cache}
spec:
  name: cache-agent
  isAgent: true
  labels: {app.kubernetes.io/component: agent, app.kubernetes.io/instance: cache, app.kubernetes.io/managed-by: redisinfra, app.kubernetes.io/name: redis}
---
# PodFiles cache-auth
files: {password: (the password)}
kubernetes: {namespace: default, deployment: cache}
spec:
  name: cache-auth
  isAgent: false
  labels: {app.kubernetes.io/component: auth, app.kubernetes.io/instance: cache, app.kubernetes.io/managed-by: redisinfra, app.kubernetes.io/name: redis}
---
# PodFiles cache-binding
annotations: {}
files:
  connectionString: cache.default.svc:6379,keepAlive=10,password=(the password)
  host: cache.default.svc
  password: (the password)
  port: "6379"
  provider: redisinfra
  ssl: "false"
  type: redis
  uri: redis://default:(the password)@cache.default.svc:6379
  username: default
kubernetes: {namespace: default, deployment: cache}
spec:
  name: cache-binding
  isAgent: false
  labels: {app.kubernetes.io/component: binding, app.kubernetes.io/instance: cache, app.kubernetes.io/managed-by: redisinfra, app.kubernetes.io/name: redis}
  type: servicebinding.io/redis
---
# PodFiles cache-config
files:
  cli.sh: Pods/scripts/cli.sh
  redis.conf: |
    # Network. Protected mode isn't necessary, because every client needs the password.
    bind * -::*
    port 6379
    protected-mode no

    # Cluster. Without replica migration, a master without slots stays a master until it is removed.
    cluster-enabled yes
    cluster-config-file nodes.conf
    cluster-port 16379
    cluster-node-timeout 15000
    cluster-preferred-endpoint-type ip
    cluster-allow-replica-migration no

    # Replication. Replicas copy without a delay.
    repl-diskless-sync-delay 0

    # Memory: the agent adds the budget for the limit of this pod. Its guard is On.

    # Persistence.
    dir /data
    appendonly yes
    appendfsync everysec
    no-appendfsync-on-rewrite no
    save ""

    # The time that a stopping master waits for lagging replicas.
    shutdown-timeout 10

    # The server waits here until the agent has written the next file, with users and ports.
    include /run/redisinfra/gate
    include /run/redisinfra/node.conf
kubernetes: {namespace: default, deployment: cache}
spec:
  name: cache-config
  isAgent: false
  labels: {app.kubernetes.io/component: config, app.kubernetes.io/instance: cache, app.kubernetes.io/managed-by: redisinfra, app.kubernetes.io/name: redis}
version: (digest)
---
# PodFiles cache-set
files:
  members:
    format: 1
    members:
    - {host: cache-0-0.cache-nodes.default.svc.cluster.local, shard: 0}
    - {host: cache-0-1.cache-nodes.default.svc.cluster.local, shard: 0}
    - {host: cache-1-0.cache-nodes.default.svc.cluster.local, shard: 1}
    - {host: cache-1-1.cache-nodes.default.svc.cluster.local, shard: 1}
    - {host: cache-2-0.cache-nodes.default.svc.cluster.local, shard: 2}
    - {host: cache-2-1.cache-nodes.default.svc.cluster.local, shard: 2}
kubernetes: {namespace: default, deployment: cache}
spec:
  name: cache-set
  isAgent: false
  labels: {app.kubernetes.io/component: set, app.kubernetes.io/instance: cache, app.kubernetes.io/managed-by: redisinfra, app.kubernetes.io/name: redis}
---
# Preflight cache-preflight
kubernetes: {namespace: default, deployment: cache}
spec:
  certificates: []
  claims: [{argument: Server.Storage.StorageClass}]
  clusterDomain: cluster.local
  images: [{name: 'mcr.microsoft.com/dotnet/runtime:11.0.1-resolute-chiseled', argument: Agent.Image}, {name: 'docker.io/library/redis:8.8.6', argument: Image}]
  immutable: {Name: cache, Namespace: default, Storage: claims}
  isNamespaceDeclared: false
  members: {count: 2, isEven: true, key: kubernetes.io/hostname, nodeSelector: {}, pods: members, tolerations: []}
  nodePorts: []
  places: []
  podLabels: {}
  pods: app.kubernetes.io/instance=cache
  rules:
  - group: ""
    isClusterWide: false
    resources: [pods, services, secrets, configmaps, serviceaccounts, persistentvolumeclaims]
    verbs: [get, list, watch, create, patch, delete]
  - {group: apps, isClusterWide: false, resources: [statefulsets, deployments], verbs: [get, list, watch, create, patch, delete]}
  - {group: batch, isClusterWide: false, resources: [jobs, cronjobs], verbs: [get, list, watch, create, patch, delete]}
  - {group: policy, isClusterWide: false, resources: [poddisruptionbudgets], verbs: [get, list, watch, create, patch, delete]}
  - {group: networking.k8s.io, isClusterWide: false, resources: [networkpolicies], verbs: [get, list, watch, create, patch, delete]}
  - {group: "", isClusterWide: false, resources: [events, endpoints, resourcequotas], verbs: [get, list, watch]}
  - {group: apps, isClusterWide: false, resources: [replicasets], verbs: [get, list, watch]}
  - {group: apps, isClusterWide: false, resources: [controllerrevisions], verbs: [get, list, watch, delete]}
  - {group: discovery.k8s.io, isClusterWide: false, resources: [endpointslices], verbs: [get, list, watch]}
  - {group: "", isClusterWide: false, resources: [pods/log], verbs: [get]}
  - {group: "", isClusterWide: false, resources: [pods/eviction], verbs: [create]}
  - {group: "", isClusterWide: false, resources: [pods/portforward], verbs: [get, create]}
  scheduling: {count: 1, isEven: false, key: "", nodeSelector: {}, pods: pods, tolerations: []}
  selectors: [{app.kubernetes.io/component: node, app.kubernetes.io/instance: cache, app.kubernetes.io/name: redis}]
  service: cache
  sizes: {cache-0: 2, cache-1: 2, cache-2: 2}
  subject: RedisCluster "cache"
---
# RandomPassword cache-auth-random
{length: 32, special: false}
---
# RandomPassword cache-own-random
{length: 32, special: false}
---
# Rollout cache-rollout
allowsLoss: false
checkedPods: []
generations: {cache-0: 0, cache-1: 0, cache-2: 0}
kubernetes: {namespace: default, deployment: cache}
spec:
  deployment: cache
  maxUnavailable: 1
  moves: shards
  pods: app.kubernetes.io/instance=cache,app.kubernetes.io/managed-by=redisinfra
  sizes: {cache-0: 2, cache-1: 2, cache-2: 2}
  workloads: [cache-0, cache-1, cache-2]
workloads: {cache-0: (digest), cache-1: (digest), cache-2: (digest)}
---
# Service cache-nodes
apiVersion: v1
kind: Service
metadata:
  name: cache-nodes
  namespace: default
  annotations: {pulumi.com/patchFieldManager: pulumi-redisinfra, pulumi.com/patchForce: "true"}
  labels: {app.kubernetes.io/component: nodes, app.kubernetes.io/instance: cache, app.kubernetes.io/managed-by: redisinfra, app.kubernetes.io/name: redis}
spec:
  clusterIP: None
  ports: [{name: redis, port: 6379, protocol: TCP, targetPort: 6379}, {name: bus, port: 16379, protocol: TCP, targetPort: 16379}]
  publishNotReadyAddresses: true
  selector: {app.kubernetes.io/component: node, app.kubernetes.io/instance: cache, app.kubernetes.io/managed-by: redisinfra}
---
# Service cache-service
apiVersion: v1
kind: Service
metadata:
  name: cache
  namespace: default
  annotations: {pulumi.com/patchFieldManager: pulumi-redisinfra, pulumi.com/patchForce: "true"}
  labels: {app.kubernetes.io/component: service, app.kubernetes.io/instance: cache, app.kubernetes.io/managed-by: redisinfra, app.kubernetes.io/name: redis}
spec:
  ports: [{name: redis, port: 6379, protocol: TCP, targetPort: 6379}]
  selector:
    app.kubernetes.io/component: node
    app.kubernetes.io/instance: cache
    app.kubernetes.io/managed-by: redisinfra
    app.kubernetes.io/name: redis
    redisinfra.io/seed: "true"
  type: ClusterIP
---
# ServiceAccount cache-account
apiVersion: v1
kind: ServiceAccount
metadata:
  name: cache
  namespace: default
  annotations: {pulumi.com/patchFieldManager: pulumi-redisinfra, pulumi.com/patchForce: "true"}
  labels: {app.kubernetes.io/component: account, app.kubernetes.io/instance: cache, app.kubernetes.io/managed-by: redisinfra, app.kubernetes.io/name: redis}
automountServiceAccountToken: false
---
# ServiceAccount cache-backup-account
apiVersion: v1
kind: ServiceAccount
metadata:
  name: cache-backup
  namespace: default
  annotations: {pulumi.com/patchFieldManager: pulumi-redisinfra, pulumi.com/patchForce: "true"}
  labels: {app.kubernetes.io/component: backup, app.kubernetes.io/instance: cache-backup, app.kubernetes.io/managed-by: redisinfra, app.kubernetes.io/name: backup}
automountServiceAccountToken: false
---
# StableIps cache-ips
kubernetes: {namespace: default, deployment: cache}
spec:
  name: cache-ips
  labels: {app.kubernetes.io/component: ips, app.kubernetes.io/instance: cache, app.kubernetes.io/managed-by: redisinfra, app.kubernetes.io/name: redis}
  pods: [cache-0-0, cache-0-1, cache-1-0, cache-1-1, cache-2-0, cache-2-1]
  ports: [{port: 6379, targetPort: 6379}, {port: 6380, targetPort: 6380}, {port: 16379, targetPort: 16379}, {port: 16380, targetPort: 16379}]
---
# StatefulSet cache-shard-0
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: cache-0
  namespace: default
  annotations:
    pulumi.com/deletionPropagationPolicy: orphan
    pulumi.com/patchFieldManager: pulumi-redisinfra
    pulumi.com/patchForce: "true"
    pulumi.com/waitFor: jsonpath={.metadata.uid}
    redisinfra.io/durability: volume
    redisinfra.io/size: "2"
    redisinfra.io/template: (digest)
  labels:
    app.kubernetes.io/component: node
    app.kubernetes.io/instance: cache
    app.kubernetes.io/managed-by: redisinfra
    app.kubernetes.io/name: redis
    redisinfra.io/shard: "0"
spec:
  podManagementPolicy: Parallel
  replicas: 2
  revisionHistoryLimit: 3
  selector: {matchLabels: {app.kubernetes.io/component: node, app.kubernetes.io/instance: cache, app.kubernetes.io/name: redis, redisinfra.io/shard: "0"}}
  serviceName: cache-nodes
  template:
    metadata:
      annotations:
        redisinfra.io/config-digest: (digest)
        redisinfra.io/memory-budget: |-
          maxmemory 241591910
          maxmemory-clients 53687091
          client-output-buffer-limit normal 53687091 0 0 replica 53687091 0 0 pubsub 53687091 0 0
          proto-max-bulk-len 241591910
          repl-backlog-size 16777216
          # memory-limit 536870912 On 188543951
      labels:
        app.kubernetes.io/component: node
        app.kubernetes.io/instance: cache
        app.kubernetes.io/managed-by: redisinfra
        app.kubernetes.io/name: redis
        redisinfra.io/seed: "true"
        redisinfra.io/shard: "0"
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector: {matchLabels: {app.kubernetes.io/component: node, app.kubernetes.io/instance: cache, app.kubernetes.io/name: redis, redisinfra.io/shard: "0"}}
              topologyKey: kubernetes.io/hostname
            weight: 100
          - podAffinityTerm:
              labelSelector: {matchLabels: {app.kubernetes.io/component: node, app.kubernetes.io/instance: cache, app.kubernetes.io/name: redis, redisinfra.io/shard: "0"}}
              topologyKey: topology.kubernetes.io/zone
            weight: 80
          - podAffinityTerm:
              labelSelector:
                matchExpressions: [{key: redisinfra.io/shard, operator: In, values: ["0", "1", "2", "3", "4", "5"]}]
                matchLabels: {app.kubernetes.io/component: node, app.kubernetes.io/instance: cache, app.kubernetes.io/name: redis}
              topologyKey: kubernetes.io/hostname
            weight: 4
          - podAffinityTerm:
              labelSelector:
                matchExpressions: [{key: redisinfra.io/shard, operator: In, values: ["0", "1", "2", "3", "4", "5"]}]
                matchLabels: {app.kubernetes.io/component: node, app.kubernetes.io/instance: cache, app.kubernetes.io/name: redis}
              topologyKey: topology.kubernetes.io/zone
            weight: 4
      automountServiceAccountToken: false
      containers:
      - name: redis
        command: [redis-server, /etc/redisinfra/redis.conf]
        env: [{name: POD_NAME, valueFrom: {fieldRef: {apiVersion: v1, fieldPath: metadata.name}}}]
        image: docker.io/library/redis:8.8.6
        imagePullPolicy: IfNotPresent
        lifecycle: {preStop: {httpGet: {path: /stop, port: 6378, scheme: HTTP}}}
        ports: [{name: redis, containerPort: 6379, protocol: TCP}, {name: bus, containerPort: 16379, protocol: TCP}]
        readinessProbe: {failureThreshold: 2, httpGet: {path: '/ready?wait', port: 6378, scheme: HTTP}, periodSeconds: 2, successThreshold: 1, timeoutSeconds: 5}
        resources: {limits: {memory: 512Mi}, requests: {cpu: 250m, memory: 512Mi}}
        securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}, readOnlyRootFilesystem: true, runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}
        terminationMessagePolicy: FallbackToLogsOnError
        volumeMounts:
        - {name: config, mountPath: /etc/redisinfra, readOnly: true}
        - {name: run, mountPath: /run/redisinfra}
        - {name: tmp, mountPath: /tmp}
        - {name: access, mountPath: /etc/redisinfra-access, readOnly: true}
        - {name: data, mountPath: /data}
      enableServiceLinks: false
      initContainers:
      - name: agent
        args: [cluster]
        command: [dotnet, /opt/redisinfra/redisinfra-agent.dll]
        env:
        - {name: POD_NAME, valueFrom: {fieldRef: {apiVersion: v1, fieldPath: metadata.name}}}
        - {name: DOTNET_EnableDiagnostics, value: "0"}
        - {name: DOTNET_GCgen0size, value: "40000"}
        - {name: DOTNET_JitHostMaxSlabCache, value: "0"}
        - {name: DOTNET_PROCESSOR_COUNT, value: "1"}
        - {name: MALLOC_ARENA_MAX, value: "1"}
        - {name: MALLOC_TRIM_THRESHOLD_, value: "32768"}
        - {name: POD_HOST, value: $(POD_NAME).cache-nodes.default.svc.cluster.local}
        - {name: POD_IP, valueFrom: {fieldRef: {apiVersion: v1, fieldPath: status.podIP}}}
        - {name: NODE_NAME, valueFrom: {fieldRef: {apiVersion: v1, fieldPath: spec.nodeName}}}
        - {name: POD_ZONE, valueFrom: {fieldRef: {apiVersion: v1, fieldPath: "metadata.labels['topology.kubernetes.io/zone']"}}}
        - {name: MEMORY_BUDGET, valueFrom: {fieldRef: {apiVersion: v1, fieldPath: "metadata.annotations['redisinfra.io/memory-budget']"}}}
        - {name: OWNED_FOLDERS, value: /data}
        - {name: MEMBER, value: $(POD_NAME)}
        - {name: POD_NAMESPACE, valueFrom: {fieldRef: {apiVersion: v1, fieldPath: metadata.namespace}}}
        - {name: POD_UID, valueFrom: {fieldRef: {apiVersion: v1, fieldPath: metadata.uid}}}
        image: mcr.microsoft.com/dotnet/runtime:11.0.1-resolute-chiseled
        imagePullPolicy: IfNotPresent
        lifecycle:
          postStart: {exec: {command: [dotnet, /opt/redisinfra/redisinfra-agent.dll, gate]}}
          preStop: {exec: {command: [dotnet, /opt/redisinfra/redisinfra-agent.dll, leave]}}
        livenessProbe: {failureThreshold: 3, httpGet: {path: /live, port: 6378, scheme: HTTP}, initialDelaySeconds: 300, periodSeconds: 20, successThreshold: 1, timeoutSeconds: 5}
        resources: {limits: {memory: 64Mi}, requests: {cpu: 50m, memory: 64Mi}}
        restartPolicy: Always
        securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}, readOnlyRootFilesystem: true, runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}
        terminationMessagePolicy: FallbackToLogsOnError
        volumeMounts:
        - {name: config, mountPath: /etc/redisinfra, readOnly: true}
        - {name: run, mountPath: /run/redisinfra}
        - {name: tmp, mountPath: /tmp}
        - {name: access, mountPath: /etc/redisinfra-access, readOnly: true}
        - {name: data, mountPath: /data}
        - {name: agent, mountPath: /opt/redisinfra, readOnly: true}
        - {name: set, mountPath: /etc/redisinfra-set, readOnly: true}
        - {name: ips, mountPath: /etc/redisinfra-ips, readOnly: true}
        - {name: zones, mountPath: /etc/redisinfra-zones, readOnly: true}
        - {name: assignment, mountPath: /etc/redisinfra-folders, readOnly: true}
      securityContext: {fsGroup: 999, fsGroupChangePolicy: OnRootMismatch, runAsGroup: 999, runAsNonRoot: true, runAsUser: 999, seccompProfile: {type: RuntimeDefault}}
      serviceAccountName: cache
      shareProcessNamespace: true
      terminationGracePeriodSeconds: 60
      topologySpreadConstraints: []
      volumes:
      - {name: config, secret: {defaultMode: 292, secretName: cache-config-(digest)}}
      - {name: run, emptyDir: {medium: Memory, sizeLimit: 8Mi}}
      - {name: tmp, emptyDir: {medium: Memory, sizeLimit: 16Mi}}
      - {name: agent, secret: {defaultMode: 292, secretName: cache-agent}}
      - {name: set, secret: {secretName: cache-set}}
      - {name: ips, secret: {secretName: cache-ips}}
      - {name: zones, secret: {optional: true, secretName: cache-zones}}
      - {name: assignment, secret: {secretName: cache-folders}}
      - name: access
        secret:
          defaultMode: 288
          items:
          - {key: users, path: users}
          - {key: password-sources, path: password-sources}
          - {key: settings, path: settings}
          - {key: external, path: external}
          - {key: admin, path: admin}
          - {key: replica, path: replica}
          - {key: ports, path: ports}
          - {key: internal, path: internal}
          - {key: revision, path: revision}
          - {key: tls.crt, path: tls.crt}
          - {key: tls.key, path: tls.key}
          - {key: ca.crt, path: ca.crt}
          secretName: cache-access
  updateStrategy: {type: OnDelete}
  volumeClaimTemplates:
  - metadata:
      name: data
      labels: {app.kubernetes.io/component: node, app.kubernetes.io/instance: cache, app.kubernetes.io/managed-by: redisinfra, app.kubernetes.io/name: redis}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 8Gi}}}
---
# StatefulSet cache-shard-1
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: cache-1
  namespace: default
  annotations:
    pulumi.com/deletionPropagationPolicy: orphan
    pulumi.com/patchFieldManager: pulumi-redisinfra
    pulumi.com/patchForce: "true"
    pulumi.com/waitFor: jsonpath={.metadata.uid}
    redisinfra.io/durability: volume
    redisinfra.io/size: "2"
    redisinfra.io/template: (digest)
  labels:
    app.kubernetes.io/component: node
    app.kubernetes.io/instance: cache
    app.kubernetes.io/managed-by: redisinfra
    app.kubernetes.io/name: redis
    redisinfra.io/shard: "1"
spec:
  podManagementPolicy: Parallel
  replicas: 2
  revisionHistoryLimit: 3
  selector: {matchLabels: {app.kubernetes.io/component: node, app.kubernetes.io/instance: cache, app.kubernetes.io/name: redis, redisinfra.io/shard: "1"}}
  serviceName: cache-nodes
  template:
    metadata:
      annotations:
        redisinfra.io/config-digest: (digest)
        redisinfra.io/memory-budget: |-
          maxmemory 241591910
          maxmemory-clients 53687091
          client-output-buffer-limit normal 53687091 0 0 replica 53687091 0 0 pubsub 53687091 0 0
          proto-max-bulk-len 241591910
          repl-backlog-size 16777216
          # memory-limit 536870912 On 188543951
      labels:
        app.kubernetes.io/component: node
        app.kubernetes.io/instance: cache
        app.kubernetes.io/managed-by: redisinfra
        app.kubernetes.io/name: redis
        redisinfra.io/seed: "true"
        redisinfra.io/shard: "1"
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector: {matchLabels: {app.kubernetes.io/component: node, app.kubernetes.io/instance: cache, app.kubernetes.io/name: redis, redisinfra.io/shard: "1"}}
              topologyKey: kubernetes.io/hostname
            weight: 100
          - podAffinityTerm:
              labelSelector: {matchLabels: {app.kubernetes.io/component: node, app.kubernetes.io/instance: cache, app.kubernetes.io/name: redis, redisinfra.io/shard: "1"}}
              topologyKey: topology.kubernetes.io/zone
            weight: 80
          - podAffinityTerm:
              labelSelector:
                matchExpressions: [{key: redisinfra.io/shard, operator: In, values: ["0", "1", "2", "3", "4", "5"]}]
                matchLabels: {app.kubernetes.io/component: node, app.kubernetes.io/instance: cache, app.kubernetes.io/name: redis}
              topologyKey: kubernetes.io/hostname
            weight: 4
          - podAffinityTerm:
              labelSelector:
                matchExpressions: [{key: redisinfra.io/shard, operator: In, values: ["0", "1", "2", "3", "4", "5"]}]
                matchLabels: {app.kubernetes.io/component: node, app.kubernetes.io/instance: cache, app.kubernetes.io/name: redis}
              topologyKey: topology.kubernetes.io/zone
            weight: 4
      automountServiceAccountToken: false
      containers:
      - name: redis
        command: [redis-server, /etc/redisinfra/redis.conf]
        env: [{name: POD_NAME, valueFrom: {fieldRef: {apiVersion: v1, fieldPath: metadata.name}}}]
        image: docker.io/library/redis:8.8.6
        imagePullPolicy: IfNotPresent
        lifecycle: {preStop: {httpGet: {path: /stop, port: 6378, scheme: HTTP}}}
        ports: [{name: redis, containerPort: 6379, protocol: TCP}, {name: bus, containerPort: 16379, protocol: TCP}]
        readinessProbe: {failureThreshold: 2, httpGet: {path: '/ready?wait', port: 6378, scheme: HTTP}, periodSeconds: 2, successThreshold: 1, timeoutSeconds: 5}
        resources: {limits: {memory: 512Mi}, requests: {cpu: 250m, memory: 512Mi}}
        securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}, readOnlyRootFilesystem: true, runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}
        terminationMessagePolicy: FallbackToLogsOnError
        volumeMounts:
        - {name: config, mountPath: /etc/redisinfra, readOnly: true}
        - {name: run, mountPath: /run/redisinfra}
        - {name: tmp, mountPath: /tmp}
        - {name: access, mountPath: /etc/redisinfra-access, readOnly: true}
        - {name: data, mountPath: /data}
      enableServiceLinks: false
      initContainers:
      - name: agent
        args: [cluster]
        command: [dotnet, /opt/redisinfra/redisinfra-agent.dll]
        env:
        - {name: POD_NAME, valueFrom: {fieldRef: {apiVersion: v1, fieldPath: metadata.name}}}
        - {name: DOTNET_EnableDiagnostics, value: "0"}
        - {name: DOTNET_GCgen0size, value: "40000"}
        - {name: DOTNET_JitHostMaxSlabCache, value: "0"}
        - {name: DOTNET_PROCESSOR_COUNT, value: "1"}
        - {name: MALLOC_ARENA_MAX, value: "1"}
        - {name: MALLOC_TRIM_THRESHOLD_, value: "32768"}
        - {name: POD_HOST, value: $(POD_NAME).cache-nodes.default.svc.cluster.local}
        - {name: POD_IP, valueFrom: {fieldRef: {apiVersion: v1, fieldPath: status.podIP}}}
        - {name: NODE_NAME, valueFrom: {fieldRef: {apiVersion: v1, fieldPath: spec.nodeName}}}
        - {name: POD_ZONE, valueFrom: {fieldRef: {apiVersion: v1, fieldPath: "metadata.labels['topology.kubernetes.io/zone']"}}}
        - {name: MEMORY_BUDGET, valueFrom: {fieldRef: {apiVersion: v1, fieldPath: "metadata.annotations['redisinfra.io/memory-budget']"}}}
        - {name: OWNED_FOLDERS, value: /data}
        - {name: MEMBER, value: $(POD_NAME)}
        - {name: POD_NAMESPACE, valueFrom: {fieldRef: {apiVersion: v1, fieldPath: metadata.namespace}}}
        - {name: POD_UID, valueFrom: {fieldRef: {apiVersion: v1, fieldPath: metadata.uid}}}
        image: mcr.microsoft.com/dotnet/runtime:11.0.1-resolute-chiseled
        imagePullPolicy: IfNotPresent
        lifecycle:
          postStart: {exec: {command: [dotnet, /opt/redisinfra/redisinfra-agent.dll, gate]}}
          preStop: {exec: {command: [dotnet, /opt/redisinfra/redisinfra-agent.dll, leave]}}
        livenessProbe: {failureThreshold: 3, httpGet: {path: /live, port: 6378, scheme: HTTP}, initialDelaySeconds: 300, periodSeconds: 20, successThreshold: 1, timeoutSeconds: 5}
        resources: {limits: {memory: 64Mi}, requests: {cpu: 50m, memory: 64Mi}}
        restartPolicy: Always
        securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}, readOnlyRootFilesystem: true, runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}
        terminationMessagePolicy: FallbackToLogsOnError
        volumeMounts:
        - {name: config, mountPath: /etc/redisinfra, readOnly: true}
        - {name: run, mountPath: /run/redisinfra}
        - {name: tmp, mountPath: /tmp}
        - {name: access, mountPath: /etc/redisinfra-access, readOnly: true}
        - {name: data, mountPath: /data}
        - {name: agent, mountPath: /opt/redisinfra, readOnly: true}
        - {name: set, mountPath: /etc/redisinfra-set, readOnly: true}
        - {name: ips, mountPath: /etc/redisinfra-ips, readOnly: true}
        - {name: zones, mountPath: /etc/redisinfra-zones, readOnly: true}
        - {name: assignment, mountPath: /etc/redisinfra-folders, readOnly: true}
      securityContext: {fsGroup: 999, fsGroupChangePolicy: OnRootMismatch, runAsGroup: 999, runAsNonRoot: true, runAsUser: 999, seccompProfile: {type: RuntimeDefault}}
      serviceAccountName: cache
      shareProcessNamespace: true
      terminationGracePeriodSeconds: 60
      topologySpreadConstraints: []
      volumes:
      - {name: config, secret: {defaultMode: 292, secretName: cache-config-(digest)}}
      - {name: run, emptyDir: {medium: Memory, sizeLimit: 8Mi}}
      - {name: tmp, emptyDir: {medium: Memory, sizeLimit: 16Mi}}
      - {name: agent, secret: {defaultMode: 292, secretName: cache-agent}}
      - {name: set, secret: {secretName: cache-set}}
      - {name: ips, secret: {secretName: cache-ips}}
      - {name: zones, secret: {optional: true, secretName: cache-zones}}
      - {name: assignment, secret: {secretName: cache-folders}}
      - name: access
        secret:
          defaultMode: 288
          items:
          - {key: users, path: users}
          - {key: password-sources, path: password-sources}
          - {key: settings, path: settings}
          - {key: external, path: external}
          - {key: admin, path: admin}
          - {key: replica, path: replica}
          - {key: ports, path: ports}
          - {key: internal, path: internal}
          - {key: revision, path: revision}
          - {key: tls.crt, path: tls.crt}
          - {key: tls.key, path: tls.key}
          - {key: ca.crt, path: ca.crt}
          secretName: cache-access
  updateStrategy: {type: OnDelete}
  volumeClaimTemplates:
  - metadata:
      name: data
      labels: {app.kubernetes.io/component: node, app.kubernetes.io/instance: cache, app.kubernetes.io/managed-by: redisinfra, app.kubernetes.io/name: redis}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 8Gi}}}
---
# StatefulSet cache-shard-2
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: cache-2
  namespace: default
  annotations:
    pulumi.com/deletionPropagationPolicy: orphan
    pulumi.com/patchFieldManager: pulumi-redisinfra
    pulumi.com/patchForce: "true"
    pulumi.com/waitFor: jsonpath={.metadata.uid}
    redisinfra.io/durability: volume
    redisinfra.io/size: "2"
    redisinfra.io/template: (digest)
  labels:
    app.kubernetes.io/component: node
    app.kubernetes.io/instance: cache
    app.kubernetes.io/managed-by: redisinfra
    app.kubernetes.io/name: redis
    redisinfra.io/shard: "2"
spec:
  podManagementPolicy: Parallel
  replicas: 2
  revisionHistoryLimit: 3
  selector: {matchLabels: {app.kubernetes.io/component: node, app.kubernetes.io/instance: cache, app.kubernetes.io/name: redis, redisinfra.io/shard: "2"}}
  serviceName: cache-nodes
  template:
    metadata:
      annotations:
        redisinfra.io/config-digest: (digest)
        redisinfra.io/memory-budget: |-
          maxmemory 241591910
          maxmemory-clients 53687091
          client-output-buffer-limit normal 53687091 0 0 replica 53687091 0 0 pubsub 53687091 0 0
          proto-max-bulk-len 241591910
          repl-backlog-size 16777216
          # memory-limit 536870912 On 188543951
      labels:
        app.kubernetes.io/component: node
        app.kubernetes.io/instance: cache
        app.kubernetes.io/managed-by: redisinfra
        app.kubernetes.io/name: redis
        redisinfra.io/seed: "true"
        redisinfra.io/shard: "2"
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector: {matchLabels: {app.kubernetes.io/component: node, app.kubernetes.io/instance: cache, app.kubernetes.io/name: redis, redisinfra.io/shard: "2"}}
              topologyKey: kubernetes.io/hostname
            weight: 100
          - podAffinityTerm:
              labelSelector: {matchLabels: {app.kubernetes.io/component: node, app.kubernetes.io/instance: cache, app.kubernetes.io/name: redis, redisinfra.io/shard: "2"}}
              topologyKey: topology.kubernetes.io/zone
            weight: 80
          - podAffinityTerm:
              labelSelector:
                matchExpressions: [{key: redisinfra.io/shard, operator: In, values: ["0", "1", "2", "3", "4", "5"]}]
                matchLabels: {app.kubernetes.io/component: node, app.kubernetes.io/instance: cache, app.kubernetes.io/name: redis}
              topologyKey: kubernetes.io/hostname
            weight: 4
          - podAffinityTerm:
              labelSelector:
                matchExpressions: [{key: redisinfra.io/shard, operator: In, values: ["0", "1", "2", "3", "4", "5"]}]
                matchLabels: {app.kubernetes.io/component: node, app.kubernetes.io/instance: cache, app.kubernetes.io/name: redis}
              topologyKey: topology.kubernetes.io/zone
            weight: 4
      automountServiceAccountToken: false
      containers:
      - name: redis
        command: [redis-server, /etc/redisinfra/redis.conf]
        env: [{name: POD_NAME, valueFrom: {fieldRef: {apiVersion: v1, fieldPath: metadata.name}}}]
        image: docker.io/library/redis:8.8.6
        imagePullPolicy: IfNotPresent
        lifecycle: {preStop: {httpGet: {path: /stop, port: 6378, scheme: HTTP}}}
        ports: [{name: redis, containerPort: 6379, protocol: TCP}, {name: bus, containerPort: 16379, protocol: TCP}]
        readinessProbe: {failureThreshold: 2, httpGet: {path: '/ready?wait', port: 6378, scheme: HTTP}, periodSeconds: 2, successThreshold: 1, timeoutSeconds: 5}
        resources: {limits: {memory: 512Mi}, requests: {cpu: 250m, memory: 512Mi}}
        securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}, readOnlyRootFilesystem: true, runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}
        terminationMessagePolicy: FallbackToLogsOnError
        volumeMounts:
        - {name: config, mountPath: /etc/redisinfra, readOnly: true}
        - {name: run, mountPath: /run/redisinfra}
        - {name: tmp, mountPath: /tmp}
        - {name: access, mountPath: /etc/redisinfra-access, readOnly: true}
        - {name: data, mountPath: /data}
      enableServiceLinks: false
      initContainers:
      - name: agent
        args: [cluster]
        command: [dotnet, /opt/redisinfra/redisinfra-agent.dll]
        env:
        - {name: POD_NAME, valueFrom: {fieldRef: {apiVersion: v1, fieldPath: metadata.name}}}
        - {name: DOTNET_EnableDiagnostics, value: "0"}
        - {name: DOTNET_GCgen0size, value: "40000"}
        - {name: DOTNET_JitHostMaxSlabCache, value: "0"}
        - {name: DOTNET_PROCESSOR_COUNT, value: "1"}
        - {name: MALLOC_ARENA_MAX, value: "1"}
        - {name: MALLOC_TRIM_THRESHOLD_, value: "32768"}
        - {name: POD_HOST, value: $(POD_NAME).cache-nodes.default.svc.cluster.local}
        - {name: POD_IP, valueFrom: {fieldRef: {apiVersion: v1, fieldPath: status.podIP}}}
        - {name: NODE_NAME, valueFrom: {fieldRef: {apiVersion: v1, fieldPath: spec.nodeName}}}
        - {name: POD_ZONE, valueFrom: {fieldRef: {apiVersion: v1, fieldPath: "metadata.labels['topology.kubernetes.io/zone']"}}}
        - {name: MEMORY_BUDGET, valueFrom: {fieldRef: {apiVersion: v1, fieldPath: "metadata.annotations['redisinfra.io/memory-budget']"}}}
        - {name: OWNED_FOLDERS, value: /data}
        - {name: MEMBER, value: $(POD_NAME)}
        - {name: POD_NAMESPACE, valueFrom: {fieldRef: {apiVersion: v1, fieldPath: metadata.namespace}}}
        - {name: POD_UID, valueFrom: {fieldRef: {apiVersion: v1, fieldPath: metadata.uid}}}
        image: mcr.microsoft.com/dotnet/runtime:11.0.1-resolute-chiseled
        imagePullPolicy: IfNotPresent
        lifecycle:
          postStart: {exec: {command: [dotnet, /opt/redisinfra/redisinfra-agent.dll, gate]}}
          preStop: {exec: {command: [dotnet, /opt/redisinfra/redisinfra-agent.dll, leave]}}
        livenessProbe: {failureThreshold: 3, httpGet: {path: /live, port: 6378, scheme: HTTP}, initialDelaySeconds: 300, periodSeconds: 20, successThreshold: 1, timeoutSeconds: 5}
        resources: {limits: {memory: 64Mi}, requests: {cpu: 50m, memory: 64Mi}}
        restartPolicy: Always
        securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}, readOnlyRootFilesystem: true, runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}
        terminationMessagePolicy: FallbackToLogsOnError
        volumeMounts:
        - {name: config, mountPath: /etc/redisinfra, readOnly: true}
        - {name: run, mountPath: /run/redisinfra}
        - {name: tmp, mountPath: /tmp}
        - {name: access, mountPath: /etc/redisinfra-access, readOnly: true}
        - {name: data, mountPath: /data}
        - {name: agent, mountPath: /opt/redisinfra, readOnly: true}
        - {name: set, mountPath: /etc/redisinfra-set, readOnly: true}
        - {name: ips, mountPath: /etc/redisinfra-ips, readOnly: true}
        - {name: zones, mountPath: /etc/redisinfra-zones, readOnly: true}
        - {name: assignment, mountPath: /etc/redisinfra-folders, readOnly: true}
      securityContext: {fsGroup: 999, fsGroupChangePolicy: OnRootMismatch, runAsGroup: 999, runAsNonRoot: true, runAsUser: 999, seccompProfile: {type: RuntimeDefault}}
      serviceAccountName: cache
      shareProcessNamespace: true
      terminationGracePeriodSeconds: 60
      topologySpreadConstraints: []
      volumes:
      - {name: config, secret: {defaultMode: 292, secretName: cache-config-(digest)}}
      - {name: run, emptyDir: {medium: Memory, sizeLimit: 8Mi}}
      - {name: tmp, emptyDir: {medium: Memory, sizeLimit: 16Mi}}
      - {name: agent, secret: {defaultMode: 292, secretName: cache-agent}}
      - {name: set, secret: {secretName: cache-set}}
      - {name: ips, secret: {secretName: cache-ips}}
      - {name: zones, secret: {optional: true, secretName: cache-zones}}
      - {name: assignment, secret: {secretName: cache-folders}}
      - name: access
        secret:
          defaultMode: 288
          items:
          - {key: users, path: users}
          - {key: password-sources, path: password-sources}
          - {key: settings, path: settings}
          - {key: external, path: external}
          - {key: admin, path: admin}
          - {key: replica, path: replica}
          - {key: ports, path: ports}
          - {key: internal, path: internal}
          - {key: revision, path: revision}
          - {key: tls.crt, path: tls.crt}
          - {key: tls.key, path: tls.key}
          - {key: ca.crt, path: ca.crt}
          secretName: cache-access
  updateStrategy: {type: OnDelete}
  volumeClaimTemplates:
  - metadata:
      name: data
      labels: {app.kubernetes.io/component: node, app.kubernetes.io/instance: cache, app.kubernetes.io/managed-by: redisinfra, app.kubernetes.io/name: redis}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 8Gi}}}
---
# Topology cache-topology
kind: cluster
domain: default.svc.cluster.local
kubernetes:
  namespace: default
  claimPolicy: retain
  claimSelector: app.kubernetes.io/name=redis,app.kubernetes.io/instance=cache,app.kubernetes.io/managed-by=redisinfra
  deployment: cache
password: d8726cad01be07e95824cce2dca2d526d769c045bda8e7ee638aaaf73a0405a4
spec:
  name: cache
  balance: slots
  keepsShards: false
  members:
  - {name: cache-0-0, host: cache-0-0.cache-nodes, index: 0, port: 6379, shard: 0}
  - {name: cache-0-1, host: cache-0-1.cache-nodes, index: 1, port: 6379, shard: 0}
  - {name: cache-1-0, host: cache-1-0.cache-nodes, index: 0, port: 6379, shard: 1}
  - {name: cache-1-1, host: cache-1-1.cache-nodes, index: 1, port: 6379, shard: 1}
  - {name: cache-2-0, host: cache-2-0.cache-nodes, index: 0, port: 6379, shard: 2}
  - {name: cache-2-1, host: cache-2-1.cache-nodes, index: 1, port: 6379, shard: 2}
  nodeTimeoutMs: 15000
  spreadsMasters: true
username: redisinfra-provider
workloads: {cache-0: (digest), cache-1: (digest), cache-2: (digest)}
---
# Volumes cache-shard-0-volumes
kubernetes: {namespace: default, deployment: cache}
spec:
  claims: [{name: data, size: 8Gi}]
  pods: [cache-0-0, cache-0-1]
  redis: cache
  selector: app.kubernetes.io/component=node,app.kubernetes.io/instance=cache,app.kubernetes.io/managed-by=redisinfra,app.kubernetes.io/name=redis,redisinfra.io/shard=0
  workload: cache-0
---
# Volumes cache-shard-1-volumes
kubernetes: {namespace: default, deployment: cache}
spec:
  claims: [{name: data, size: 8Gi}]
  pods: [cache-1-0, cache-1-1]
  redis: cache
  selector: app.kubernetes.io/component=node,app.kubernetes.io/instance=cache,app.kubernetes.io/managed-by=redisinfra,app.kubernetes.io/name=redis,redisinfra.io/shard=1
  workload: cache-1
---
# Volumes cache-shard-2-volumes
kubernetes: {namespace: default, deployment: cache}
spec:
  claims: [{name: data, size: 8Gi}]
  pods: [cache-2-0, cache-2-1]
  redis: cache
  selector: app.kubernetes.io/component=node,app.kubernetes.io/instance=cache,app.kubernetes.io/managed-by=redisinfra,app.kubernetes.io/name=redis,redisinfra.io/shard=2
  workload: cache-2
