# ClusterIdentityCheck cache-first-check
{kubernetes: {namespace: default, deployment: cache}, spec: {mark: cache-mark, markUid: "", subject: RedisSentinel "cache"}}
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
      MasterName: cache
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
  internal: plain
  password-sources: {format: 1, users: []}
  ports: plain
  provider: d8726cad01be07e95824cce2dca2d526d769c045bda8e7ee638aaaf73a0405a4
  replica: a5795652c8793ed2dfef7f39429724404d068763267d35dab08a352a1677f388
  restore: 5f6be105df83b7190c5ff182b2f71ab798ad1ad2d2bfc476dbbc7b3e6ba5a56b
  sentinel: e61cb5c178866c284b11040b953dc6e869c2402203803e6b521183e65e4b6991
  settings: |
    maxmemory-policy noeviction
    repl-ping-replica-period 2
    min-replicas-to-write 0
  tls.crt: ""
  tls.key: ""
kubernetes: {namespace: default, deployment: cache}
spec:
  labels: {app.kubernetes.io/component: access, app.kubernetes.io/instance: cache, app.kubernetes.io/managed-by: redisinfra, app.kubernetes.io/name: redis}
  logins: [{generated: auth, hasPrevious: false, isAtSentinels: false, user: default}, {generated: auth, hasPrevious: false, isAtSentinels: true, user: default}]
  pods: app.kubernetes.io/instance in (cache),app.kubernetes.io/component in (node,sentinel,proxy),app.kubernetes.io/managed-by=redisinfra
users:
  sentinel-users: |
    user default reset on #30c6b4d754d64cf413a36c6d61fe32766da6f71e4bb29c1e4e72b7349abf69bc &* +@connection +@pubsub -@dangerous -publish +info +role +sentinel|get-master-addr-by-name +sentinel|master +sentinel|masters +sentinel|replicas +sentinel|slaves +sentinel|sentinels
    user redisinfra-admin reset on #450280333ea91854796c245c6fca6a2b3a9d8344a96b8632e320df7a46ddb954 &* +@all
    user redisinfra-provider reset on #85a1acc72dd33591b39de04322e071b489a18f20779f7b5e50b10646542047a8 resetchannels +@connection +info +role +sentinel
    user redisinfra-sentinel reset on #ef73f6ea9edf921ac5c1b86c2b67d2f21d7f78aba6bd38a7dbd0411cdcb48646 &* +ping +publish +client|setname +sentinel|is-master-down-by-addr
  users: |
    user default reset on #30c6b4d754d64cf413a36c6d61fe32766da6f71e4bb29c1e4e72b7349abf69bc ~* &* +@all -@admin -@dangerous +info +role +keys +sort +sort_ro +flushdb +client|list -function -script|debug (resetchannels &__Booksleeve_MasterChanged +subscribe)
    user redisinfra-admin reset on #450280333ea91854796c245c6fca6a2b3a9d8344a96b8632e320df7a46ddb954 ~* &* +@all
    user redisinfra-provider reset on #85a1acc72dd33591b39de04322e071b489a18f20779f7b5e50b10646542047a8 resetchannels ~* +@connection +info +role +cluster +replicaof +config|get +config|set +bgsave +function +eval +multi +exec +scan +randomkey +dbsize +exists +pttl +type +memory|usage +get +set +setex +psetex +dump +restore +restore-asking +migrate +del +unlink +flushall
    user redisinfra-replica reset on #29e40aceb87dd332de1a1d1199ee2b911065f4b9774f5d303ad2539ece9342fe resetchannels +psync +sync +replconf +ping
    user redisinfra-sentinel reset on #ef73f6ea9edf921ac5c1b86c2b67d2f21d7f78aba6bd38a7dbd0411cdcb48646 &* +multi +slaveof +ping +exec +subscribe +psubscribe +config|rewrite +role +publish +info +client|setname +client|kill +script|kill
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
  masters: 1
  maxMemory: 241591910
  members: [cache-0, cache-1, cache-2]
  memoryLimit: 536870912
  modules: []
  persists: true
  pods: app.kubernetes.io/component=node,app.kubernetes.io/instance=cache,app.kubernetes.io/managed-by=redisinfra,app.kubernetes.io/name=redis
  policy: noeviction
  subject: RedisSentinel "cache"
  volumes: [{name: data, isEphemeral: false, isOnNfs: false}]
workloads: {cache: (digest)}
---
# DataImportCheck cache-restore-lock
{kind: restoreLock, kubernetes: {namespace: default, deployment: cache}}
---
# Deployment cache-proxy
apiVersion: apps/v1
kind: Deployment
metadata:
  name: cache-proxy
  namespace: default
  annotations: {pulumi.com/patchFieldManager: pulumi-redisinfra, pulumi.com/patchForce: "true"}
  labels: {app.kubernetes.io/component: proxy, app.kubernetes.io/instance: cache, app.kubernetes.io/managed-by: redisinfra, app.kubernetes.io/name: haproxy}
