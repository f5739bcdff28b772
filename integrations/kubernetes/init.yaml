# Lets member 1 create the log of a new cluster. Run it once; docs/kubernetes.md has the steps.
# It changes nothing if the volume holds a log.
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
  name: registrar-init
spec:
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
        - name: init
          image: registrar
          command: [registrar, log, init]
          args: [--registry_name=registry, --work_dir=/data/master]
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
