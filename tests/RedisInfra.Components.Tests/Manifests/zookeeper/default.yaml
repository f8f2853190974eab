# ClusterIdentityCheck zk-first-check
{kubernetes: {namespace: default, deployment: zk}, spec: {mark: zk-mark, markUid: "", subject: ZookeeperEnsemble "zk"}}
---
# ConfigMap zk-mark
apiVersion: v1
kind: ConfigMap
metadata:
  name: zk-mark
  namespace: default
  annotations:
    pulumi.com/patchFieldManager: pulumi-redisinfra
    pulumi.com/patchForce: "true"
    redisinfra.io/immutable: |-
      ClusterDomain: cluster.local
      LogStorage: claims
      Name: zk
      Namespace: default
      Storage: claims
  labels: {app.kubernetes.io/component: mark, app.kubernetes.io/instance: zk, app.kubernetes.io/managed-by: redisinfra, app.kubernetes.io/name: redis}
---
# DataCheck zk-data-check
kubernetes: {namespace: default, deployment: zk}
spec:
  kind: StatefulSet
  allowDataLoss: ""
  databases: 16
  deployment: NAME
  foldersSecret: zk-folders
  hasReplicas: true
  image: docker.io/library/zookeeper:3.9.7
  isPool: false
  masters: 1
  maxMemory: 0
  members: [zk-0, zk-1, zk-2]
  memoryLimit: 1073741824
  modules: []
  persists: true
  pods: app.kubernetes.io/component=server,app.kubernetes.io/instance=zk,app.kubernetes.io/managed-by=redisinfra,app.kubernetes.io/name=zookeeper
  policy: noeviction
  subject: ZookeeperEnsemble "zk"
  volumes: [{name: data, isEphemeral: false, isOnNfs: false}, {name: log, isEphemeral: false, isOnNfs: false}]
workloads: {zk: (digest)}
---
# Drain zk-drain
kind: zookeeper
domain: default.svc.cluster.local
kubernetes:
  namespace: default
  claimPolicy: retain
  claimSelector: app.kubernetes.io/name=zookeeper,app.kubernetes.io/instance=zk,app.kubernetes.io/managed-by=redisinfra
  deployment: zk
password: (the password)
spec: {name: zk, servers: [{host: zk-0.zk-servers, id: 1, votes: true}, {host: zk-1.zk-servers, id: 2, votes: true}, {host: zk-2.zk-servers, id: 3, votes: true}]}
---
# GeneratedPassword zk-auth-password
{initial: (the password), kubernetes: {namespace: default, deployment: zk}, spec: {key: auth}}
---
# HealthCheck zk-last-check
kubernetes: {namespace: default, deployment: zk}
spec:
  objects:
  - {kind: ConfigMap, name: zk-mark}
  - {kind: NetworkPolicy, name: zk}
  - {kind: PodDisruptionBudget, name: zk, selector: {app.kubernetes.io/component: server, app.kubernetes.io/instance: zk, app.kubernetes.io/name: zookeeper}}
  - {kind: Secret, name: zk-auth}
  - {kind: Secret, name: zk-ensemble}
  - {kind: Secret, name: zk-founded}
  - kind: Service
    name: zk
    selector: {app.kubernetes.io/component: server, app.kubernetes.io/instance: zk, app.kubernetes.io/managed-by: redisinfra, app.kubernetes.io/name: zookeeper}
  - {kind: Service, name: zk-servers, selector: {app.kubernetes.io/component: server, app.kubernetes.io/instance: zk, app.kubernetes.io/managed-by: redisinfra}}
  - {kind: ServiceAccount, name: zk}
  - {kind: StatefulSet, name: zk, replicas: 3, selector: {app.kubernetes.io/component: server, app.kubernetes.io/instance: zk, app.kubernetes.io/name: zookeeper}}
  redundancy: {deployment: zk, faultTolerance: zone, groups: [{kind: ensemble, copies: 3, shards: 1, workload: zk}]}
