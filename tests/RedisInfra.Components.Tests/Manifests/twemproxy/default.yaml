# ClusterIdentityCheck cache-first-check
{kubernetes: {namespace: default, deployment: cache}, spec: {mark: cache-mark, markUid: "", subject: TwemproxyPool "cache"}}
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
      Storage of main: claims
  labels: {app.kubernetes.io/component: mark, app.kubernetes.io/instance: cache, app.kubernetes.io/managed-by: redisinfra, app.kubernetes.io/name: redis}
---
# Credentials cache-access
name: cache-access
files:
  admin: f3d5e4e542ac1443163535981db212a6b36903d5a84cc411c015392b982870b1
  ca.crt: ""
  deployment: 1c0e05aaf313be8b43827a3d16523f54a0c6561b66dc3ee4e0053993f88ad857
  internal: plain
  main-settings: |
    maxmemory-policy noeviction
    repl-ping-replica-period 2
  password: (the password)
  password-sources: {format: 1, users: []}
  ports: plain
  provider: d8726cad01be07e95824cce2dca2d526d769c045bda8e7ee638aaaf73a0405a4
  proxy: e6c2b3eb33e8350e602c22c025ac5f5a9bcfe3e7495641a81e8c2235b1d4ce59
  proxy-ca.crt: ""
  proxy-ports: plain
  proxy-tls.crt: ""
  proxy-tls.key: ""
  restore: 5f6be105df83b7190c5ff182b2f71ab798ad1ad2d2bfc476dbbc7b3e6ba5a56b
  tls.crt: ""
  tls.key: ""
kubernetes: {namespace: default, deployment: cache}
spec:
  labels: {app.kubernetes.io/component: access, app.kubernetes.io/instance: cache, app.kubernetes.io/managed-by: redisinfra, app.kubernetes.io/name: redis}
  logins: [{generated: auth, hasPrevious: false, isAtSentinels: false, user: default}]
  pods: app.kubernetes.io/instance in (cache),app.kubernetes.io/component in (node,sentinel,proxy),app.kubernetes.io/managed-by=redisinfra
users:
  users: |
    user default reset on #30c6b4d754d64cf413a36c6d61fe32766da6f71e4bb29c1e4e72b7349abf69bc ~* &* +@all -@admin -@dangerous +info +role +keys +sort +sort_ro +flushdb +client|list -function -script|debug (resetchannels &__Booksleeve_MasterChanged +subscribe)
    user redisinfra-admin reset on #450280333ea91854796c245c6fca6a2b3a9d8344a96b8632e320df7a46ddb954 ~* &* +@all
    user redisinfra-provider reset on #85a1acc72dd33591b39de04322e071b489a18f20779f7b5e50b10646542047a8 resetchannels ~* +@connection +info +role +cluster +replicaof +config|get +config|set +bgsave +function +eval +multi +exec +scan +randomkey +dbsize +exists +pttl +type +memory|usage +get +set +setex +psetex +dump +restore +restore-asking +migrate +del +unlink +flushall
    user redisinfra-proxy reset on #4e36dca3ecbd266ef8d9da2a687e48eacd35d02a5675efd4189adb1c30660f2c resetchannels +client|kill +function|list
    user redisinfra-restore reset on #8bd637a967f5b1335746a37f5500e6b3ae8ae8e30626772a899cd091cfe2a05f resetchannels ~* +@write -@dangerous +restore +scan +exists +strlen +llen +scard +zcard +hlen +xlen +select -function +function|list +function|dump +function|load +function|delete +info +cluster|info +cluster|nodes +bgsave +get +getbit +client|no-evict
