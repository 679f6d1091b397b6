# Needs a PostgreSQL database, and a secret "thalweg" with database-user, database-password and administrator-key.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: thalweg
  labels: {app: thalweg}
spec:
  replicas: 3
  selector:
    matchLabels: {app: thalweg}
  template:
    metadata:
      labels: {app: thalweg}
    spec:
      # More than the drain time, so that accepted operations are completed.
      terminationGracePeriodSeconds: 120
      # Otherwise Kubernetes sets variables such as THALWEG_PORT, which the service would read as settings.
      enableServiceLinks: false
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector: {matchLabels: {app: thalweg}}
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: thalweg
          image: registry.example.org/thalweg:latest
          ports:
            - {name: http, containerPort: 7070}
            - {name: metrics, containerPort: 7071}
            - {name: cluster, containerPort: 7072}
          env:
            - name: POD_IP
              valueFrom: {fieldRef: {fieldPath: status.podIP}}
            - {name: THALWEG_CLUSTER, value: "$(POD_IP):7072"}
            # Replaces the folder that the image sets.
            - {name: THALWEG_DATA, value: ""}
            - {name: THALWEG_DATABASE, value: "jdbc:postgresql://database.example.org/thalweg"}
            - {name: THALWEG_DATABASE_USER_FILE, value: /secrets/database-user}
            - {name: THALWEG_DATABASE_PASSWORD_FILE, value: /secrets/database-password}
            - {name: THALWEG_ADMINISTRATOR_KEY_FILE, value: /secrets/administrator-key}
            - {name: THALWEG_PUBLIC_URL, value: "https://docs.example.org"}
            # The ingress controller. Without this, all users share one limit of failed logins.
            - {name: THALWEG_PROXIES, value: "1"}
            - {name: THALWEG_LOG_FORMAT, value: json}
            - {name: THALWEG_DRAIN_TIME, value: "20"}
          startupProbe:
            httpGet: {path: /ready, port: metrics}
            periodSeconds: 2
            failureThreshold: 60
          readinessProbe:
            httpGet: {path: /ready, port: metrics}
            periodSeconds: 2
            failureThreshold: 1
          livenessProbe:
            httpGet: {path: /live, port: metrics}
          resources:
            requests: {cpu: 500m, memory: 2Gi}
            limits: {memory: 2Gi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: secrets, mountPath: /secrets, readOnly: true}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: secrets
          secret: {secretName: thalweg}
        # The JVM and the SQLite driver write there.
        - name: tmp
          emptyDir: {}
---
apiVersion: v1
kind: Service
metadata:
  name: thalweg
spec:
  selector: {app: thalweg}
  # Clients that poll must always reach the same node.
  sessionAffinity: ClientIP
  ports:
    - {name: http, port: 80, targetPort: http}
---
# Only a majority of the nodes continues.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: thalweg
spec:
  maxUnavailable: 1
  selector: {matchLabels: {app: thalweg}}
---
# Only the nodes can connect to each other's port for the cluster.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: thalweg
spec:
  podSelector: {matchLabels: {app: thalweg}}
  policyTypes: [Ingress]
  ingress:
    - ports: [{port: 7070}, {port: 7071}]
    - from: [{podSelector: {matchLabels: {app: thalweg}}}]
      ports: [{port: 7072}]
