# ClusterIdentityCheck cache-first-check
{kubernetes: {namespace: default, deployment: cache}, spec: {mark: cache-mark, markUid: "", subject: RedisStandalone "cache"}}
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
      Workload: StatefulSet
  labels: {app.kubernetes.io/component: mark, app.kubernetes.io/instance: cache, app.kubernetes.io/managed-by: redisinfra, app.kubernetes.io/name: redis}
---
# Credentials cache-access
name: cache-access
files:
  admin: f3d5e4e542ac1443163535981db212a6b36903d5a84cc411c015392b982870b1
  ca.crt: ""
  deployment: 1c0e05aaf313be8b43827a3d16523f54a0c6561b66dc3ee4e0053993f88ad857
  internal: plain
  password-sources: {format: 1, users: []}
  ports: plain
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
  pods: app.kubernetes.io/component=node,app.kubernetes.io/instance=cache,app.kubernetes.io/managed-by=redisinfra,app.kubernetes.io/name=redis,redisinfra.io/workload=StatefulSet
users:
  users: |
    user default reset on #30c6b4d754d64cf413a36c6d61fe32766da6f71e4bb29c1e4e72b7349abf69bc ~* &* +@all -@admin -@dangerous +info +role +keys +sort +sort_ro +flushdb +client|list -function -script|debug (resetchannels &__Booksleeve_MasterChanged +subscribe)
    user redisinfra-admin reset on #450280333ea91854796c245c6fca6a2b3a9d8344a96b8632e320df7a46ddb954 ~* &* +@all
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
  hasReplicas: false
  image: docker.io/library/redis:8.8.6
  isPool: false
  masters: 1
  maxMemory: 241591910
  members: [cache-0]
  memoryLimit: 536870912
  modules: []
  persists: true
  pods: app.kubernetes.io/component=node,app.kubernetes.io/instance=cache,app.kubernetes.io/managed-by=redisinfra,app.kubernetes.io/name=redis,redisinfra.io/workload=StatefulSet
  policy: noeviction
  subject: RedisStandalone "cache"
  volumes: [{name: data, isEphemeral: false, isOnNfs: false, sharedClaim: cache-data}]