---
# DataCheck cache-main-data-check
kubernetes: {namespace: default, deployment: cache}
spec:
  kind: StatefulSet
  allowDataLoss: ""
  databases: 16
  deployment: cache
  foldersSecret: cache-main-folders
  hasReplicas: false
  image: docker.io/library/redis:8.8.6
  isPool: true
  masters: 3
  maxMemory: 188543951
  members: [cache-main-0, cache-main-1, cache-main-2]
  memoryLimit: 536870912
  modules: []
  persists: true
  pods: app.kubernetes.io/component=node,app.kubernetes.io/instance=cache,app.kubernetes.io/managed-by=redisinfra,app.kubernetes.io/name=redis,redisinfra.io/pool=main
  policy: noeviction
  subject: TwemproxyPool "cache"
  volumes: [{name: data, isEphemeral: false, isOnNfs: false}]
workloads: {cache-main: (digest)}
---
# DataImportCheck cache-main-restore-lock
{kind: restoreLock, kubernetes: {namespace: default, deployment: cache}}
---
# Deployment cache-proxy
apiVersion: apps/v1
kind: Deployment
metadata:
  name: cache-proxy
  namespace: default
  annotations: {pulumi.com/patchFieldManager: pulumi-redisinfra, pulumi.com/patchForce: "true"}
  labels: {app.kubernetes.io/component: proxy, app.kubernetes.io/instance: cache, app.kubernetes.io/managed-by: redisinfra, app.kubernetes.io/name: twemproxy}