---
# NetworkPolicy zk-policy
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: zk
  namespace: default
  annotations: {pulumi.com/patchFieldManager: pulumi-redisinfra, pulumi.com/patchForce: "true"}
  labels: {app.kubernetes.io/component: policy, app.kubernetes.io/instance: zk, app.kubernetes.io/managed-by: redisinfra, app.kubernetes.io/name: zookeeper}
spec:
  egress:
  - {to: [{podSelector: {matchLabels: {app.kubernetes.io/managed-by: redisinfra}}}]}
  - {ports: [{port: 53, protocol: UDP}, {port: 53, protocol: TCP}, {port: 5353, protocol: UDP}, {port: 5353, protocol: TCP}]}
  ingress:
  - from: [{podSelector: {matchLabels: {app.kubernetes.io/component: server, app.kubernetes.io/instance: zk, app.kubernetes.io/name: zookeeper}}}]
    ports: [{port: 2181, protocol: TCP}, {port: 2888, protocol: TCP}, {port: 3888, protocol: TCP}, {port: 6376, protocol: TCP}]
  - {from: [{podSelector: {}}], ports: [{port: 2181, protocol: TCP}]}
  podSelector: {matchLabels: {app.kubernetes.io/component: server, app.kubernetes.io/instance: zk, app.kubernetes.io/name: zookeeper}}
  policyTypes: [Ingress, Egress]
---
# PodDisruptionBudget zk-budget
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: zk
  namespace: default
  annotations: {pulumi.com/patchFieldManager: pulumi-redisinfra, pulumi.com/patchForce: "true"}
  labels: {app.kubernetes.io/component: budget, app.kubernetes.io/instance: zk, app.kubernetes.io/managed-by: redisinfra, app.kubernetes.io/name: zookeeper}
spec: {maxUnavailable: 1, selector: {matchLabels: {app.kubernetes.io/component: server, app.kubernetes.io/instance: zk, app.kubernetes.io/name: zookeeper}}}
---
# PodFiles zk-agent
kubernetes: {namespace: default, deployment: zk}
spec:
  name: zk-agent
  isAgent: true
  labels: {app.kubernetes.io/component: agent, app.kubernetes.io/instance: zk, app.kubernetes.io/managed-by: redisinfra, app.kubernetes.io/name: redis}
---
# PodFiles zk-auth
files: {password: (the password)}
kubernetes: {namespace: default, deployment: zk}
spec:
  name: zk-auth
  isAgent: false
  labels: {app.kubernetes.io/component: auth, app.kubernetes.io/instance: zk, app.kubernetes.io/managed-by: redisinfra, app.kubernetes.io/name: zookeeper}
---
# PodFiles zk-config
files:
  log4j.properties: |
    log4j.rootLogger=INFO, CONSOLE
    log4j.appender.CONSOLE=org.apache.log4j.ConsoleAppender
    log4j.appender.CONSOLE.layout=org.apache.log4j.PatternLayout
    log4j.appender.CONSOLE.layout.ConversionPattern=%d{ISO8601} %-5p [%t] %c{1}: %m%n
  logback.xml: |
    <configuration>
      <appender name="CONSOLE" class="ch.qos.logback.core.ConsoleAppender">
        <encoder><pattern>%d{ISO8601} %-5p [%t] %logger{0}: %m%n</pattern></encoder>
      </appender>
      <root level="INFO"><appender-ref ref="CONSOLE" /></root>
    </configuration>
  start.sh: Zookeeper/scripts/start.sh
  zoo.cfg: |
    # Separate volumes for snapshots and the transaction log, because every write waits for the log.
    dataDir=/data
    dataLogDir=/log
    tickTime=2000
    initLimit=10
    syncLimit=5
    # Without this, old snapshots and logs would fill the disk.
    autopurge.snapRetainCount=3
    autopurge.purgeInterval=1
    # The voting servers are changed in the running ensemble, which starts with one.
    reconfigEnabled=true
    standaloneEnabled=false
    # The name of a pod resolves only some time after its start. The server must listen before that.
    quorumListenOnAllIPs=true
    # A server without data must not vote until it has copied the data.
    db.autocreate=false
    4lw.commands.whitelist=srvr,mntr,ruok,conf
    admin.enableServer=false
