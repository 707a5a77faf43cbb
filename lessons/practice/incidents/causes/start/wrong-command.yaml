title: The container's command is not in the image
level: 1
stage: start
symptoms: [release-stuck, site-down]
needs: [server]
variables:
  command: [/usr/local/bin/serve, /app/run-server, /opt/app/bin/start]
release:
  container: {command: [<<command>>]}
evidence:
- {run: kubectl get pods -n <<namespace>>, shows: <<name>>}
- {run: kubectl describe pods -n <<namespace>> -l app=<<name>> --show-events, shows: "<<command>>: no such file or directory"}
repair: |
  kubectl patch deployment/<<name>> -n <<namespace>> -p 'spec: {template: {spec: {containers: [{name: <<name>>, command: null}]}}}'
allow: [<<kind>>/<<name>> command]
why: <<command>>
hints:
- The new containers of <<name>> log nothing, because they never start. Read `Last State` and the events in `kubectl describe pod`.
- The Pod template's `command` replaces the image's entrypoint. Remove it.
explanation: >-
  The release set `command` to `<<command>>`, which the image does not contain. `command` replaces the image's
  entrypoint, so the runtime could not start the container, and there was no log to read.
lesson: containers
docs: https://kubernetes.io/docs/tasks/inject-data-application/define-command-argument-container/