spec:
  replicas: 2
  revisionHistoryLimit: 3
  selector: {matchLabels: {app.kubernetes.io/component: proxy, app.kubernetes.io/instance: cache, app.kubernetes.io/name: twemproxy}}
  strategy: {rollingUpdate: {maxSurge: 1, maxUnavailable: 0}, type: RollingUpdate}
  template:
    metadata:
      annotations: {redisinfra.io/config-digest: (digest)}
      labels: {app.kubernetes.io/component: proxy, app.kubernetes.io/instance: cache, app.kubernetes.io/managed-by: redisinfra, app.kubernetes.io/name: twemproxy}
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector: {matchLabels: {app.kubernetes.io/component: proxy, app.kubernetes.io/instance: cache, app.kubernetes.io/name: twemproxy}}
              topologyKey: kubernetes.io/hostname
            weight: 100
          - podAffinityTerm:
              labelSelector: {matchLabels: {app.kubernetes.io/component: proxy, app.kubernetes.io/instance: cache, app.kubernetes.io/name: twemproxy}}
              topologyKey: topology.kubernetes.io/zone
            weight: 80
      automountServiceAccountToken: false
      containers:
      - name: nutcracker
        command: [sh, /etc/redisinfra/start.sh]
        env: [{name: HOSTALIASES, value: /run/redisinfra/masters}]
        image: registry.example/twemproxy:0.5.0
        imagePullPolicy: IfNotPresent
        lifecycle: {preStop: {exec: {command: [sleep, "5"]}}}
        ports: [{name: main, containerPort: 22121, protocol: TCP}, {name: stats, containerPort: 22222, protocol: TCP}]
        readinessProbe: {failureThreshold: 2, httpGet: {path: '/ready?wait', port: 6378, scheme: HTTP}, periodSeconds: 2, successThreshold: 1, timeoutSeconds: 5}
        resources: {limits: {memory: 256Mi}, requests: {cpu: 500m, memory: 256Mi}}
        securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}, readOnlyRootFilesystem: true, runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}
        terminationMessagePolicy: FallbackToLogsOnError
        volumeMounts:
        - {name: config, mountPath: /etc/redisinfra, readOnly: true}
        - {name: run, mountPath: /run/redisinfra}
        - {name: tmp, mountPath: /tmp}
        - {name: run, mountPath: /etc/hosts, readOnly: true, subPath: hosts}
      dnsConfig: {options: [{name: timeout, value: "1"}, {name: attempts, value: "2"}]}
      enableServiceLinks: false
      initContainers:
      - name: agent
        args: [proxy]
        command: [dotnet, /opt/redisinfra/redisinfra-agent.dll]
        env:
        - {name: POD_NAME, valueFrom: {fieldRef: {apiVersion: v1, fieldPath: metadata.name}}}
        - {name: DOTNET_EnableDiagnostics, value: "0"}
        - {name: DOTNET_GCgen0size, value: "40000"}
        - {name: DOTNET_JitHostMaxSlabCache, value: "0"}
        - {name: DOTNET_PROCESSOR_COUNT, value: "1"}
        - {name: MALLOC_ARENA_MAX, value: "1"}
        - {name: MALLOC_TRIM_THRESHOLD_, value: "32768"}
        - {name: STATS_PORT, value: "22222"}
        - {name: MBUF_BYTES, value: "16384"}
        - {name: POD_IPS, valueFrom: {fieldRef: {apiVersion: v1, fieldPath: status.podIPs}}}
        image: mcr.microsoft.com/dotnet/runtime:11.0.1-resolute-chiseled
        imagePullPolicy: IfNotPresent
        lifecycle: {postStart: {exec: {command: [dotnet, /opt/redisinfra/redisinfra-agent.dll, gate]}}}
        livenessProbe: {failureThreshold: 3, httpGet: {path: /live, port: 6378, scheme: HTTP}, initialDelaySeconds: 300, periodSeconds: 20, successThreshold: 1, timeoutSeconds: 5}
        resources: {limits: {memory: 64Mi}, requests: {cpu: 10m, memory: 64Mi}}
        restartPolicy: Always
        securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}, readOnlyRootFilesystem: true, runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}
        terminationMessagePolicy: FallbackToLogsOnError
        volumeMounts:
        - {name: config, mountPath: /etc/redisinfra, readOnly: true}
        - {name: run, mountPath: /run/redisinfra}
        - {name: tmp, mountPath: /tmp}
        - {name: access, mountPath: /etc/redisinfra-access, readOnly: true}
        - {name: agent, mountPath: /opt/redisinfra, readOnly: true}
      securityContext: {fsGroup: 999, fsGroupChangePolicy: OnRootMismatch, runAsGroup: 999, runAsNonRoot: true, runAsUser: 999, seccompProfile: {type: RuntimeDefault}}
      serviceAccountName: cache
      shareProcessNamespace: true
      terminationGracePeriodSeconds: 20
      topologySpreadConstraints:
      - labelSelector: {matchLabels: {app.kubernetes.io/component: proxy, app.kubernetes.io/instance: cache, app.kubernetes.io/name: twemproxy}}
        matchLabelKeys: [pod-template-hash]
        maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: ScheduleAnyway
      volumes:
      - {name: config, secret: {defaultMode: 292, secretName: cache-proxy-config-(digest)}}
      - {name: run, emptyDir: {medium: Memory, sizeLimit: 8Mi}}
      - {name: tmp, emptyDir: {medium: Memory, sizeLimit: 16Mi}}
      - {name: agent, secret: {defaultMode: 292, secretName: cache-agent}}
      - name: access
        secret:
          defaultMode: 288
          items:
          - {key: password, path: password}
          - {key: admin, path: admin}
          - {key: proxy, path: proxy}
          - {key: proxy-ports, path: ports}
          - {key: internal, path: internal}
          - {key: revision, path: revision}
          - {key: proxy-tls.crt, path: tls.crt}
          - {key: proxy-tls.key, path: tls.key}
          - {key: proxy-ca.crt, path: ca.crt}
          secretName: cache-access
---
# Drain cache-main-drain
kind: twemproxy
domain: default.svc.cluster.local
kubernetes:
  namespace: default
  claimPolicy: retain
  claimSelector: app.kubernetes.io/name=redis,app.kubernetes.io/instance=cache,redisinfra.io/pool=main,app.kubernetes.io/managed-by=redisinfra
  deployment: cache
  group: cache-main