spec:
  replicas: 2
  revisionHistoryLimit: 3
  selector: {matchLabels: {app.kubernetes.io/component: proxy, app.kubernetes.io/instance: cache, app.kubernetes.io/name: haproxy}}
  strategy: {rollingUpdate: {maxSurge: 1, maxUnavailable: 0}, type: RollingUpdate}
  template:
    metadata:
      annotations: {redisinfra.io/config-digest: (digest)}
      labels: {app.kubernetes.io/component: proxy, app.kubernetes.io/instance: cache, app.kubernetes.io/managed-by: redisinfra, app.kubernetes.io/name: haproxy}
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector: {matchLabels: {app.kubernetes.io/component: proxy, app.kubernetes.io/instance: cache, app.kubernetes.io/name: haproxy}}
              topologyKey: kubernetes.io/hostname
            weight: 100
          - podAffinityTerm:
              labelSelector: {matchLabels: {app.kubernetes.io/component: proxy, app.kubernetes.io/instance: cache, app.kubernetes.io/name: haproxy}}
              topologyKey: topology.kubernetes.io/zone
            weight: 80
      automountServiceAccountToken: false
      containers:
      - name: haproxy
        command: [sh, /etc/redisinfra/start.sh]
        image: docker.io/library/haproxy:3.0.35
        imagePullPolicy: IfNotPresent
        lifecycle: {preStop: {exec: {command: [sh, /etc/redisinfra/stop.sh, "5"]}}}
        livenessProbe: {failureThreshold: 6, httpGet: {path: /live, port: 8404, scheme: HTTP}, periodSeconds: 10, successThreshold: 1, timeoutSeconds: 5}
        ports:
        - {name: write, containerPort: 6379, protocol: TCP}
        - {name: read, containerPort: 6380, protocol: TCP}
        - {name: live, containerPort: 8404, protocol: TCP}
        - {name: ready, containerPort: 8405, protocol: TCP}
        readinessProbe: {failureThreshold: 40, httpGet: {path: /ready, port: 8405, scheme: HTTP}, periodSeconds: 2, successThreshold: 1, timeoutSeconds: 5}
        resources: {limits: {memory: 128Mi}, requests: {cpu: 250m, memory: 128Mi}}
        securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}, readOnlyRootFilesystem: true, runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}
        startupProbe: {failureThreshold: 60, httpGet: {path: /live, port: 8404, scheme: HTTP}, periodSeconds: 1, successThreshold: 1, timeoutSeconds: 5}
        volumeMounts: [{name: config, mountPath: /etc/redisinfra, readOnly: true}, {name: run, mountPath: /run/redisinfra}, {name: tmp, mountPath: /tmp}]
      enableServiceLinks: false
      securityContext: {fsGroup: 999, fsGroupChangePolicy: OnRootMismatch, runAsGroup: 999, runAsNonRoot: true, runAsUser: 999, seccompProfile: {type: RuntimeDefault}}
      serviceAccountName: cache
      terminationGracePeriodSeconds: 30
      topologySpreadConstraints:
      - labelSelector: {matchLabels: {app.kubernetes.io/component: proxy, app.kubernetes.io/instance: cache, app.kubernetes.io/name: haproxy}}
        matchLabelKeys: [pod-template-hash]
        maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: ScheduleAnyway
      volumes:
      - {name: config, secret: {defaultMode: 292, secretName: cache-proxy-config-(digest)}}
      - {name: run, emptyDir: {medium: Memory, sizeLimit: 8Mi}}
      - {name: tmp, emptyDir: {medium: Memory, sizeLimit: 16Mi}}
---
# Drain cache-drain
kind: sentinel
domain: default.svc.cluster.local
kubernetes:
  namespace: default
  claimPolicy: retain
  claimSelector: app.kubernetes.io/name=redis,app.kubernetes.io/instance=cache,app.kubernetes.io/managed-by=redisinfra
  deployment: cache
