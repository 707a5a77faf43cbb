title: A start script from a ConfigMap is not executable
level: 1
stage: start
symptoms: [release-stuck, site-down]
needs: [server, standard]
inject: |
  kubectl create configmap <<name>>-scripts -n <<namespace>> --from-literal=wrapper.sh='#!/bin/sh
  echo "audit logging is on"
  exec /app/start.sh'
release:
  container: {command: [/scripts/wrapper.sh], volumeMounts: [{name: scripts, mountPath: /scripts}]}
  pod: {volumes: [{name: scripts, configMap: {name: <<name>>-scripts}}]}
evidence:
- {run: kubectl describe pods -n <<namespace>> -l app=<<name>> --show-events, shows: permission denied}
repair: |
  kubectl patch deployment/<<name>> -n <<namespace>> -p 'spec: {template: {spec: {volumes: [{name: scripts, configMap: {name: <<name>>-scripts, defaultMode: 0755}}]}}}'
allow: [<<kind>>/<<name>> command volumes:/scripts]
why: permission denied|not executable
hints:
- The new containers of <<name>> never start. Read `Last State` and the events in `kubectl describe pod`.
- Files in a ConfigMap volume have the mode 0644. Set the volume's `defaultMode` to 0755, or run the script with `sh`.
explanation: >-
  The release starts the container through a script in a ConfigMap volume. Such files have the mode 0644 unless
  `defaultMode` says otherwise, so the runtime was not allowed to execute it.
lesson: config
docs: https://kubernetes.io/docs/concepts/storage/volumes/#configmap