maxMemory: 188543951
password: d8726cad01be07e95824cce2dca2d526d769c045bda8e7ee638aaaf73a0405a4
spec:
  name: cache/main
  distribution: ketama
  hash: fnv1a_64
  hashTag: '{}'
  members: {}
  onChange: move
  proxies: app.kubernetes.io/component=proxy,app.kubernetes.io/instance=cache,app.kubernetes.io/managed-by=redisinfra,app.kubernetes.io/name=twemproxy
  shards:
  - {name: cache-main-0, host: cache-main-0.cache-shards, port: 6379, weight: 1}
  - {name: cache-main-1, host: cache-main-1.cache-shards, port: 6379, weight: 1}
  - {name: cache-main-2, host: cache-main-2.cache-shards, port: 6379, weight: 1}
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
  groups: [cache-main]
  objects:
  - {kind: ConfigMap, name: cache-mark}
  - kind: Deployment
    name: cache-proxy
    replicas: 2
    selector: {app.kubernetes.io/component: proxy, app.kubernetes.io/instance: cache, app.kubernetes.io/name: twemproxy}
  - {kind: NetworkPolicy, name: cache-backup}
  - {kind: NetworkPolicy, name: cache-proxy}
  - {kind: NetworkPolicy, name: cache-shards}
  - kind: PodDisruptionBudget
    name: cache-main
    selector: {app.kubernetes.io/component: node, app.kubernetes.io/instance: cache, app.kubernetes.io/name: redis, redisinfra.io/pool: main}
  - kind: PodDisruptionBudget
    name: cache-proxy
    selector: {app.kubernetes.io/component: proxy, app.kubernetes.io/instance: cache, app.kubernetes.io/name: twemproxy}
  - {kind: Secret, name: cache-auth}
  - {kind: Secret, name: cache-binding-main}
  - kind: Service
    name: cache
    selector: {app.kubernetes.io/component: proxy, app.kubernetes.io/instance: cache, app.kubernetes.io/managed-by: redisinfra, app.kubernetes.io/name: twemproxy}
  - kind: Service
    name: cache-proxies
    selector: {app.kubernetes.io/component: proxy, app.kubernetes.io/instance: cache, app.kubernetes.io/managed-by: redisinfra}
  - kind: Service
    name: cache-shards
    selector: {app.kubernetes.io/component: node, app.kubernetes.io/instance: cache, app.kubernetes.io/managed-by: redisinfra}
  - {kind: ServiceAccount, name: cache}
  - {kind: ServiceAccount, name: cache-backup}
  - kind: StatefulSet
    name: cache-main
    replicas: 3
    selector: {app.kubernetes.io/component: node, app.kubernetes.io/instance: cache, app.kubernetes.io/name: redis, redisinfra.io/pool: main}
  redundancy:
    deployment: cache
    faultTolerance: zone
    groups: [{kind: proxies, copies: 2, shards: 1, workload: cache-proxy}, {kind: singleServers, copies: 1, shards: 3, workload: cache-main}]
  restores: [cache-main-restore]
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
# NetworkPolicy cache-proxy-policy
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: cache-proxy
  namespace: default
  annotations: {pulumi.com/patchFieldManager: pulumi-redisinfra, pulumi.com/patchForce: "true"}
  labels: {app.kubernetes.io/component: proxy, app.kubernetes.io/instance: cache, app.kubernetes.io/managed-by: redisinfra, app.kubernetes.io/name: twemproxy}
spec:
  egress:
  - {to: [{podSelector: {matchLabels: {app.kubernetes.io/managed-by: redisinfra}}}]}
  - {ports: [{port: 53, protocol: UDP}, {port: 53, protocol: TCP}, {port: 5353, protocol: UDP}, {port: 5353, protocol: TCP}]}
  ingress: [{from: [{podSelector: {}}], ports: [{port: 22121, protocol: TCP}]}]
  podSelector: {matchLabels: {app.kubernetes.io/component: proxy, app.kubernetes.io/instance: cache, app.kubernetes.io/name: twemproxy}}
  policyTypes: [Ingress, Egress]
