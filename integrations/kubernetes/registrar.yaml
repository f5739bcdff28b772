# Three reference masters on the replicated log. docs/kubernetes.md names the secrets that they need.
apiVersion: v1
kind: Service
metadata:
  name: registrar-pods
spec:
  clusterIP: None
  # No master is ready before it has found the others by these names.
  publishNotReadyAddresses: true
  selector: {app: registrar}
  ports:
    - {name: https, port: 5050}
    - {name: log, port: 5051}
---
# For clients. A standby answers reads, and redirects changes to the leader's name in the service above.
apiVersion: v1
kind: Service
metadata:
  name: registrar
spec:
  selector: {app: registrar}
  ports:
    - {name: https, port: 5050}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: registrar
spec:
  maxUnavailable: 1
  # Otherwise no pod could be evicted while none is ready, and no node drained.
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: {app: registrar}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: registrar
spec:
  serviceName: registrar-pods
  replicas: 3
  # The number in a pod's name is its member's id, and those begin at 1.
  ordinals: {start: 1}
  # One master alone never becomes ready, so none may wait for another to be.
  podManagementPolicy: Parallel
  selector:
    matchLabels: {app: registrar}
  template:
    metadata:
      labels: {app: registrar}
    spec:
      automountServiceAccountToken: false
      # The master reads variables that begin with REGISTRAR_ as flags.
      enableServiceLinks: false
      # Longer than the last commit may take (registry_store_timeout).
      terminationGracePeriodSeconds: 40
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        seccompProfile: {type: RuntimeDefault}
      # A node each. For a trial on fewer than three nodes, remove this.
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: {app: registrar}
      containers:
        - name: master
          image: registrar
          command: [reference-master]
          args:
            # Not the volume's root, which may hold lost+found.
            - --work_dir=/data/master
            - --after_lost_lead=standby
            - --ip=0.0.0.0
            - --hostname=$(POD).registrar-pods.$(NAMESPACE).svc
            - --tls_cert=/etc/registrar/http/tls.crt
            - --tls_key=/etc/registrar/http/tls.key
            - --credentials=/etc/registrar/logins/credentials
            - --authenticate_agents=true
            - --authenticate_http_readonly=true
            - --authenticate_http_readwrite=true
            - --log_replica_id=$(MEMBER)
            # The pod's own name may not resolve yet, or still to its last address.
            - --log_listen=0.0.0.0:5051
            - --log_members=1@registrar-1.registrar-pods:5051,2@registrar-2.registrar-pods:5051,3@registrar-3.registrar-pods:5051
            - --log_tls_cert=/etc/registrar/log/tls.crt
            - --log_tls_key=/etc/registrar/log/tls.key
            - --log_tls_ca=/etc/registrar/log/ca.crt
          env:
            - name: POD
              valueFrom: {fieldRef: {fieldPath: metadata.name}}
            - name: NAMESPACE
              valueFrom: {fieldRef: {fieldPath: metadata.namespace}}
            - name: MEMBER
              valueFrom: {fieldRef: {fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']"}}
            # Below 2 GiB or two processors, Java would choose the serial collector, whose pauses can cost the lead.
            - {name: REGISTRAR_JAVA_OPTS, value: "-XX:MaxRAMPercentage=60 -XX:+AlwaysActAsServerClassMachine"}
          ports:
            - {name: https, containerPort: 5050}
            - {name: log, containerPort: 5051}
          startupProbe:
            httpGet: {path: /health/live, port: https, scheme: HTTPS}
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 150
          # A restart does not help a master that lacks a majority, so this asks only whether it answers.
          livenessProbe:
            httpGet: {path: /health/live, port: https, scheme: HTTPS}
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          # Leads, or votes and has the records: what an update and the budget must wait for before the next pod goes.
          # With /health/ready, which only the leader passes, both would wait for ever.
          readinessProbe:
            httpGet: {path: /health/in-order, port: https, scheme: HTTPS}
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 3
          # No CPU limit: a throttled leader loses its lease.
          resources:
            requests: {cpu: 500m, memory: 1Gi}
            limits: {memory: 1Gi}
          securityContext:
            readOnlyRootFilesystem: true
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: tmp, mountPath: /tmp}
            - {name: http, mountPath: /etc/registrar/http, readOnly: true}
            - {name: log, mountPath: /etc/registrar/log, readOnly: true}
            - {name: logins, mountPath: /etc/registrar/logins, readOnly: true}
      volumes:
        - {name: tmp, emptyDir: {}}
        - {name: http, secret: {secretName: registrar-http, defaultMode: 0440}}
        - {name: log, secret: {secretName: registrar-log, defaultMode: 0440}}
        - {name: logins, secret: {secretName: registrar-logins, defaultMode: 0440}}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 10Gi}
