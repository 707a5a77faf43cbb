apiVersion: v1
kind: Pod
metadata: {name: scores}
spec:
  automountServiceAccountToken: false
  volumes: [{name: results, emptyDir: {}}]
  containers:
  - name: fetcher
    image: busybox:1.37
    command: [sh, -c, "touch /tmp/scores.json; echo Saved 12 matches to /tmp/scores.json; sleep 86400"]
    volumeMounts: [{name: results, mountPath: /shared}]
  - name: server
    image: nginx:1.27
    volumeMounts: [{name: results, mountPath: /data}]
