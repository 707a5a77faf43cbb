title: A variable that Kubernetes adds for a Service clashes with a setting
level: 2
stage: start
symptoms: [release-stuck, site-down]
needs: [database-client]
inject: kubectl create service clusterip cache -n <<namespace>> --tcp=6379 2>/dev/null || true
release:
  pod: {enableServiceLinks: true}
evidence:
- {run: "kubectl logs -n <<namespace>> $(kubectl get pods -n <<namespace>> -l app=<<name>> --sort-by=.metadata.creationTimestamp -o name | tail -1) --tail=3", shows: "tcp://"}
repair: |
  kubectl patch deployment/<<name>> -n <<namespace>> -p 'spec: {template: {spec: {enableServiceLinks: false}}}'
allow: [Service/cache deleted, ConfigMap/<<name>>-config data:CACHE_HOST, <<kind>>/<<name>> env:CACHE_HOST]
let:
  variables: env('app=<<name>>:<<name>>', '<<namespace>>')
test:
- expect: >-
    exists('Service', variables.CACHE_HOST.split('.')[0], '<<namespace>>')
    && variables.?CACHE_PORT.orValue('6379') == '6379'
    && reaches('app=<<name>>', variables.CACHE_HOST + ':6379', '<<namespace>>')
  say: <<name>> starts, but does not reach its cache on port 6379 of a Service.
why: _PORT
hints:
- The new containers of <<name>> reject a variable that no manifest sets. Read their logs, then `kubectl get services`.
- Set `enableServiceLinks` to false in the Pod template, or set that variable yourself.
explanation: >-
  For each Service in the namespace, the kubelet gives containers variables such as `CACHE_PORT=tcp://ADDRESS:6379`. The
  release no longer turned that off with `enableServiceLinks`, and the application reads a variable of the same name.
lesson: services
docs: https://kubernetes.io/docs/tutorials/services/connect-applications-service/#environment-variables
