# Written by docker/helm/render.sh. docs/docker.md has the steps.
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: kittenfs
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app: "kittenfs"}
---
apiVersion: v1
kind: Service
metadata:
  name: kittenfs
spec:
  selector: {app: "kittenfs"}
  ports:
    - {name: https, port: 3000}
---
apiVersion: v1
kind: Service
metadata:
  name: kittenfs-pods
spec:
  selector: {app: "kittenfs"}
  clusterIP: None
  publishNotReadyAddresses: true
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: kittenfs
spec:
  serviceName: kittenfs-pods
  replicas: 3
  podManagementPolicy: Parallel
  minReadySeconds: 10
  selector:
    matchLabels: {app: "kittenfs"}
  template:
    metadata:
      labels: {app: "kittenfs"}
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      topologySpreadConstraints:
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {app: "kittenfs"}
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: kittenfs
          image: kittenfs:latest
          imagePullPolicy: IfNotPresent
          envFrom:
            - secretRef: {name: "kittenfs-backup", optional: true}
          env:
            - name: NAMESPACE
              valueFrom: {fieldRef: {fieldPath: metadata.namespace}}
            - name: PODS
              value: kittenfs-pods.$(NAMESPACE).svc.cluster.local
            - name: KITTEN_JOIN
              value: kittenfs-0.$(PODS),kittenfs-1.$(PODS),kittenfs-2.$(PODS)
            - name: KITTEN_ALLOWED_HOST
              value: kittenfs,kittenfs.$(NAMESPACE),kittenfs.$(NAMESPACE).svc,kittenfs.$(NAMESPACE).svc.cluster.local
            - name: KITTEN_ZONE
              valueFrom: {fieldRef: {fieldPath: spec.nodeName}}
            - name: KITTEN_CLUSTER_SECRET_FILE
              value: /secret/cluster-secret
            - name: KITTEN_INSECURE
              value: "false"
          ports:
            - {name: https, containerPort: 3000}
            - {name: worker, containerPort: 3001}
            - {name: raft, containerPort: 3002}
          livenessProbe:
            httpGet: {scheme: HTTPS, port: 3000, path: /health, httpHeaders: [{name: Host, value: localhost}]}
            timeoutSeconds: 5
            failureThreshold: 12
          readinessProbe:
            httpGet: {scheme: HTTPS, port: 3001, path: /ready/here, httpHeaders: [{name: Host, value: localhost}]}
            periodSeconds: 5
            timeoutSeconds: 5
          resources:
            requests: {cpu: 250m, memory: "1Gi"}
            limits: {memory: "1Gi"}
          securityContext:
            readOnlyRootFilesystem: true
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: store-id, mountPath: /var/lib/kittenfs-id}
            - {name: tmp, mountPath: /tmp}
            - {name: secret, mountPath: /secret, readOnly: true}
      volumes:
        - name: store-id
          emptyDir: {}
        - name: tmp
          emptyDir: {}
        - name: secret
          secret: {secretName: "kittenfs", defaultMode: 0440}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: "10Gi"}