password: d8726cad01be07e95824cce2dca2d526d769c045bda8e7ee638aaaf73a0405a4
spec:
  downAfterMs: 5000
  failoverTimeoutMs: 60000
  masterName: cache
  members:
  - {name: cache-0, endpoint: 'cache-0.cache-nodes:6379'}
  - {name: cache-1, endpoint: 'cache-1.cache-nodes:6379'}
  - {name: cache-2, endpoint: 'cache-2.cache-nodes:6379'}
  minReplicas: 0
  minReplicasMaxLagSeconds: 10
  parallelSyncs: 1
  quorum: 2
  sentinels:
  - {name: cache-sentinel-0, endpoint: 'cache-sentinel-0.cache-sentinels:26379'}
  - {name: cache-sentinel-1, endpoint: 'cache-sentinel-1.cache-sentinels:26379'}
  - {name: cache-sentinel-2, endpoint: 'cache-sentinel-2.cache-sentinels:26379'}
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
  - kind: Deployment
    name: cache-proxy
    replicas: 2
    selector: {app.kubernetes.io/component: proxy, app.kubernetes.io/instance: cache, app.kubernetes.io/name: haproxy}
  - {kind: NetworkPolicy, name: cache}
  - {kind: NetworkPolicy, name: cache-backup}
  - {kind: NetworkPolicy, name: cache-proxy}
  - {kind: NetworkPolicy, name: cache-sentinel}
  - {kind: PodDisruptionBudget, name: cache, selector: {app.kubernetes.io/component: node, app.kubernetes.io/instance: cache, app.kubernetes.io/name: redis}}
  - kind: PodDisruptionBudget
    name: cache-proxy
    selector: {app.kubernetes.io/component: proxy, app.kubernetes.io/instance: cache, app.kubernetes.io/name: haproxy}
  - kind: PodDisruptionBudget
    name: cache-sentinel
    selector: {app.kubernetes.io/component: sentinel, app.kubernetes.io/instance: cache, app.kubernetes.io/name: redis-sentinel}
  - {kind: Secret, name: cache-auth}
  - {kind: Secret, name: cache-binding}
  - {kind: Secret, name: cache-set}
  - kind: Service
    name: cache
    selector: {app.kubernetes.io/component: proxy, app.kubernetes.io/instance: cache, app.kubernetes.io/managed-by: redisinfra, app.kubernetes.io/name: haproxy}
  - {kind: Service, name: cache-nodes, selector: {app.kubernetes.io/component: node, app.kubernetes.io/instance: cache, app.kubernetes.io/managed-by: redisinfra}}
  - {kind: Service, name: cache-read, selector: {app.kubernetes.io/instance: cache, app.kubernetes.io/managed-by: redisinfra, app.kubernetes.io/name: haproxy}}
  - kind: Service
    name: cache-sentinel
    selector: {app.kubernetes.io/component: sentinel, app.kubernetes.io/instance: cache, app.kubernetes.io/managed-by: redisinfra, app.kubernetes.io/name: redis-sentinel}
  - kind: Service
    name: cache-sentinels
    selector: {app.kubernetes.io/component: sentinel, app.kubernetes.io/instance: cache, app.kubernetes.io/managed-by: redisinfra}
  - {kind: ServiceAccount, name: cache}
  - {kind: ServiceAccount, name: cache-backup}
  - {kind: StatefulSet, name: cache, replicas: 3, selector: {app.kubernetes.io/component: node, app.kubernetes.io/instance: cache, app.kubernetes.io/name: redis}}
  - kind: StatefulSet
    name: cache-sentinel
    replicas: 3
    selector: {app.kubernetes.io/component: sentinel, app.kubernetes.io/instance: cache, app.kubernetes.io/name: redis-sentinel}
  redundancy:
    deployment: cache
    faultTolerance: zone
    groups:
    - {kind: sentinelSet, copies: 3, quorum: 2, sentinelWorkload: cache-sentinel, sentinels: 3, shards: 1, workload: cache}
    - {kind: proxies, copies: 2, shards: 1, workload: cache-proxy}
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
  - from:
    - {podSelector: {matchLabels: {app.kubernetes.io/component: node, app.kubernetes.io/instance: cache, app.kubernetes.io/name: redis}}}
    - {podSelector: {matchLabels: {app.kubernetes.io/component: sentinel, app.kubernetes.io/instance: cache, app.kubernetes.io/name: redis-sentinel}}}
    - {podSelector: {matchLabels: {app.kubernetes.io/component: proxy, app.kubernetes.io/instance: cache, app.kubernetes.io/name: haproxy}}}
    ports: [{port: 6379, protocol: TCP}, {port: 6380, protocol: TCP}]
  - from:
    - {podSelector: {matchLabels: {app.kubernetes.io/component: node, app.kubernetes.io/instance: cache, app.kubernetes.io/name: redis}}}
    - {podSelector: {matchLabels: {app.kubernetes.io/component: sentinel, app.kubernetes.io/instance: cache, app.kubernetes.io/name: redis-sentinel}}}
    ports: [{port: 6376, protocol: TCP}]
  - from: [{podSelector: {matchLabels: {app.kubernetes.io/component: proxy, app.kubernetes.io/instance: cache, app.kubernetes.io/name: haproxy}}}]
    ports: [{port: 6378, protocol: TCP}]
  - {from: [{podSelector: {}}], ports: [{port: 6379, protocol: TCP}, {port: 6380, protocol: TCP}]}
  - from:
    - podSelector:
        matchLabels: {app.kubernetes.io/component: backup, app.kubernetes.io/instance: cache-backup, app.kubernetes.io/managed-by: redisinfra, app.kubernetes.io/name: backup}
    ports: [{port: 6379, protocol: TCP}, {port: 6380, protocol: TCP}]
  podSelector: {matchLabels: {app.kubernetes.io/component: node, app.kubernetes.io/instance: cache, app.kubernetes.io/name: redis}}
  policyTypes: [Ingress, Egress]
---
# NetworkPolicy cache-proxy-policy
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: cache-proxy
  namespace: default
  annotations: {pulumi.com/patchFieldManager: pulumi-redisinfra, pulumi.com/patchForce: "true"}
  labels: {app.kubernetes.io/component: proxy, app.kubernetes.io/instance: cache, app.kubernetes.io/managed-by: redisinfra, app.kubernetes.io/name: haproxy}
spec:
  egress:
  - {to: [{podSelector: {matchLabels: {app.kubernetes.io/managed-by: redisinfra}}}]}
  - {ports: [{port: 53, protocol: UDP}, {port: 53, protocol: TCP}, {port: 5353, protocol: UDP}, {port: 5353, protocol: TCP}]}
  ingress:
  - {from: [{podSelector: {}}], ports: [{port: 6379, protocol: TCP}, {port: 6381, protocol: TCP}]}
  - {from: [{podSelector: {}}], ports: [{port: 6380, protocol: TCP}, {port: 6382, protocol: TCP}]}
  podSelector: {matchLabels: {app.kubernetes.io/component: proxy, app.kubernetes.io/instance: cache, app.kubernetes.io/name: haproxy}}
  policyTypes: [Ingress, Egress]
---
# NetworkPolicy cache-sentinel-policy
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: cache-sentinel
  namespace: default
  annotations: {pulumi.com/patchFieldManager: pulumi-redisinfra, pulumi.com/patchForce: "true"}
  labels: {app.kubernetes.io/component: sentinel, app.kubernetes.io/instance: cache, app.kubernetes.io/managed-by: redisinfra, app.kubernetes.io/name: redis-sentinel}
spec:
  egress:
  - {to: [{podSelector: {matchLabels: {app.kubernetes.io/managed-by: redisinfra}}}]}
  - {ports: [{port: 53, protocol: UDP}, {port: 53, protocol: TCP}, {port: 5353, protocol: UDP}, {port: 5353, protocol: TCP}]}
  ingress:
  - from:
    - {podSelector: {matchLabels: {app.kubernetes.io/component: node, app.kubernetes.io/instance: cache, app.kubernetes.io/name: redis}}}
    - {podSelector: {matchLabels: {app.kubernetes.io/component: sentinel, app.kubernetes.io/instance: cache, app.kubernetes.io/name: redis-sentinel}}}
    ports: [{port: 26379, protocol: TCP}, {port: 26380, protocol: TCP}, {port: 6376, protocol: TCP}]
  - {from: [{podSelector: {}}], ports: [{port: 26379, protocol: TCP}, {port: 26380, protocol: TCP}]}
  podSelector: {matchLabels: {app.kubernetes.io/component: sentinel, app.kubernetes.io/instance: cache, app.kubernetes.io/name: redis-sentinel}}
  policyTypes: [Ingress, Egress]