kubernetes: {namespace: default, deployment: zk}
spec:
  name: zk-config
  isAgent: false
  labels: {app.kubernetes.io/component: config, app.kubernetes.io/instance: zk, app.kubernetes.io/managed-by: redisinfra, app.kubernetes.io/name: zookeeper}
version: (digest)
---
# PodFiles zk-ensemble
files: {servers: "3"}
kubernetes: {namespace: default, deployment: zk}
spec:
  name: zk-ensemble
  isAgent: false
  labels: {app.kubernetes.io/component: ensemble, app.kubernetes.io/instance: zk, app.kubernetes.io/managed-by: redisinfra, app.kubernetes.io/name: zookeeper}
---
# PodFiles zk-founded
files: {founded: "3"}
kubernetes: {namespace: default, deployment: zk}
spec:
  name: zk-founded
  isAgent: false
  labels: {app.kubernetes.io/component: ensemble, app.kubernetes.io/instance: zk, app.kubernetes.io/managed-by: redisinfra, app.kubernetes.io/name: zookeeper}
---
# Preflight zk-preflight
kubernetes: {namespace: default, deployment: zk}
spec:
  certificates: []
  claims: [{argument: Storage.StorageClass}, {argument: LogStorage.StorageClass}]
  clusterDomain: cluster.local
  images: [{name: 'mcr.microsoft.com/dotnet/runtime:11.0.1-resolute-chiseled', argument: Agent.Image}, {name: 'docker.io/library/zookeeper:3.9.7', argument: Image}]
  immutable: {ClusterDomain: cluster.local, LogStorage: claims, Name: zk, Namespace: default, Storage: claims}
  isNamespaceDeclared: false
  members: {count: 3, isEven: true, key: kubernetes.io/hostname, nodeSelector: {}, pods: members, tolerations: []}
  nodePorts: []
  places: []
  podLabels: {}
  pods: app.kubernetes.io/instance=zk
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
  selectors: [{app.kubernetes.io/component: server, app.kubernetes.io/instance: zk, app.kubernetes.io/name: zookeeper}]
  service: zk
  sizes: {zk: 3}
  subject: ZookeeperEnsemble "zk"
---
# RandomPassword zk-auth-random
{length: 32, special: false}
---
# Rollout zk-rollout
allowsLoss: false
checkedPods: []
generations: {zk: 0}
kubernetes: {namespace: default, deployment: zk}
spec:
  deployment: zk
  maxUnavailable: 1
  moves: servers
  pods: app.kubernetes.io/instance=zk,app.kubernetes.io/managed-by=redisinfra
  sizes: {zk: 3}
  workloads: [zk]
workloads: {zk: (digest)}
---
# Service zk-servers
apiVersion: v1
kind: Service
metadata:
  name: zk-servers
  namespace: default
  annotations: {pulumi.com/patchFieldManager: pulumi-redisinfra, pulumi.com/patchForce: "true"}
  labels: {app.kubernetes.io/component: servers, app.kubernetes.io/instance: zk, app.kubernetes.io/managed-by: redisinfra, app.kubernetes.io/name: zookeeper}
spec:
  clusterIP: None
  ports:
  - {name: client, port: 2181, protocol: TCP, targetPort: 2181}
  - {name: peer, port: 2888, protocol: TCP, targetPort: 2888}
  - {name: election, port: 3888, protocol: TCP, targetPort: 3888}
  publishNotReadyAddresses: true
  selector: {app.kubernetes.io/component: server, app.kubernetes.io/instance: zk, app.kubernetes.io/managed-by: redisinfra}
---
# Service zk-service
apiVersion: v1
kind: Service
metadata:
  name: zk
  namespace: default
  annotations: {pulumi.com/patchFieldManager: pulumi-redisinfra, pulumi.com/patchForce: "true"}
  labels: {app.kubernetes.io/component: service, app.kubernetes.io/instance: zk, app.kubernetes.io/managed-by: redisinfra, app.kubernetes.io/name: zookeeper}