workloads: {cache: (digest)}
---
# DataImportCheck cache-restore-lock
{kind: restoreLock, kubernetes: {namespace: default, deployment: cache}}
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
  - {kind: Secret, name: cache-auth}
  - {kind: Secret, name: cache-binding}
  - kind: Service
    name: cache
    selector:
      app.kubernetes.io/component: node
      app.kubernetes.io/instance: cache
      app.kubernetes.io/managed-by: redisinfra
      app.kubernetes.io/name: redis
      redisinfra.io/workload: StatefulSet
      statefulset.kubernetes.io/pod-name: cache-0
  - kind: Service
    name: cache-nodes
    selector: {app.kubernetes.io/component: node, app.kubernetes.io/instance: cache, app.kubernetes.io/managed-by: redisinfra, redisinfra.io/workload: StatefulSet}
  - {kind: ServiceAccount, name: cache}
  - {kind: ServiceAccount, name: cache-backup}
  - kind: StatefulSet
    name: cache
    replicas: 1
    selector: {app.kubernetes.io/component: node, app.kubernetes.io/instance: cache, app.kubernetes.io/name: redis, redisinfra.io/workload: StatefulSet}
  redundancy: {deployment: cache, faultTolerance: zone, groups: [{kind: singleServers, copies: 1, shards: 1, workload: cache}]}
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
  - {from: [{podSelector: {}}], ports: [{port: 6379, protocol: TCP}, {port: 6380, protocol: TCP}]}
  - from:
    - podSelector:
        matchLabels: {app.kubernetes.io/component: backup, app.kubernetes.io/instance: cache-backup, app.kubernetes.io/managed-by: redisinfra, app.kubernetes.io/name: backup}
    ports: [{port: 6379, protocol: TCP}, {port: 6380, protocol: TCP}]
  podSelector: {matchLabels: {app.kubernetes.io/component: node, app.kubernetes.io/instance: cache, app.kubernetes.io/name: redis}}
  policyTypes: [Ingress, Egress]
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

    # Memory: the agent adds the budget for the limit of this pod. Its guard is On.

    # Persistence.
    dir /data
    appendonly yes
    appendfsync everysec
    no-appendfsync-on-rewrite no
    save ""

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
# Preflight cache-preflight
kubernetes: {namespace: default, deployment: cache}
spec:
  certificates: []
  claims: [{argument: Server.Storage.StorageClass}]
  images: [{name: 'mcr.microsoft.com/dotnet/runtime:11.0.1-resolute-chiseled', argument: Agent.Image}, {name: 'docker.io/library/redis:8.8.6', argument: Image}]
  immutable: {Name: cache, Namespace: default, Storage: claims, Workload: StatefulSet}
  isNamespaceDeclared: false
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
  selectors: [{app.kubernetes.io/component: node, app.kubernetes.io/instance: cache, app.kubernetes.io/name: redis}]
  service: cache
  sizes: {cache: 1}
  subject: RedisStandalone "cache"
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
generations: {cache: 0}
kubernetes: {namespace: default, deployment: cache}
spec: {deployment: cache, maxUnavailable: 1, pods: 'app.kubernetes.io/instance=cache,app.kubernetes.io/managed-by=redisinfra', sizes: {cache: 1}, workloads: [cache]}
workloads: {cache: (digest)}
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
  ports: [{name: redis, port: 6379, protocol: TCP, targetPort: 6379}]
  publishNotReadyAddresses: true
  selector: {app.kubernetes.io/component: node, app.kubernetes.io/instance: cache, app.kubernetes.io/managed-by: redisinfra, redisinfra.io/workload: StatefulSet}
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
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/component: node
    app.kubernetes.io/instance: cache
    app.kubernetes.io/managed-by: redisinfra
    app.kubernetes.io/name: redis
    redisinfra.io/workload: StatefulSet
    statefulset.kubernetes.io/pod-name: cache-0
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
# StatefulSet cache-server
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: cache
  namespace: default
  annotations:
    pulumi.com/deletionPropagationPolicy: orphan
    pulumi.com/patchFieldManager: pulumi-redisinfra
    pulumi.com/patchForce: "true"
    pulumi.com/waitFor: jsonpath={.metadata.uid}
    redisinfra.io/durability: volume
    redisinfra.io/size: "1"
    redisinfra.io/template: (digest)
  labels:
    app.kubernetes.io/component: node
    app.kubernetes.io/instance: cache
    app.kubernetes.io/managed-by: redisinfra
    app.kubernetes.io/name: redis
    redisinfra.io/workload: StatefulSet
