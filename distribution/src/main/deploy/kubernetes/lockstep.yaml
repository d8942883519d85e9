# Three nodes with TLS and an archive. docs/operations/CONTAINERS.md shows how to create the two secrets that they need,
# "lockstep" and "lockstep-archive", and how to found the cluster.
#
# Applications in the same namespace connect to
#   jdbc:lockstep://lockstep-0.lockstep-nodes:7400,lockstep-1.lockstep-nodes:7400,lockstep-2.lockstep-nodes:7400/shop?sslrootcert=ca.crt
apiVersion: v1
kind: Service
metadata:
  name: lockstep-nodes
  labels: {app: lockstep}
spec:
  # Give each pod a DNS name even before it is ready, because nodes must reach each other to become ready.
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: lockstep}
  ports:
    - {name: clients, port: 7400}
    - {name: nodes, port: 7410}
    - {name: web, port: 7490}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: lockstep
spec:
  # Two of the three nodes must stay up to keep a majority.
  maxUnavailable: 1
  selector:
    matchLabels: {app: lockstep}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: lockstep
  labels: {app: lockstep}
spec:
  serviceName: lockstep-nodes
  replicas: 3
  # Start all pods together, because the first node cannot become ready without the others.
  podManagementPolicy: Parallel
  # With that policy, Kubernetes' own rolling update would stop a pod while another is down, and ignore the disruption
  # budget. So a change restarts nothing. CONTAINERS.md shows how to restart the pods one by one.
  updateStrategy: {type: OnDelete}
  selector:
    matchLabels: {app: lockstep}
  template:
    metadata:
      labels: {app: lockstep}
    spec:
      # Kubernetes would set variables that begin with LOCKSTEP_.
      enableServiceLinks: false
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 60
      securityContext:
        runAsNonRoot: true
        runAsUser: 7400
        fsGroup: 7400
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: {app: lockstep}
      containers:
        - name: lockstep
          image: lockstep:0.5.0
          securityContext:
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
            readOnlyRootFilesystem: true
          # LOCKSTEP_ARCHIVE, and the credentials for its bucket.
          envFrom:
            - secretRef: {name: lockstep-archive}
          env:
            - name: LOCKSTEP_CLUSTER
              value: shop
            - {name: LOCKSTEP_DATABASE, value: shop}
            - name: LOCKSTEP_NODE
              valueFrom:
                fieldRef: {fieldPath: metadata.name}
            - name: LOCKSTEP_ADDRESS
              value: "$(LOCKSTEP_NODE).lockstep-nodes:7410:7400"
            # A pod with an empty volume waits for these nodes, and joins them. It never founds a cluster.
            - name: LOCKSTEP_JOIN
              value: "lockstep-0.lockstep-nodes:7400,\
                lockstep-1.lockstep-nodes:7400,\
                lockstep-2.lockstep-nodes:7400"
            # The image would found a single node.
            - {name: LOCKSTEP_MEMBERS, value: ""}
            - {name: LOCKSTEP_ADMIN_PASSWORD_FILE, value: /secrets/admin-password}
            - {name: LOCKSTEP_TLS_CA, value: /secrets/ca.crt}
            - {name: LOCKSTEP_TLS_CERT, value: "/secrets/$(LOCKSTEP_NODE).crt"}
            - {name: LOCKSTEP_TLS_KEY, value: "/secrets/$(LOCKSTEP_NODE).key"}
            # A restarted pod has a new IP address, which its name may not have yet.
            - {name: LOCKSTEP_NODE_BIND, value: 0.0.0.0}
            - {name: LOCKSTEP_WEB_PORT, value: "7490"}
            - {name: LOCKSTEP_WEB_BIND, value: 0.0.0.0}
            - {name: LOCKSTEP_HTTP_PORT, value: "7480"}
            - {name: LOCKSTEP_HTTP_BIND, value: 0.0.0.0}
          ports:
            - {name: clients, containerPort: 7400}
            - {name: nodes, containerPort: 7410}
            - {name: health, containerPort: 7480}
            - {name: web, containerPort: 7490}
          # Allow a slow startup, because the node may have to read a long Raft log.
          startupProbe:
            httpGet: {path: /health/live, port: health}
            periodSeconds: 2
            failureThreshold: 150
          # The disruption budget lets the next pod go only when all copies of databases on this one have caught up.
          readinessProbe:
            httpGet: {path: /health/caught-up, port: health}
            periodSeconds: 5
          livenessProbe:
            httpGet: {path: /health/live, port: health}
            periodSeconds: 10
            failureThreshold: 6
          # The heap gets 40 % of the memory. Values of many MB need as much again off-heap, and SQLite uses the rest.
          resources:
            requests: {cpu: 500m, memory: 2Gi}
            limits: {memory: 2Gi}
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: secrets, mountPath: /secrets, readOnly: true}
            # For commands in the pod, such as a backup that goes to a bucket.
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: tmp
          emptyDir: {}
        - name: secrets
          secret: {secretName: lockstep, defaultMode: 0440}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 10Gi}