---
# PodDisruptionBudget cache-budget
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: cache
  namespace: default
  annotations: {pulumi.com/patchFieldManager: pulumi-redisinfra, pulumi.com/patchForce: "true"}
  labels: {app.kubernetes.io/component: budget, app.kubernetes.io/instance: cache, app.kubernetes.io/managed-by: redisinfra, app.kubernetes.io/name: redis}
spec: {maxUnavailable: 1, selector: {matchLabels: {app.kubernetes.io/component: node, app.kubernetes.io/instance: cache, app.kubernetes.io/name: redis}}}
---
# PodDisruptionBudget cache-proxy-budget
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: cache-proxy
  namespace: default
  annotations: {pulumi.com/patchFieldManager: pulumi-redisinfra, pulumi.com/patchForce: "true"}
  labels: {app.kubernetes.io/component: proxy, app.kubernetes.io/instance: cache, app.kubernetes.io/managed-by: redisinfra, app.kubernetes.io/name: haproxy}
spec: {maxUnavailable: 1, selector: {matchLabels: {app.kubernetes.io/component: proxy, app.kubernetes.io/instance: cache, app.kubernetes.io/name: haproxy}}}
---
# PodDisruptionBudget cache-sentinel-budget
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: cache-sentinel
  namespace: default
  annotations: {pulumi.com/patchFieldManager: pulumi-redisinfra, pulumi.com/patchForce: "true"}
  labels: {app.kubernetes.io/component: sentinel, app.kubernetes.io/instance: cache, app.kubernetes.io/managed-by: redisinfra, app.kubernetes.io/name: redis-sentinel}