spec:
  podManagementPolicy: Parallel
  replicas: 1
  revisionHistoryLimit: 3
  selector: {matchLabels: {app.kubernetes.io/component: node, app.kubernetes.io/instance: cache, app.kubernetes.io/name: redis, redisinfra.io/workload: StatefulSet}}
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
        redisinfra.io/workload: StatefulSet
    spec:
      automountServiceAccountToken: false
      containers:
      - name: redis
        command: [redis-server, /etc/redisinfra/redis.conf]
        env: [{name: POD_NAME, valueFrom: {fieldRef: {apiVersion: v1, fieldPath: metadata.name}}}]
        image: docker.io/library/redis:8.8.6
        imagePullPolicy: IfNotPresent
        ports: [{name: redis, containerPort: 6379, protocol: TCP}]
        readinessProbe: {failureThreshold: 2, httpGet: {path: '/ready?wait', port: 6378, scheme: HTTP}, periodSeconds: 2, successThreshold: 1, timeoutSeconds: 5}
        resources: {limits: {memory: 512Mi}, requests: {cpu: 250m, memory: 512Mi}}
        securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}, readOnlyRootFilesystem: true, runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}
        terminationMessagePolicy: FallbackToLogsOnError
        volumeMounts:
        - {name: config, mountPath: /etc/redisinfra, readOnly: true}
        - {name: run, mountPath: /run/redisinfra}
        - {name: tmp, mountPath: /tmp}
        - {name: access, mountPath: /etc/redisinfra-access, readOnly: true}
        - {name: data, mountPath: /data, subPath: cache-0}
      enableServiceLinks: false
      initContainers:
      - name: agent
        args: [server]
        command: [dotnet, /opt/redisinfra/redisinfra-agent.dll]
        env:
        - {name: POD_NAME, valueFrom: {fieldRef: {apiVersion: v1, fieldPath: metadata.name}}}
        - {name: DOTNET_EnableDiagnostics, value: "0"}
        - {name: DOTNET_GCgen0size, value: "40000"}
        - {name: DOTNET_JitHostMaxSlabCache, value: "0"}
        - {name: DOTNET_PROCESSOR_COUNT, value: "1"}
        - {name: MALLOC_ARENA_MAX, value: "1"}
        - {name: MALLOC_TRIM_THRESHOLD_, value: "32768"}
        - {name: MEMORY_BUDGET, valueFrom: {fieldRef: {apiVersion: v1, fieldPath: "metadata.annotations['redisinfra.io/memory-budget']"}}}
        - {name: OWNED_FOLDERS, value: /data}
        - {name: MEMBER, value: $(POD_NAME)}
        - {name: POD_NAMESPACE, valueFrom: {fieldRef: {apiVersion: v1, fieldPath: metadata.namespace}}}
        - {name: POD_UID, valueFrom: {fieldRef: {apiVersion: v1, fieldPath: metadata.uid}}}
        image: mcr.microsoft.com/dotnet/runtime:11.0.1-resolute-chiseled
        imagePullPolicy: IfNotPresent
        lifecycle: {postStart: {exec: {command: [dotnet, /opt/redisinfra/redisinfra-agent.dll, gate]}}}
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
        - {name: data, mountPath: /data, subPath: cache-0}
        - {name: agent, mountPath: /opt/redisinfra, readOnly: true}
        - {name: assignment, mountPath: /etc/redisinfra-folders, readOnly: true}
      securityContext: {fsGroup: 999, fsGroupChangePolicy: OnRootMismatch, runAsGroup: 999, runAsNonRoot: true, runAsUser: 999, seccompProfile: {type: RuntimeDefault}}
      serviceAccountName: cache
      shareProcessNamespace: true
      terminationGracePeriodSeconds: 120
      volumes:
      - {name: config, secret: {defaultMode: 292, secretName: cache-config-(digest)}}
      - {name: run, emptyDir: {medium: Memory, sizeLimit: 8Mi}}
      - {name: tmp, emptyDir: {medium: Memory, sizeLimit: 16Mi}}
      - {name: agent, secret: {defaultMode: 292, secretName: cache-agent}}
      - {name: assignment, secret: {secretName: cache-folders}}
      - {name: data, persistentVolumeClaim: {claimName: cache-data}}
      - name: access
        secret:
          defaultMode: 288
          items:
          - {key: users, path: users}
          - {key: password-sources, path: password-sources}
          - {key: settings, path: settings}
          - {key: admin, path: admin}
          - {key: ports, path: ports}
          - {key: internal, path: internal}
          - {key: revision, path: revision}
          - {key: tls.crt, path: tls.crt}
          - {key: tls.key, path: tls.key}
          - {key: ca.crt, path: ca.crt}
          secretName: cache-access
  updateStrategy: {type: OnDelete}
---
# Volumes cache-server-volumes
kubernetes: {namespace: default, deployment: cache}
spec:
  claims: []
  pods: [cache-0]
  redis: cache
  selector: app.kubernetes.io/component=node,app.kubernetes.io/instance=cache,app.kubernetes.io/managed-by=redisinfra,app.kubernetes.io/name=redis,redisinfra.io/workload=StatefulSet
  workload: cache
---
# Volumes cache-volumes
kubernetes:
  namespace: default
  claimPolicy: retain
  claimSelector: app.kubernetes.io/name=redis,app.kubernetes.io/instance=cache,app.kubernetes.io/managed-by=redisinfra
  deployment: cache
spec:
  claims: [{name: cache-data, size: 8Gi}]
  labels: {app.kubernetes.io/component: volume, app.kubernetes.io/instance: cache, app.kubernetes.io/managed-by: redisinfra, app.kubernetes.io/name: redis}
  pods: []
  redis: cache
  workload: cache
