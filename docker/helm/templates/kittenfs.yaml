{{- $name := .Release.Name }}
{{- $machines := int .Values.machines }}
{{- if not (has $machines (list 1 3)) }}{{ fail "machines must be 1 or 3" }}{{ end }}
{{- with lookup "apps/v1" "StatefulSet" .Release.Namespace $name }}
{{- if not (has (int .spec.replicas) (list 0 $machines)) }}{{ fail "machines cannot change: restore a backup into a new release" }}{{ end }}
{{- end }}
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}
spec:
  selector: {app: "{{ $name }}"}
  ports:
    - {name: https, port: 3000}
---
# Gives each pod a name. They must find each other before any of them is ready.
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-pods
spec:
  selector: {app: "{{ $name }}"}
  clusterIP: None
  publishNotReadyAddresses: true
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ $name }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app: "{{ $name }}"}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}
spec:
  serviceName: {{ $name }}-pods
  replicas: {{ $machines }}
  # The pods found the cluster together.
  podManagementPolicy: Parallel
  minReadySeconds: 10
  selector:
    matchLabels: {app: "{{ $name }}"}
  template:
    metadata:
      labels: {app: "{{ $name }}"}
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      {{- range $field := list "imagePullSecrets" "nodeSelector" "tolerations" }}
      {{- with index $.Values $field }}
      {{ $field }}: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- end }}
      topologySpreadConstraints:
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {app: "{{ $name }}"}
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: kittenfs
          image: {{ .Values.image }}
          imagePullPolicy: IfNotPresent
          # KITTEN_BACKUP_TO, its password and its keys, if the store makes backups.
          envFrom:
            - secretRef: {name: "{{ $name }}-backup", optional: true}
          env:
            - name: NAMESPACE
              valueFrom: {fieldRef: {fieldPath: metadata.namespace}}
            {{- if eq $machines 3 }}
            # With the whole domain, a pod finds its own name without DNS.
            - name: PODS
              value: {{ $name }}-pods.$(NAMESPACE).svc.{{ .Values.clusterDomain }}
            - name: KITTEN_JOIN
              value: {{ $name }}-0.$(PODS),{{ $name }}-1.$(PODS),{{ $name }}-2.$(PODS)
            {{- end }}
            - name: KITTEN_ALLOWED_HOST
              value: {{ $name }},{{ $name }}.$(NAMESPACE),{{ $name }}.$(NAMESPACE).svc,{{ $name }}.$(NAMESPACE).svc.{{ .Values.clusterDomain }}{{ range .Values.hosts }},{{ . }}{{ end }}
            - name: KITTEN_ZONE
              valueFrom: {fieldRef: {fieldPath: spec.nodeName}}
            - name: KITTEN_CLUSTER_SECRET_FILE
              value: /secret/cluster-secret
            # TLS, also for a single machine with a root user.
            - name: KITTEN_INSECURE
              value: "false"
            {{- with .Values.env }}{{ toYaml . | nindent 12 }}{{ end }}
          ports:
            - {name: https, containerPort: 3000}
            - {name: worker, containerPort: 3001}
            - {name: raft, containerPort: 3002}
          # The certificate names localhost, but not the address of the pod.
          livenessProbe:
            httpGet: {scheme: HTTPS, port: 3000, path: /health, httpHeaders: [{name: Host, value: localhost}]}
            timeoutSeconds: 5
            failureThreshold: 12
          # With three machines that of the worker, which also waits for its copies, so that an update stops one pod at a time.
          readinessProbe:
            httpGet: {scheme: HTTPS, port: {{ eq $machines 3 | ternary 3001 3000 }}, path: /ready/here, httpHeaders: [{name: Host, value: localhost}]}
            periodSeconds: 5
            timeoutSeconds: 5
          resources:
            requests: {cpu: 250m, memory: "{{ .Values.memory }}"}
            limits: {memory: "{{ .Values.memory }}"}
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
        # Lasts as long as the pod, which therefore refuses to start if its node reboots without the disk.
        - name: store-id
          emptyDir: {}
        # For kittenfs restore.
        - name: tmp
          emptyDir: {}
        - name: secret
          secret: {secretName: "{{ $name }}", defaultMode: 0440}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: "{{ .Values.storage }}"}
        {{- with .Values.storageClass }}
        storageClassName: {{ . }}
        {{- end }}