spec:
  ports: [{name: client, port: 2181, protocol: TCP, targetPort: 2181}]
  selector: {app.kubernetes.io/component: server, app.kubernetes.io/instance: zk, app.kubernetes.io/managed-by: redisinfra, app.kubernetes.io/name: zookeeper}
  type: ClusterIP
---
# ServiceAccount zk-account
apiVersion: v1
kind: ServiceAccount
metadata:
  name: zk
  namespace: default
  annotations: {pulumi.com/patchFieldManager: pulumi-redisinfra, pulumi.com/patchForce: "true"}
  labels: {app.kubernetes.io/component: account, app.kubernetes.io/instance: zk, app.kubernetes.io/managed-by: redisinfra, app.kubernetes.io/name: zookeeper}
automountServiceAccountToken: false
---
# StatefulSet zk-server
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: zk
  namespace: default
  annotations:
    pulumi.com/deletionPropagationPolicy: orphan
    pulumi.com/patchFieldManager: pulumi-redisinfra
    pulumi.com/patchForce: "true"
    pulumi.com/waitFor: jsonpath={.metadata.uid}
    redisinfra.io/durability: volume
    redisinfra.io/size: "3"
    redisinfra.io/template: (digest)
  labels: {app.kubernetes.io/component: server, app.kubernetes.io/instance: zk, app.kubernetes.io/managed-by: redisinfra, app.kubernetes.io/name: zookeeper}
