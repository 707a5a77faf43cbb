title: An init container waits for a Service that does not exist
level: 1
stage: configure
symptoms: [release-stuck, site-down]
needs: [server, client]
variables:
  suffix: [-svc, -service, -internal]
release:
  pod:
    initContainers:
    - name: wait-for-upstream
      image: busybox:1.37
      command: [sh, -c, 'until nslookup "$UPSTREAM"; do echo "waiting for $UPSTREAM"; sleep 5; done']
      env: [{name: UPSTREAM, value: <<upstream.name>><<suffix>>.<<upstream.namespace>>.svc.cluster.local}]
evidence:
- {run: kubectl get pods -n <<namespace>>, shows: "Init:0/1"}
- {run: "kubectl logs -n <<namespace>> $(kubectl get pods -n <<namespace>> -l app=<<name>> --sort-by=.metadata.creationTimestamp -o name | tail -1) -c wait-for-upstream", shows: waiting for <<upstream.name>><<suffix>>}
repair: |
  kubectl patch deployment/<<name>> -n <<namespace>> -p 'spec: {template: {spec: {initContainers: [{name: wait-for-upstream, env: [{name: UPSTREAM, value: <<upstream.name>>.<<upstream.namespace>>.svc.cluster.local}]}]}}}'
allow: [<<kind>>/<<name>> env:UPSTREAM command]
why: wait-for-upstream
hints:
- The new Pods of <<name>> stay in `Init`. Read the init container's log with `kubectl logs POD -c NAME`.
- Compare the name that it waits for with `kubectl get services -A`, and correct its variable.
explanation: >-
  The release added an init container that waits for `<<upstream.name>><<suffix>>`, but the Service is called
  `<<upstream.name>>`. A Pod's containers start only after its init containers have succeeded, which by default have no time limit.
lesson: pods
docs: https://kubernetes.io/docs/tasks/debug/debug-application/debug-init-containers/