spec: {maxUnavailable: 1, selector: {matchLabels: {app.kubernetes.io/component: sentinel, app.kubernetes.io/instance: cache, app.kubernetes.io/name: redis-sentinel}}}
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
  masterName: cache
  password: (the password)
  port: "6379"
  provider: redisinfra
  sentinelPassword: (the password)
  sentinelUsername: default
  sentinels: cache-sentinel-0.cache-sentinels.default.svc.cluster.local:26379,cache-sentinel-1.cache-sentinels.default.svc.cluster.local:26379,cache-sentinel-2.cache-sentinels.default.svc.cluster.local:26379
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

    # Replication. Replicas copy without a delay.
    repl-diskless-sync-delay 0

    # The lag up to which a replica counts for min-replicas-to-write, which is a live setting.
    min-replicas-max-lag 10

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
# PodFiles cache-proxy-config
files:
  haproxy.cfg: |
    # The number of connections depends on the node's limit of open files, up to this maximum.
    global
        log stdout format raw local0 notice
        fd-hard-limit 20000
        hard-stop-after 15s
        # The id of the server that is the master, or 0, and the number of its term.
        set-var proc.master int(0)
        set-var proc.term int(0)
        # The id of the last replica that has answered with the set's data, or 0.
        set-var proc.stale int(0)
        # The times at which that replica and the master have last answered.
        set-var proc.stale_at int(0)
        set-var proc.master_at int(0)

    # Names are resolved every second, because the address of a pod changes with every start. IPv6 addresses are
    # used for pods without an IPv4 address. While DNS fails, the last address is kept.
    resolvers kubernetes
        parse-resolv-conf
        resolve_retries 3
        timeout resolve 1s
        timeout retry 1s
        hold valid 1s
        hold nx 1m
        hold other 7d
        hold refused 7d
        hold timeout 7d
        hold obsolete 1s

    # Long timeouts, because clients may wait for messages.
    defaults
        mode tcp
        log global
        option clitcpka
        option srvtcpka
        srvtcpka-idle 10s
        srvtcpka-intvl 2s
        timeout connect 2s
        timeout client 24h
        timeout server 24h
        timeout check 4s
        default-server inter 100ms fall 2 rise 1 resolvers kubernetes resolve-prefer ipv4 init-addr none

    frontend live
        mode http
        timeout client 5s
        bind "${any}:8404" v4v6
        monitor-uri /live

    frontend ready
        mode http
        timeout client 5s
        bind "${any}:8405" v4v6
        monitor-uri /ready
        acl no_master var(proc.master) -m int 0
        acl no_replica nbsrv(links) lt 1
        acl no_stale var(proc.stale) -m int 0
        acl hears_stale date,sub(proc.stale_at) -m int le 3
        monitor fail if no_master no_replica no_stale || no_master no_replica !hears_stale

    # Passes once for the master of a later term. So an old master that returns changes nothing.
    backend terms
        no log
        option httpchk
        http-check send meth GET uri-lf /master/%[srv_name].cache-nodes.default.svc.cluster.local/%[var(proc.term)]
        http-check expect status 200,208
        http-check set-var(proc.master_at) date
        http-check expect status 200
        http-check set-var(proc.term) res.hdr_val(term)
        http-check set-var(proc.master) srv_id
        server cache-0 cache-0.cache-nodes.default.svc.cluster.local:6378 id 1 check
        server cache-1 cache-1.cache-nodes.default.svc.cluster.local:6378 id 2 check
        server cache-2 cache-2.cache-nodes.default.svc.cluster.local:6378 id 3 check

    # Passes for replicas with a link. A master that has become a replica is forgotten, and may return in its term.
    backend links
        option httpchk
        http-check send meth GET uri-lf /replica/%[srv_name].cache-nodes.default.svc.cluster.local/%[var(proc.term)]
        http-check expect status 200,203,202
        http-check set-var(check.led) srv_id,sub(proc.master),not
        http-check set-var(proc.term) var(proc.term),sub(check.led)
        http-check set-var(proc.master) var(check.led),not,mul(proc.master)
        http-check set-var(proc.stale) srv_id,sub(proc.stale),bool,mul(proc.stale)
        http-check expect status 200,203
        http-check set-var(proc.stale) srv_id
        http-check set-var(proc.stale_at) date
        http-check expect status 200
        server cache-0 cache-0.cache-nodes.default.svc.cluster.local:6378 id 1 check
        server cache-1 cache-1.cache-nodes.default.svc.cluster.local:6378 id 2 check
        server cache-2 cache-2.cache-nodes.default.svc.cluster.local:6378 id 3 check

    frontend write
        bind "${any}:6379" v4v6
        tcp-request inspect-delay 700
        tcp-request content accept if { var(proc.master) -m int 1 } { srv_is_up(master/cache-0) }
        tcp-request content accept if { var(proc.master) -m int 2 } { srv_is_up(master/cache-1) }
        tcp-request content accept if { var(proc.master) -m int 3 } { srv_is_up(master/cache-2) }
        tcp-request content accept if WAIT_END
        acl has_master var(proc.master) -m int gt 0
        acl hears_master date,sub(proc.master_at) -m int le 3
        use_backend unheard if has_master !hears_master
        default_backend master

    frontend read
        bind "${any}:6380" v4v6
        use_backend replicas if { nbsrv(links) gt 0 }
        acl has_master var(proc.master) -m int gt 0
        acl hears_master date,sub(proc.master_at) -m int le 3
        use_backend master if has_master hears_master
        use_backend stale if { var(proc.stale) -m int gt 0 } { date,sub(proc.stale_at) -m int le 3 }
        use_backend unheard if has_master
        default_backend master

    # This check doesn't ask the member. It connects to an open port of HAProxy for the master, and to the
    # closed port 1 for all others, whose connections are then closed. The new master is up before that. With
    # weight 0, only use-server chooses. A second try could reach a former master after its restart.
    backend master
        retries 0
        timeout connect 1200ms
        tcp-request inspect-delay 1200
        tcp-request content accept if { var(proc.master) -m int 1 } { srv_is_up(master/cache-0) }
        tcp-request content accept if { var(proc.master) -m int 2 } { srv_is_up(master/cache-1) }
        tcp-request content accept if { var(proc.master) -m int 3 } { srv_is_up(master/cache-2) }
        tcp-request content accept if WAIT_END
        option tcp-check
        tcp-check connect addr 127.0.0.1 port srv_id,sub(proc.master),not,iif(8404,1)
        default-server check weight 0 inter 100ms fastinter 50ms fall 4 on-marked-down shutdown-sessions
        use-server cache-0 if { var(proc.master) -m int 1 }
        use-server cache-1 if { var(proc.master) -m int 2 }
        use-server cache-2 if { var(proc.master) -m int 3 }
        server cache-0 cache-0.cache-nodes.default.svc.cluster.local:6379 id 1
        server cache-1 cache-1.cache-nodes.default.svc.cluster.local:6379 id 2
        server cache-2 cache-2.cache-nodes.default.svc.cluster.local:6379 id 3

    # HAProxy 3.0 neither answers nor closes a session that is still connecting when its server is marked down.
    # So a master whose agent doesn't answer, and which may soon be replaced, has to accept at once.
    backend unheard
        retries 0
        timeout connect 100ms
        default-server weight 0 on-marked-down shutdown-sessions
        use-server cache-0 if { var(proc.master) -m int 1 }
        use-server cache-1 if { var(proc.master) -m int 2 }
        use-server cache-2 if { var(proc.master) -m int 3 }
        server cache-0 cache-0.cache-nodes.default.svc.cluster.local:6379 id 1 track master/cache-0
        server cache-1 cache-1.cache-nodes.default.svc.cluster.local:6379 id 2 track master/cache-1
        server cache-2 cache-2.cache-nodes.default.svc.cluster.local:6379 id 3 track master/cache-2

    # A replica without a link gets no new readers. It keeps those that it has, unless its machine is silent.
    backend replicas
        balance leastconn
        default-server tcp-ut 5000
        server cache-0 cache-0.cache-nodes.default.svc.cluster.local:6379 id 1 track links/cache-0
        server cache-1 cache-1.cache-nodes.default.svc.cluster.local:6379 id 2 track links/cache-1
        server cache-2 cache-2.cache-nodes.default.svc.cluster.local:6379 id 3 track links/cache-2

    # While no master answers and no replica has a link, readers get a replica that has the set's data.
    backend stale
        retries 0
        default-server weight 0 tcp-ut 5000
        use-server cache-0 if { var(proc.stale) -m int 1 }
        use-server cache-1 if { var(proc.stale) -m int 2 }
        use-server cache-2 if { var(proc.stale) -m int 3 }
        server cache-0 cache-0.cache-nodes.default.svc.cluster.local:6379 id 1
        server cache-1 cache-1.cache-nodes.default.svc.cluster.local:6379 id 2
        server cache-2 cache-2.cache-nodes.default.svc.cluster.local:6379 id 3
  start.sh: Sentinel/scripts/proxy/start.sh
  stop.sh: Sentinel/scripts/proxy/stop.sh
kubernetes: {namespace: default, deployment: cache}
spec:
  name: cache-proxy-config
  isAgent: false
  labels: {app.kubernetes.io/component: proxy, app.kubernetes.io/instance: cache, app.kubernetes.io/managed-by: redisinfra, app.kubernetes.io/name: haproxy}
