title: A Service also selects Pods that do not serve it
level: 1
symptoms: [some-errors]
# Not behind ingress-nginx, which hides a refused connection by trying the next endpoint.
needs: [probes, standard]
variables:
  other: [indexer, cleanup, cache-warmer]
podNetwork: any
commit:
  message: |
    Run the <<other>> in Pods of its own

    Background work should not compete with requests.
  add: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: <<other>>, namespace: <<namespace>>}
    spec:
      replicas: 2
      selector: {matchLabels: {task: <<other>>}}
      template:
        metadata: {labels: {app: <<name>>, task: <<other>>}}
        spec:
          terminationGracePeriodSeconds: 1
          containers: [{name: <<other>>, image: "busybox:1.37", command: [sleep, infinity]}]
evidence:
- {run: kubectl get endpointslices -n <<namespace>>, shows: <<name>>}
- {run: kubectl get pods -n <<namespace>> --show-labels, shows: task=<<other>>}
mitigate: kubectl scale deployment/<<other>> -n <<namespace>> --replicas=0
fix:
  patch:
    Deployment/<<other>>: {spec: {template: {metadata: {labels: {app: <<other>>}}}}}
allow: [Service/<<name>>* backends:<<other>>, Deployment/<<other>> protection]
keep:
- expect: >-
    exists('Deployment', '<<other>>', '<<namespace>>') && deployment('<<other>>', '<<namespace>>').rolledOut
    && deployment('<<other>>', '<<namespace>>').ready >= 2
  say: Users are served again, but the team still needs the two replicas of <<other>>. Run them so that they get no requests.
test:
- {survives: NewPods, within: 45s, stable: 15s, say: "The repair does not last: it fails when the Pods of <<other>> are replaced."}
why: selector.*<<other>>|selects.*<<other>>
hints:
- Count the endpoints of Service <<name>>, and compare them with its replicas.
- The Pods of `<<other>>` have the label that the Service selects. Change their template's label.
explanation: >-
  The Deployment `<<other>>` was copied from `<<name>>` and kept its `app` label. A Service selects Pods by labels alone,
  so it sent them a share of the requests, which they refused.
culprits:
- {type: commit, subject: Run the}
change: A commit added Pods that the Service <<name>> selects by mistake
prevention: >-
  Select Pods by a label that is unique to their role, such as `app.kubernetes.io/component`. With a named `targetPort`,
  a Service sends nothing to Pods that lack that port.
lesson: services
docs: https://kubernetes.io/docs/tasks/debug/debug-application/debug-service/