---
# NetworkPolicy cache-shards-policy
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: cache-shards
  namespace: default
  annotations: {pulumi.com/patchFieldManager: pulumi-redisinfra, pulumi.com/patchForce: "true"}
  labels: {app.kubernetes.io/component: policy, app.kubernetes.io/instance: cache, app.kubernetes.io/managed-by: redisinfra, app.kubernetes.io/name: redis}
spec:
  egress:
  - {to: [{podSelector: {matchLabels: {app.kubernetes.io/managed-by: redisinfra}}}]}
  - {ports: [{port: 53, protocol: UDP}, {port: 53, protocol: TCP}, {port: 5353, protocol: UDP}, {port: 5353, protocol: TCP}]}
  ingress:
  - from:
    - {podSelector: {matchLabels: {app.kubernetes.io/component: node, app.kubernetes.io/instance: cache, app.kubernetes.io/name: redis}}}
    - {podSelector: {matchLabels: {app.kubernetes.io/component: proxy, app.kubernetes.io/instance: cache, app.kubernetes.io/name: twemproxy}}}
    ports: [{port: 6379, protocol: TCP}, {port: 6380, protocol: TCP}]
  - from:
    - podSelector:
        matchLabels: {app.kubernetes.io/component: backup, app.kubernetes.io/instance: cache-backup, app.kubernetes.io/managed-by: redisinfra, app.kubernetes.io/name: backup}
    ports: [{port: 6379, protocol: TCP}, {port: 6380, protocol: TCP}]
  podSelector: {matchLabels: {app.kubernetes.io/component: node, app.kubernetes.io/instance: cache, app.kubernetes.io/name: redis}}
  policyTypes: [Ingress, Egress]
---
# NfsCheck cache-nfs-check
{kubernetes: {namespace: default, deployment: cache}, spec: {exports: [], subject: TwemproxyPool "cache"}}
---
# PodDisruptionBudget cache-main-budget
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: cache-main
  namespace: default
  annotations: {pulumi.com/patchFieldManager: pulumi-redisinfra, pulumi.com/patchForce: "true"}
  labels:
    app.kubernetes.io/component: budget
    app.kubernetes.io/instance: cache
    app.kubernetes.io/managed-by: redisinfra
    app.kubernetes.io/name: redis
    redisinfra.io/pool: main
spec:
  maxUnavailable: 1
  selector: {matchLabels: {app.kubernetes.io/component: node, app.kubernetes.io/instance: cache, app.kubernetes.io/name: redis, redisinfra.io/pool: main}}
---
# PodDisruptionBudget cache-proxy-budget
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: cache-proxy
  namespace: default
  annotations: {pulumi.com/patchFieldManager: pulumi-redisinfra, pulumi.com/patchForce: "true"}
  labels: {app.kubernetes.io/component: proxy, app.kubernetes.io/instance: cache, app.kubernetes.io/managed-by: redisinfra, app.kubernetes.io/name: twemproxy}
spec: {maxUnavailable: 1, selector: {matchLabels: {app.kubernetes.io/component: proxy, app.kubernetes.io/instance: cache, app.kubernetes.io/name: twemproxy}}}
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
# PodFiles cache-binding-main
annotations: {}
files:
  connectionString: cache.default.svc:22121,proxy=Twemproxy,keepAlive=10,password=(the password)
  host: cache.default.svc
  password: (the password)
  port: "22121"
  provider: redisinfra
  ssl: "false"
  type: redis
  uri: redis://:(the password)@cache.default.svc:22121
kubernetes: {namespace: default, deployment: cache}
spec:
  name: cache-binding-main
  isAgent: false
  labels: {app.kubernetes.io/component: binding, app.kubernetes.io/instance: cache, app.kubernetes.io/managed-by: redisinfra, app.kubernetes.io/name: redis}
  type: servicebinding.io/redis
