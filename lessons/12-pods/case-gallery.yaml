apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: gallery}
spec:
  cluster:
    profile: 7
    images:
    - {name: "orrery.dev/resizer:1.0", from: "busybox:1.37", cmd: [sh, -c, "touch /out/owl.jpg; sleep 86400"]}
  timeline:
  - name: file
    at: 0s
    reveal: Never
    do:
      run:
        line: cat > gallery.yaml && kubectl apply -f gallery.yaml
        stdin: |
          apiVersion: v1
          kind: Pod
          metadata:
            name: gallery
          spec:
            volumes:
            - name: scratch
              emptyDir: {}
            - name: photos
              emptyDir: {}
            containers:
            - name: resizer
              image: orrery.dev/resizer:1.0
              volumeMounts:
              - name: scratch
                mountPath: /out
            - name: server
              image: nginx:1.27
              volumeMounts:
              - name: photos
                mountPath: /pictures
  experiment: {duration: 15s}
  goals:
  - name: answer
    expect: >-
      file('gallery:resizer', '/out/owl.jpg').exists && !file('gallery:server', '/pictures/owl.jpg').exists
