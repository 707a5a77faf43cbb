- {goal: running, wrong: kubectl run toolbox --image=busybox:1.37 --restart=Never -- sleep 130, says: ends within a few minutes}
- {goal: running, valid: kubectl run toolbox --image=busybox:1.37 -- tail -f /dev/null}
- {goal: running, wrong: kubectl run toolbox --image=busybox:1.37 -- sh -c 'sleep 3600; echo done', says: before 24 hours}
- {goal: running, valid: kubectl run toolbox --image=busybox:1.37 -- sh -c 'sleep 24h'}
- {goal: running, valid: kubectl run toolbox --image=busybox:1.37 -- sleep infinity}
- goal: started
  valid: |
    kubectl delete pod web; kubectl run web --image=orrery.dev/shop/site:1.0 --port=80 --expose
- goal: running
  wrong: |
    kubectl run toolbox --image=busybox:1.37 -- sh -c 'sleep $((24*60))'
  says: would stop before 24 hours are over
- goal: running
  wrong: |
    kubectl run toolbox --image=busybox:1.37 -- sleep 0.5d
  says: would stop before 24 hours are over
- goal: running
  wrong: |
    kubectl run toolbox --image=busybox:1.37 -- timeout 3600 tail -f /dev/null
  says: would stop before 24 hours are over
- goal: running
  wrong: |
    kubectl run toolbox --image=busybox -- sleep 86400
  says: image busybox:1.37 and change only the command
- goal: running
  valid: |
    kubectl run toolbox --image=busybox:1.37 -- sh -c 'sleep 43200; sleep 43200'
- goal: running
  valid: |
    kubectl run toolbox --image=busybox:1.37 -- sh -c 'for i in $(seq 24); do sleep 3600; done'
- goal: cached
  valid: |
    kubectl run spare --image=$(kubectl get pod web -o jsonpath='{.status.containerStatuses[0].imageID}')
- goal: cached
  wrong: |
    echo '{apiVersion: v1, kind: Pod, metadata: {name: spare, labels: {app: spare}}, spec: {containers: [{name: a, image: "orrery.dev/shop/site:1.0", command: [sleep, "9999"]}, {name: b, image: "busybox:1.37", command: [sh, -c, "echo hi > index.html; httpd -f"]}]}}' | kubectl apply -f -
  says: but its web server does not answer
- goal: running
  wrong: |
    kubectl run toolbox --image=busybox:1.37 -- sh -c 'for i in 1 2 3; do sleep 3600; done'
  says: would stop before 24 hours are over
- goal: running
  wrong: |
    kubectl run toolbox --image=busybox:1.37 --command -- /bin/sleep 8640
  says: would stop before 24 hours are over
- goal: running
  valid: |
    kubectl run toolbox --image=busybox:1.37 --command -- sh -c 'for day in 1 2 3; do sleep 28800; done'
- goal: running
  wrong: |
    kubectl run toolbox --image=busybox:1.37 --command -- sh -c 'for i in $(seq 10); do sleep 60; done'
  says: The container would stop before 24 hours are over
- goal: running
  wrong: |
    kubectl run toolbox --image=busybox:1.37 --command -- sh -c 'echo up for a while; sleep 3600'
  says: The container would stop before 24 hours are over
- goal: running
  wrong: |
    kubectl run toolbox --image=busybox:1.37 --command -- sh -c 'echo going to sleep; sleep 43200'
  says: The container would stop before 24 hours are over
- goal: running
  valid: |
    kubectl run toolbox --image=busybox:1.37 -- sh -c 'sleep 5; tail -f /dev/null'
- goal: running
  valid: |
    echo '{apiVersion: v1, kind: Pod, metadata: {name: toolbox}, spec: {containers: [{name: a, image: "busybox:1.37", stdin: true, tty: true}]}}' | kubectl apply -f -