---
# PodFiles cache-main-config
files:
  cli.sh: Pods/scripts/cli.sh
  redis.conf: |
    # Network. Protected mode isn't necessary, because every client needs the password.
    bind * -::*
    port 6379
    protected-mode no

    # Memory: the agent adds the budget for the limit of this pod. Its guard is WithoutPauses.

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
  name: cache-main-config
  isAgent: false
  labels:
    app.kubernetes.io/component: config
    app.kubernetes.io/instance: cache
    app.kubernetes.io/managed-by: redisinfra
    app.kubernetes.io/name: redis
    redisinfra.io/pool: main
version: (digest)
---
# PodFiles cache-proxy-config
files:
  nutcracker.yml: |
    main:
      listen: 0.0.0.0:22121
      hash: fnv1a_64
      hash_tag: "{}"
      distribution: ketama
      timeout: 400
      auto_eject_hosts: false
      preconnect: false
      tcpkeepalive: true
      server_connections: 1
      redis: true
      servers:
       - cache-main-0.cache-shards.default.svc.cluster.local.:6379:1 cache-main-0
       - cache-main-1.cache-shards.default.svc.cluster.local.:6379:1 cache-main-1
       - cache-main-2.cache-shards.default.svc.cluster.local.:6379:1 cache-main-2
  start.sh: Twemproxy/scripts/start.sh
kubernetes: {namespace: default, deployment: cache}
spec:
  name: cache-proxy-config
  isAgent: false
  labels: {app.kubernetes.io/component: proxy, app.kubernetes.io/instance: cache, app.kubernetes.io/managed-by: redisinfra, app.kubernetes.io/name: twemproxy}
version: (digest)
---
# Preflight cache-preflight
kubernetes: {namespace: default, deployment: cache}
spec:
  certificates: []
  claims: [{argument: 'Pools["main"].Server.Storage.StorageClass'}]
  clusterDomain: cluster.local
  images:
  - {name: 'mcr.microsoft.com/dotnet/runtime:11.0.1-resolute-chiseled', argument: Agent.Image}
  - {name: 'docker.io/library/redis:8.8.6', argument: Image}
  - {name: 'registry.example/twemproxy:0.5.0', argument: Proxy.Image}
  immutable: {Name: cache, Namespace: default, Storage of main: claims}
  isNamespaceDeclared: false
  nodePorts: []
  places: []
  podLabels: {}
  pods: app.kubernetes.io/instance in (cache)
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
  selectors:
  - {app.kubernetes.io/component: node, app.kubernetes.io/instance: cache, app.kubernetes.io/name: redis}
  - {app.kubernetes.io/component: proxy, app.kubernetes.io/instance: cache, app.kubernetes.io/name: twemproxy}
  service: cache
  sizes: {cache-main: 3}
  subject: TwemproxyPool "cache"
---
# RandomPassword cache-auth-random
{length: 32, special: false}
---
# RandomPassword cache-own-random
{length: 32, special: false}
---
# RedisStatefulSet cache-main
{}
---
# Rollout cache-main-rollout
allowsLoss: false
checkedPods: []
generations: {cache-main: 0}
kubernetes: {namespace: default, deployment: cache}
spec:
  deployment: cache
  maxUnavailable: 1
  pods: app.kubernetes.io/instance=cache,app.kubernetes.io/managed-by=redisinfra
  podsAreShards: true
  sizes: {cache-main: 3}
  workloads: [cache-main]
workloads: {cache-main: (digest)}
---
# Rollout cache-proxy-rollout
allowsLoss: false
kubernetes: {namespace: default, deployment: cache}
spec:
  deployment: cache
  maxUnavailable: 1
  moves: proxies
  pods: app.kubernetes.io/component=proxy,app.kubernetes.io/instance=cache,app.kubernetes.io/managed-by=redisinfra,app.kubernetes.io/name=twemproxy
  workloads: []