version: (digest)
---
# PodFiles cache-sentinel-config
files:
  cli.sh: Pods/scripts/cli.sh
  sentinel.conf: |
    # Network. Protected mode isn't necessary, because every client needs the password.
    bind * -::*
    protected-mode no
    dir /run/redisinfra

    # Names instead of addresses, because the address of a pod changes with every start.
    sentinel resolve-hostnames yes
    sentinel announce-hostnames yes

    # The master. The agent inserts its address.
    sentinel monitor cache 0.0.0.0 6379 2
    sentinel down-after-milliseconds cache 5000
    sentinel failover-timeout cache 60000
    sentinel parallel-syncs cache 1

    # A master that has restarted and loads its data counts as down.
    sentinel master-reboot-down-after-period cache 5000

    # Applications can publish in the Sentinels' channel. Messages for a pattern are ignored.
    sentinel rename-command cache SUBSCRIBE PSUBSCRIBE
  start.sh: Sentinel/scripts/sentinel/start.sh
kubernetes: {namespace: default, deployment: cache}
spec:
  name: cache-sentinel-config
  isAgent: false
  labels: {app.kubernetes.io/component: sentinel, app.kubernetes.io/instance: cache, app.kubernetes.io/managed-by: redisinfra, app.kubernetes.io/name: redis-sentinel}
version: (digest)
---
# PodFiles cache-set
files:
  members: |
    cache-0.cache-nodes.default.svc.cluster.local
    cache-1.cache-nodes.default.svc.cluster.local
    cache-2.cache-nodes.default.svc.cluster.local
  sentinels: |
    cache-sentinel-0.cache-sentinels.default.svc.cluster.local
    cache-sentinel-1.cache-sentinels.default.svc.cluster.local
    cache-sentinel-2.cache-sentinels.default.svc.cluster.local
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
  images:
  - {name: 'mcr.microsoft.com/dotnet/runtime:11.0.1-resolute-chiseled', argument: Agent.Image}
  - {name: 'docker.io/library/redis:8.8.6', argument: Image}
  - {name: 'docker.io/library/haproxy:3.0.35', argument: Proxy.Image}
  immutable: {MasterName: cache, Name: cache, Namespace: default, Storage: claims}
  isNamespaceDeclared: false
  members: {count: 3, isEven: true, key: kubernetes.io/hostname, nodeSelector: {}, pods: members, tolerations: []}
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
  selectors:
  - {app.kubernetes.io/component: node, app.kubernetes.io/instance: cache, app.kubernetes.io/name: redis}
  - {app.kubernetes.io/component: sentinel, app.kubernetes.io/instance: cache, app.kubernetes.io/name: redis-sentinel}
  - {app.kubernetes.io/component: proxy, app.kubernetes.io/instance: cache, app.kubernetes.io/name: haproxy}
  sentinels: {count: 3, isEven: true, key: kubernetes.io/hostname, nodeSelector: {}, pods: Sentinels, tolerations: []}
  service: cache
  sizes: {cache: 3, cache-sentinel: 3}
  subject: RedisSentinel "cache"
---
# RandomPassword cache-auth-random
{length: 32, special: false}
---
# RandomPassword cache-own-random
{length: 32, special: false}
---
# Rollout cache-proxy-rollout
allowsLoss: false
kubernetes: {namespace: default, deployment: cache}
spec:
  deployment: cache
  maxUnavailable: 1
  moves: proxies
  pods: app.kubernetes.io/component=proxy,app.kubernetes.io/instance=cache,app.kubernetes.io/managed-by=redisinfra,app.kubernetes.io/name=haproxy
  workloads: []
workloads: {}
---
# Rollout cache-rollout
allowsLoss: false
checkedPods: []
generations: {cache: 0, cache-sentinel: 0}
kubernetes: {namespace: default, deployment: cache}
spec:
  deployment: cache
  maxUnavailable: 1
  moves: servers
  pods: app.kubernetes.io/instance=cache,app.kubernetes.io/managed-by=redisinfra
  sizes: {cache: 3, cache-sentinel: 3}
  workloads: [cache, cache-sentinel]
workloads: {cache: (digest), cache-sentinel: (digest)}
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
  selector: {app.kubernetes.io/component: node, app.kubernetes.io/instance: cache, app.kubernetes.io/managed-by: redisinfra}
---
# Service cache-read-service
apiVersion: v1
kind: Service
metadata:
  name: cache-read
  namespace: default
  annotations: {pulumi.com/patchFieldManager: pulumi-redisinfra, pulumi.com/patchForce: "true"}
  labels: {app.kubernetes.io/component: proxy, app.kubernetes.io/instance: cache, app.kubernetes.io/managed-by: redisinfra, app.kubernetes.io/name: haproxy}
spec:
  ports: [{name: redis, port: 6379, protocol: TCP, targetPort: 6380}]
  selector: {app.kubernetes.io/instance: cache, app.kubernetes.io/managed-by: redisinfra, app.kubernetes.io/name: haproxy}
  type: ClusterIP
---
# Service cache-sentinel-nodes
apiVersion: v1
kind: Service
metadata:
  name: cache-sentinels
  namespace: default
  annotations: {pulumi.com/patchFieldManager: pulumi-redisinfra, pulumi.com/patchForce: "true"}
  labels: {app.kubernetes.io/component: sentinel, app.kubernetes.io/instance: cache, app.kubernetes.io/managed-by: redisinfra, app.kubernetes.io/name: redis-sentinel}
spec:
  clusterIP: None
  ports: [{name: sentinel, port: 26379, protocol: TCP, targetPort: 26379}]
  publishNotReadyAddresses: true
  selector: {app.kubernetes.io/component: sentinel, app.kubernetes.io/instance: cache, app.kubernetes.io/managed-by: redisinfra}
---
# Service cache-sentinel-service
apiVersion: v1
kind: Service
metadata:
  name: cache-sentinel
  namespace: default
  annotations: {pulumi.com/patchFieldManager: pulumi-redisinfra, pulumi.com/patchForce: "true"}
  labels: {app.kubernetes.io/component: sentinel, app.kubernetes.io/instance: cache, app.kubernetes.io/managed-by: redisinfra, app.kubernetes.io/name: redis-sentinel}
