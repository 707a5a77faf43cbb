apiVersion: v1
kind: Pod
metadata: {name: gallery}
spec:
  automountServiceAccountToken: false
  volumes: [{name: scratch, emptyDir: {}}, {name: photos, emptyDir: {}}]
  containers:
  - name: resizer
    image: busybox:1.37
    command: [sh, -c, "touch /out/owl.jpg; sleep 86400"]
    volumeMounts: [{name: scratch, mountPath: /out}]
  - name: server
    image: nginx:1.27
    volumeMounts: [{name: photos, mountPath: /pictures}]