spec:
  podManagementPolicy: Parallel
  replicas: 3
  revisionHistoryLimit: 3
  selector: {matchLabels: {app.kubernetes.io/component: server, app.kubernetes.io/instance: zk, app.kubernetes.io/name: zookeeper}}
  serviceName: zk-servers
  template:
    metadata:
      annotations: {redisinfra.io/config-digest: (digest)}
      labels: {app.kubernetes.io/component: server, app.kubernetes.io/instance: zk, app.kubernetes.io/managed-by: redisinfra, app.kubernetes.io/name: zookeeper}
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector: {matchLabels: {app.kubernetes.io/component: server, app.kubernetes.io/instance: zk, app.kubernetes.io/name: zookeeper}}
              topologyKey: kubernetes.io/hostname
            weight: 100
          - podAffinityTerm:
              labelSelector: {matchLabels: {app.kubernetes.io/component: server, app.kubernetes.io/instance: zk, app.kubernetes.io/name: zookeeper}}
              topologyKey: topology.kubernetes.io/zone
            weight: 80
      automountServiceAccountToken: false
      containers:
      - name: zookeeper
        command: [sh, /etc/redisinfra/start.sh]
        env: [{name: POD_NAME, valueFrom: {fieldRef: {apiVersion: v1, fieldPath: metadata.name}}}, {name: HEAP_MB, value: "614"}]
        image: docker.io/library/zookeeper:3.9.7
        imagePullPolicy: IfNotPresent
        ports: [{name: client, containerPort: 2181, protocol: TCP}, {name: peer, containerPort: 2888, protocol: TCP}, {name: election, containerPort: 3888, protocol: TCP}]
        readinessProbe: {failureThreshold: 2, httpGet: {path: '/ready?wait', port: 6378, scheme: HTTP}, periodSeconds: 2, successThreshold: 1, timeoutSeconds: 5}
        resources: {limits: {memory: 1Gi}, requests: {cpu: 250m, memory: 1Gi}}
        securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}, readOnlyRootFilesystem: true, runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}
        terminationMessagePolicy: FallbackToLogsOnError
        volumeMounts:
        - {name: config, mountPath: /etc/redisinfra, readOnly: true}
        - {name: run, mountPath: /run/redisinfra}
        - {name: tmp, mountPath: /tmp}
        - {name: data, mountPath: /data}
        - {name: log, mountPath: /log}
        - {name: run, mountPath: /etc/hosts, readOnly: true, subPath: hosts}
      enableServiceLinks: false
      initContainers:
      - name: agent
        args: [zookeeper]
        command: [dotnet, /opt/redisinfra/redisinfra-agent.dll]
        env:
        - {name: POD_NAME, valueFrom: {fieldRef: {apiVersion: v1, fieldPath: metadata.name}}}
        - {name: DOTNET_EnableDiagnostics, value: "0"}
        - {name: DOTNET_GCgen0size, value: "40000"}
        - {name: DOTNET_JitHostMaxSlabCache, value: "0"}
        - {name: DOTNET_PROCESSOR_COUNT, value: "1"}
        - {name: MALLOC_ARENA_MAX, value: "1"}
        - {name: MALLOC_TRIM_THRESHOLD_, value: "32768"}
        - {name: POD_HOST, value: $(POD_NAME).zk-servers.default.svc.cluster.local}
        - {name: POD_IP, valueFrom: {fieldRef: {apiVersion: v1, fieldPath: status.podIP}}}
        - {name: OWNED_FOLDERS, value: '/data:/log'}
        - {name: MEMBER, value: $(POD_NAME)}
        - {name: POD_NAMESPACE, valueFrom: {fieldRef: {apiVersion: v1, fieldPath: metadata.namespace}}}
        - {name: POD_UID, valueFrom: {fieldRef: {apiVersion: v1, fieldPath: metadata.uid}}}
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
        - {name: data, mountPath: /data}
        - {name: log, mountPath: /log}
        - {name: agent, mountPath: /opt/redisinfra, readOnly: true}
        - {name: set, mountPath: /etc/redisinfra-set, readOnly: true}
        - {name: founded, mountPath: /etc/redisinfra-founded, readOnly: true}
        - {name: assignment, mountPath: /etc/redisinfra-folders, readOnly: true}
      securityContext: {fsGroup: 999, fsGroupChangePolicy: OnRootMismatch, runAsGroup: 999, runAsNonRoot: true, runAsUser: 999, seccompProfile: {type: RuntimeDefault}}
      serviceAccountName: zk
      shareProcessNamespace: true
      terminationGracePeriodSeconds: 30
      topologySpreadConstraints: []
      volumes:
      - {name: config, secret: {defaultMode: 292, secretName: zk-config-(digest)}}
      - {name: run, emptyDir: {medium: Memory, sizeLimit: 8Mi}}
      - {name: tmp, emptyDir: {medium: Memory, sizeLimit: 16Mi}}
      - {name: agent, secret: {defaultMode: 292, secretName: zk-agent}}
      - {name: set, secret: {secretName: zk-ensemble}}
      - {name: founded, secret: {optional: true, secretName: zk-founded}}
      - {name: assignment, secret: {secretName: zk-folders}}
      - {name: access, projected: {defaultMode: 288, sources: [{secret: {name: zk-auth, items: [{key: password, path: admin}]}}]}}
  updateStrategy: {type: OnDelete}
  volumeClaimTemplates:
  - metadata:
      name: data
      labels: {app.kubernetes.io/component: server, app.kubernetes.io/instance: zk, app.kubernetes.io/managed-by: redisinfra, app.kubernetes.io/name: zookeeper}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 8Gi}}}
  - metadata:
      name: log
      labels: {app.kubernetes.io/component: server, app.kubernetes.io/instance: zk, app.kubernetes.io/managed-by: redisinfra, app.kubernetes.io/name: zookeeper}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 8Gi}}}
---
# Topology zk-topology
kind: zookeeper
domain: default.svc.cluster.local
kubernetes:
  namespace: default
  claimPolicy: retain
  claimSelector: app.kubernetes.io/name=zookeeper,app.kubernetes.io/instance=zk,app.kubernetes.io/managed-by=redisinfra
  deployment: zk
password: (the password)
spec: {name: zk, servers: [{host: zk-0.zk-servers, id: 1, votes: true}, {host: zk-1.zk-servers, id: 2, votes: true}, {host: zk-2.zk-servers, id: 3, votes: true}]}
workloads: {zk: (digest)}
---
# Volumes zk-server-volumes
kubernetes: {namespace: default, deployment: zk}
spec:
  claims: [{name: data, size: 8Gi}, {name: log, size: 8Gi}]
  pods: [zk-0, zk-1, zk-2]
  selector: app.kubernetes.io/component=server,app.kubernetes.io/instance=zk,app.kubernetes.io/managed-by=redisinfra,app.kubernetes.io/name=zookeeper
  workload: zk