spec:
  ports: [{name: sentinel, port: 26379, protocol: TCP, targetPort: 26379}]
  selector: {app.kubernetes.io/component: sentinel, app.kubernetes.io/instance: cache, app.kubernetes.io/managed-by: redisinfra, app.kubernetes.io/name: redis-sentinel}
  type: ClusterIP
---
# Service cache-service
apiVersion: v1
kind: Service
metadata:
  name: cache
  namespace: default
  annotations: {pulumi.com/patchFieldManager: pulumi-redisinfra, pulumi.com/patchForce: "true"}
  labels: {app.kubernetes.io/component: proxy, app.kubernetes.io/instance: cache, app.kubernetes.io/managed-by: redisinfra, app.kubernetes.io/name: haproxy}
spec:
  ports: [{name: redis, port: 6379, protocol: TCP, targetPort: 6379}]
  selector: {app.kubernetes.io/component: proxy, app.kubernetes.io/instance: cache, app.kubernetes.io/managed-by: redisinfra, app.kubernetes.io/name: haproxy}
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
# StatefulSet cache-member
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
    redisinfra.io/size: "3"
    redisinfra.io/template: (digest)
  labels: {app.kubernetes.io/component: node, app.kubernetes.io/instance: cache, app.kubernetes.io/managed-by: redisinfra, app.kubernetes.io/name: redis}
spec:
  podManagementPolicy: Parallel
  replicas: 3
  revisionHistoryLimit: 3
  selector: {matchLabels: {app.kubernetes.io/component: node, app.kubernetes.io/instance: cache, app.kubernetes.io/name: redis}}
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
      labels: {app.kubernetes.io/component: node, app.kubernetes.io/instance: cache, app.kubernetes.io/managed-by: redisinfra, app.kubernetes.io/name: redis}
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector: {matchLabels: {app.kubernetes.io/component: node, app.kubernetes.io/instance: cache, app.kubernetes.io/name: redis}}
              topologyKey: kubernetes.io/hostname
            weight: 100
          - podAffinityTerm:
              labelSelector: {matchLabels: {app.kubernetes.io/component: node, app.kubernetes.io/instance: cache, app.kubernetes.io/name: redis}}
              topologyKey: topology.kubernetes.io/zone
            weight: 80
      automountServiceAccountToken: false
      containers:
      - name: redis
        command: [redis-server, /etc/redisinfra/redis.conf]
        env: [{name: POD_NAME, valueFrom: {fieldRef: {apiVersion: v1, fieldPath: metadata.name}}}]
        image: docker.io/library/redis:8.8.6
        imagePullPolicy: IfNotPresent
        lifecycle: {preStop: {httpGet: {path: /stop, port: 6378, scheme: HTTP}}}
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
        - {name: run, mountPath: /etc/hosts, readOnly: true, subPath: hosts}
      enableServiceLinks: false
      initContainers:
      - name: agent
        args: [member]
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
        - {name: MASTER_NAME, value: cache}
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
        - {name: assignment, mountPath: /etc/redisinfra-folders, readOnly: true}
      securityContext: {fsGroup: 999, fsGroupChangePolicy: OnRootMismatch, runAsGroup: 999, runAsNonRoot: true, runAsUser: 999, seccompProfile: {type: RuntimeDefault}}
      serviceAccountName: cache
      shareProcessNamespace: true
      terminationGracePeriodSeconds: 60
      topologySpreadConstraints:
      - labelSelector: {matchLabels: {app.kubernetes.io/component: node, app.kubernetes.io/instance: cache, app.kubernetes.io/name: redis}}
        maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: ScheduleAnyway
      volumes:
      - {name: config, secret: {defaultMode: 292, secretName: cache-config-(digest)}}
      - {name: run, emptyDir: {medium: Memory, sizeLimit: 8Mi}}
      - {name: tmp, emptyDir: {medium: Memory, sizeLimit: 16Mi}}
      - {name: agent, secret: {defaultMode: 292, secretName: cache-agent}}
      - {name: set, secret: {secretName: cache-set}}
      - {name: assignment, secret: {secretName: cache-folders}}
      - name: access
        secret:
          defaultMode: 288
          items:
          - {key: users, path: users}
          - {key: password-sources, path: password-sources}
          - {key: settings, path: settings}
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
# StatefulSet cache-sentinel
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: cache-sentinel
  namespace: default
  annotations:
    pulumi.com/patchFieldManager: pulumi-redisinfra
    pulumi.com/patchForce: "true"
    pulumi.com/waitFor: jsonpath={.metadata.uid}
    redisinfra.io/template: (digest)
  labels: {app.kubernetes.io/component: sentinel, app.kubernetes.io/instance: cache, app.kubernetes.io/managed-by: redisinfra, app.kubernetes.io/name: redis-sentinel}
