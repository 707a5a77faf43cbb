title: The server listens only on 127.0.0.1
level: 1
stage: ready
symptoms: [release-stuck, site-down]
needs: [shop]
release:
  build: {env: {LISTEN_ADDRESS: 127.0.0.1}}
evidence:
- {run: kubectl describe pods -n <<namespace>> -l app=<<name>> --show-events, shows: connection refused}
- {run: "kubectl logs -n <<namespace>> $(kubectl get pods -n <<namespace>> -l app=<<name>> --sort-by=.metadata.creationTimestamp -o name | tail -1)", shows: 127.0.0.1}
repair: kubectl set env deployment/<<name>> -n <<namespace>> LISTEN_ADDRESS=0.0.0.0
why: 127\.0\.0\.1
hints:
- The probes of <<name>> are refused, although the port is right. Read the first lines of a new Pod's log.
- The server takes its address from `LISTEN_ADDRESS`. Set that to 0.0.0.0.
explanation: >-
  The new version listens on 127.0.0.1 by default. That works on a developer's machine, but the kubelet and other Pods
  connect to the Pod's IP.
lesson: debugging
docs: https://kubernetes.io/docs/tasks/debug/debug-application/debug-service/#are-the-pods-working