workloads: {}
---
# Service cache-service
apiVersion: v1
kind: Service
metadata:
  name: cache
  namespace: default
  annotations: {pulumi.com/patchFieldManager: pulumi-redisinfra, pulumi.com/patchForce: "true"}
  labels: {app.kubernetes.io/component: proxy, app.kubernetes.io/instance: cache, app.kubernetes.io/managed-by: redisinfra, app.kubernetes.io/name: twemproxy}
spec:
  ports: [{name: main, port: 22121, protocol: TCP, targetPort: 22121}]
  selector: {app.kubernetes.io/component: proxy, app.kubernetes.io/instance: cache, app.kubernetes.io/managed-by: redisinfra, app.kubernetes.io/name: twemproxy}
  type: ClusterIP
---
# Service cache-shards
apiVersion: v1
kind: Service
metadata:
  name: cache-shards
  namespace: default
  annotations: {pulumi.com/patchFieldManager: pulumi-redisinfra, pulumi.com/patchForce: "true"}
  labels: {app.kubernetes.io/component: shards, app.kubernetes.io/instance: cache, app.kubernetes.io/managed-by: redisinfra, app.kubernetes.io/name: redis}
spec:
  clusterIP: None
  ports: [{name: redis, port: 6379, protocol: TCP, targetPort: 6379}]
  publishNotReadyAddresses: true
  selector: {app.kubernetes.io/component: node, app.kubernetes.io/instance: cache, app.kubernetes.io/managed-by: redisinfra}
---
# Service cache-stats
apiVersion: v1
kind: Service
metadata:
  name: cache-proxies
  namespace: default
  annotations: {pulumi.com/patchFieldManager: pulumi-redisinfra, pulumi.com/patchForce: "true"}
  labels: {app.kubernetes.io/component: proxy, app.kubernetes.io/instance: cache, app.kubernetes.io/managed-by: redisinfra, app.kubernetes.io/name: twemproxy}
spec:
  clusterIP: None
  ports: [{name: stats, port: 22222, protocol: TCP, targetPort: 22222}]
  publishNotReadyAddresses: true
  selector: {app.kubernetes.io/component: proxy, app.kubernetes.io/instance: cache, app.kubernetes.io/managed-by: redisinfra}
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
# StatefulSet cache-main
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: cache-main
  namespace: default
  annotations:
    pulumi.com/deletionPropagationPolicy: orphan
    pulumi.com/patchFieldManager: pulumi-redisinfra
    pulumi.com/patchForce: "true"
    pulumi.com/waitFor: jsonpath={.metadata.uid}
    redisinfra.io/durability: volume
    redisinfra.io/size: "3"
    redisinfra.io/template: (digest)
  labels:
    app.kubernetes.io/component: node
    app.kubernetes.io/instance: cache
    app.kubernetes.io/managed-by: redisinfra
    app.kubernetes.io/name: redis
    redisinfra.io/pool: main