spec:
  podManagementPolicy: Parallel
  replicas: 3
  revisionHistoryLimit: 3
  selector: {matchLabels: {app.kubernetes.io/component: sentinel, app.kubernetes.io/instance: cache, app.kubernetes.io/name: redis-sentinel}}
  serviceName: cache-sentinels
  template:
    metadata:
      annotations: {redisinfra.io/config-digest: (digest)}
      labels: {app.kubernetes.io/component: sentinel, app.kubernetes.io/instance: cache, app.kubernetes.io/managed-by: redisinfra, app.kubernetes.io/name: redis-sentinel}
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector: {matchLabels: {app.kubernetes.io/component: sentinel, app.kubernetes.io/instance: cache, app.kubernetes.io/name: redis-sentinel}}
              topologyKey: kubernetes.io/hostname
            weight: 100
          - podAffinityTerm:
              labelSelector: {matchLabels: {app.kubernetes.io/component: sentinel, app.kubernetes.io/instance: cache, app.kubernetes.io/name: redis-sentinel}}
              topologyKey: topology.kubernetes.io/zone
            weight: 80
      automountServiceAccountToken: false
      containers:
      - name: sentinel
        command: [sh, /etc/redisinfra/start.sh, redis-server]
        env: [{name: SENTINEL_ID, value: 299c6285f5fbe65c60f8f5cdc8ec04c7}]
        image: docker.io/library/redis:8.8.6
        imagePullPolicy: IfNotPresent
        ports: [{name: sentinel, containerPort: 26379, protocol: TCP}]
        readinessProbe: {failureThreshold: 2, httpGet: {path: '/ready?wait', port: 6378, scheme: HTTP}, periodSeconds: 2, successThreshold: 1, timeoutSeconds: 5}
        resources: {limits: {memory: 64Mi}, requests: {cpu: 50m, memory: 64Mi}}
        securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}, readOnlyRootFilesystem: true, runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}
        terminationMessagePolicy: FallbackToLogsOnError
        volumeMounts:
        - {name: config, mountPath: /etc/redisinfra, readOnly: true}
        - {name: run, mountPath: /run/redisinfra}
        - {name: tmp, mountPath: /tmp}
        - {name: access, mountPath: /etc/redisinfra-access, readOnly: true}
        - {name: run, mountPath: /etc/hosts, readOnly: true, subPath: hosts}
      enableServiceLinks: false
      initContainers:
      - name: agent
        args: [sentinel]
        command: [dotnet, /opt/redisinfra/redisinfra-agent.dll]
        env:
        - {name: POD_NAME, valueFrom: {fieldRef: {apiVersion: v1, fieldPath: metadata.name}}}
        - {name: DOTNET_EnableDiagnostics, value: "0"}
        - {name: DOTNET_GCgen0size, value: "40000"}
        - {name: DOTNET_JitHostMaxSlabCache, value: "0"}
        - {name: DOTNET_PROCESSOR_COUNT, value: "1"}
        - {name: MALLOC_ARENA_MAX, value: "1"}
        - {name: MALLOC_TRIM_THRESHOLD_, value: "32768"}
        - {name: POD_HOST, value: $(POD_NAME).cache-sentinels.default.svc.cluster.local}
        - {name: POD_IP, valueFrom: {fieldRef: {apiVersion: v1, fieldPath: status.podIP}}}
        - {name: MASTER_NAME, value: cache}
        - {name: SENTINEL_ID, value: 299c6285f5fbe65c60f8f5cdc8ec04c7}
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
        - {name: set, mountPath: /etc/redisinfra-set, readOnly: true}
      securityContext: {fsGroup: 999, fsGroupChangePolicy: OnRootMismatch, runAsGroup: 999, runAsNonRoot: true, runAsUser: 999, seccompProfile: {type: RuntimeDefault}}
      serviceAccountName: cache
      shareProcessNamespace: true
      terminationGracePeriodSeconds: 20
      topologySpreadConstraints:
      - labelSelector: {matchLabels: {app.kubernetes.io/component: sentinel, app.kubernetes.io/instance: cache, app.kubernetes.io/name: redis-sentinel}}
        maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: DoNotSchedule
      volumes:
      - {name: config, secret: {defaultMode: 292, secretName: cache-sentinel-config-(digest)}}
      - {name: run, emptyDir: {medium: Memory, sizeLimit: 8Mi}}
      - {name: tmp, emptyDir: {medium: Memory, sizeLimit: 16Mi}}
      - {name: agent, secret: {defaultMode: 292, secretName: cache-agent}}
      - {name: set, secret: {secretName: cache-set}}
      - name: access
        secret:
          defaultMode: 288
          items:
          - {key: sentinel-users, path: users}
          - {key: password-sources, path: password-sources}
          - {key: admin, path: admin}
          - {key: sentinel, path: sentinel}
          - {key: ports, path: ports}
          - {key: internal, path: internal}
          - {key: revision, path: revision}
          - {key: tls.crt, path: tls.crt}
          - {key: tls.key, path: tls.key}
          - {key: ca.crt, path: ca.crt}
          secretName: cache-access
  updateStrategy: {type: OnDelete}
---
# Topology cache-topology
kind: sentinel
domain: default.svc.cluster.local
kubernetes:
  namespace: default
  claimPolicy: retain
  claimSelector: app.kubernetes.io/name=redis,app.kubernetes.io/instance=cache,app.kubernetes.io/managed-by=redisinfra
  deployment: cache
password: d8726cad01be07e95824cce2dca2d526d769c045bda8e7ee638aaaf73a0405a4
spec:
  downAfterMs: 5000
  failoverTimeoutMs: 60000
  masterName: cache
  members:
  - {name: cache-0, endpoint: 'cache-0.cache-nodes:6379'}
  - {name: cache-1, endpoint: 'cache-1.cache-nodes:6379'}
  - {name: cache-2, endpoint: 'cache-2.cache-nodes:6379'}
  minReplicas: 0
  minReplicasMaxLagSeconds: 10
  parallelSyncs: 1
  quorum: 2
  sentinels:
  - {name: cache-sentinel-0, endpoint: 'cache-sentinel-0.cache-sentinels:26379'}
  - {name: cache-sentinel-1, endpoint: 'cache-sentinel-1.cache-sentinels:26379'}
  - {name: cache-sentinel-2, endpoint: 'cache-sentinel-2.cache-sentinels:26379'}
username: redisinfra-provider
workloads: {cache: (digest), cache-sentinel: (digest)}
---
# Volumes cache-member-volumes
kubernetes: {namespace: default, deployment: cache}
spec:
  claims: [{name: data, size: 8Gi}]
  pods: [cache-0, cache-1, cache-2]
  redis: cache
  selector: app.kubernetes.io/component=node,app.kubernetes.io/instance=cache,app.kubernetes.io/managed-by=redisinfra,app.kubernetes.io/name=redis
  workload: cache
