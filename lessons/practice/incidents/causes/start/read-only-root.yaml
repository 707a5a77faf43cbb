title: The application cannot write to a read-only file system
level: 1
stage: start
symptoms: [release-stuck, site-down]
needs: [server, standard]
release:
  container: {securityContext: {readOnlyRootFilesystem: true}}
evidence:
- {run: kubectl get pods -n <<namespace>>, shows: 0/1}
- {run: kubectl logs -n <<namespace>> -l app=<<name>> --tail=3, shows: Read-only file system}
repair: |
  kubectl patch deployment/<<name>> -n <<namespace>> -p 'spec: {template: {spec: {volumes: [{name: tmp, emptyDir: {}}], containers: [{name: <<name>>, volumeMounts: [{name: tmp, mountPath: /tmp}]}]}}}'
why: Read-only
hints:
- The new containers of <<name>> exit at once. Read their logs.
- Keep the root file system read-only, and mount an `emptyDir` where the application writes.
explanation: >-
  The release set `readOnlyRootFilesystem`, but the application writes `/tmp/app.pid` when it starts. An `emptyDir` at
  `/tmp` gives it that one writable directory.
lesson: volumes
docs: https://kubernetes.io/docs/tasks/configure-pod-container/security-context/
