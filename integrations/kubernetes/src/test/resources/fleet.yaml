# A client inside the cluster. The test starts agent-fleet in it.
apiVersion: v1
kind: Pod
metadata:
  name: fleet
spec:
  enableServiceLinks: false
  securityContext:
    runAsNonRoot: true
    fsGroup: 10001
    seccompProfile: {type: RuntimeDefault}
  containers:
    - name: fleet
      image: registrar
      command: [sleep, infinity]
      securityContext:
        allowPrivilegeEscalation: false
        capabilities: {drop: [ALL]}
      volumeMounts:
        - {name: data, mountPath: /data}
        - {name: login, mountPath: /login}
  volumes:
    - {name: data, emptyDir: {}}
    - {name: login, secret: {secretName: fleet}}