spec:
  podManagementPolicy: Parallel
  replicas: 3
  revisionHistoryLimit: 3
  selector: {matchLabels: {app.kubernetes.io/component: node, app.kubernetes.io/instance: cache, app.kubernetes.io/name: redis, redisinfra.io/pool: main}}
  serviceName: cache-shards
  template:
    metadata:
      annotations:
        redisinfra.io/config-digest: (digest)
        redisinfra.io/memory-budget: |-
          maxmemory 188543951
          maxmemory-clients 107374182
          client-output-buffer-limit normal 107374182 0 0 replica 53687091 0 0 pubsub 107374182 0 0
          proto-max-bulk-len 188543951
          repl-backlog-size 16777216
          # memory-limit 536870912 WithoutPauses 188543951
      labels:
        app.kubernetes.io/component: node
        app.kubernetes.io/instance: cache
        app.kubernetes.io/managed-by: redisinfra
        app.kubernetes.io/name: redis
        redisinfra.io/pool: main
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector: {matchLabels: {app.kubernetes.io/component: node, app.kubernetes.io/instance: cache, app.kubernetes.io/name: redis, redisinfra.io/pool: main}}
              topologyKey: kubernetes.io/hostname
            weight: 100
          - podAffinityTerm:
              labelSelector: {matchLabels: {app.kubernetes.io/component: node, app.kubernetes.io/instance: cache, app.kubernetes.io/name: redis, redisinfra.io/pool: main}}
              topologyKey: topology.kubernetes.io/zone
            weight: 80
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
        - {name: data, mountPath: /data}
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
        - {name: data, mountPath: /data}
        - {name: agent, mountPath: /opt/redisinfra, readOnly: true}
        - {name: assignment, mountPath: /etc/redisinfra-folders, readOnly: true}
      securityContext: {fsGroup: 999, fsGroupChangePolicy: OnRootMismatch, runAsGroup: 999, runAsNonRoot: true, runAsUser: 999, seccompProfile: {type: RuntimeDefault}}
      serviceAccountName: cache
      shareProcessNamespace: true
      terminationGracePeriodSeconds: 60
      topologySpreadConstraints:
      - labelSelector: {matchLabels: {app.kubernetes.io/component: node, app.kubernetes.io/instance: cache, app.kubernetes.io/name: redis, redisinfra.io/pool: main}}
        maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: ScheduleAnyway
      volumes:
      - {name: config, secret: {defaultMode: 292, secretName: cache-main-config-(digest)}}
      - {name: run, emptyDir: {medium: Memory, sizeLimit: 8Mi}}
      - {name: tmp, emptyDir: {medium: Memory, sizeLimit: 16Mi}}
      - {name: agent, secret: {defaultMode: 292, secretName: cache-agent}}
      - {name: assignment, secret: {secretName: cache-main-folders}}
      - name: access
        secret:
          defaultMode: 288
          items:
          - {key: users, path: users}
          - {key: password-sources, path: password-sources}
          - {key: main-settings, path: settings}
          - {key: admin, path: admin}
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
      labels:
        app.kubernetes.io/component: node
        app.kubernetes.io/instance: cache
        app.kubernetes.io/managed-by: redisinfra
        app.kubernetes.io/name: redis
        redisinfra.io/pool: main
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 8Gi}}}
---
# Topology cache-main-topology
kind: twemproxy
changeId: 0123abcd
domain: default.svc.cluster.local
kubernetes:
  namespace: default
  claimPolicy: retain
  claimSelector: app.kubernetes.io/name=redis,app.kubernetes.io/instance=cache,redisinfra.io/pool=main,app.kubernetes.io/managed-by=redisinfra
  deployment: cache
  group: cache-main
maxMemory: 188543951
password: d8726cad01be07e95824cce2dca2d526d769c045bda8e7ee638aaaf73a0405a4
spec:
  name: cache/main
  distribution: ketama
  hash: fnv1a_64
  hashTag: '{}'
  members: {}
  onChange: move
  proxies: app.kubernetes.io/component=proxy,app.kubernetes.io/instance=cache,app.kubernetes.io/managed-by=redisinfra,app.kubernetes.io/name=twemproxy
  shards:
  - {name: cache-main-0, host: cache-main-0.cache-shards, port: 6379, weight: 1}
  - {name: cache-main-1, host: cache-main-1.cache-shards, port: 6379, weight: 1}
  - {name: cache-main-2, host: cache-main-2.cache-shards, port: 6379, weight: 1}
username: redisinfra-provider
workloads: {cache-main: (digest)}
---
# TwemproxyDeployment cache-proxy
{}
---
# Volumes cache-main-volumes
kubernetes: {namespace: default, deployment: cache, group: cache-main}
spec:
  claims: [{name: data, size: 8Gi}]
  pods: [cache-main-0, cache-main-1, cache-main-2]
  redis: cache
  selector: app.kubernetes.io/component=node,app.kubernetes.io/instance=cache,app.kubernetes.io/managed-by=redisinfra,app.kubernetes.io/name=redis,redisinfra.io/pool=main
  workload: cache-main
