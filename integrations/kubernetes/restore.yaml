# Fills member 1's volume with the snapshot that it is sent on standard input. docs/kubernetes.md has the steps.
# It changes nothing if the snapshot is damaged or the volume holds a registry.
#
# The claim is the one that the StatefulSet would make for registrar-1, so keep it like the template there.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: data-registrar-1
  labels: {app: registrar}
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests: {storage: 10Gi}
---
apiVersion: batch/v1
kind: Job
metadata:
  name: registrar-restore
spec:
  # A second pod would wait for a snapshot that nobody sends.
  backoffLimit: 0
  template:
    spec:
      restartPolicy: Never
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: restore
          image: registrar
          command: [registrar, snapshot, restore, "-"]
          args: [--replace, --registry_name=registry, --registry=replicated_log, --log_replica_id=1, --work_dir=/data/master]
          stdin: true
          stdinOnce: true
          env:
            - {name: REGISTRAR_JAVA_OPTS, value: "-XX:MaxRAMPercentage=60"}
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
      volumes:
        - {name: tmp, emptyDir: {}}
        - {name: data, persistentVolumeClaim: {claimName: data-registrar-1}}
