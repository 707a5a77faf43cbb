title: A mutating webhook adds a low CPU limit to new Pods
level: 3
symptoms: [slow]
needs: [server, standard, entrance]
prepare: |
  kubectl create namespace cost-control
  kubectl create deployment rightsizer -n cost-control --image=orrery.dev/webhook:1
  kubectl set env deployment/rightsizer -n cost-control PATCH='[{"op": "add", "path": "/spec/containers/0/resources/limits/cpu", "value": "35m"}]'
  kubectl expose deployment rightsizer -n cost-control --port=443 --target-port=8443
  kubectl create -f - <<'END'
  apiVersion: admissionregistration.k8s.io/v1
  kind: MutatingWebhookConfiguration
  metadata: {name: rightsizer}
  webhooks:
  - name: rightsizer.example.com
    admissionReviewVersions: [v1]
    sideEffects: None
    objectSelector: {matchLabels: {example.com/tier: standard}}
    clientConfig: {service: {name: rightsizer, namespace: cost-control, path: /mutate}}
    rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
  END
commit: {message: add the labels of the service catalogue}
release:
  spec: {template: {metadata: {labels: {example.com/product: <<product>>, example.com/tier: standard}}}}
evidence:
- {run: kubectl describe pods -n <<namespace>> -l app=<<name>> --show-events, shows: 35m}
- {run: kubectl get mutatingwebhookconfigurations -o yaml, shows: rightsizer}
fix:
  spec: {template: {metadata: {labels: {example.com/tier: null}}}}
allow: [MutatingWebhookConfiguration/rightsizer spec]
test:
- run: kubectl run check -n <<namespace>> --image=nginx:1.27 --dry-run=server -o yaml --overrides='{"spec":{"containers":[{"name":"check","image":"nginx:1.27","resources":{"limits":{"memory":"64Mi"}}}]}}'
  expect: "!output.contains('cpu: 35m')"
  within: 0s
  say: The webhook now throttles or refuses other Pods, which it left alone before.
why: not in its template
hints:
- <<name>> spends the time. Its Pods have a CPU limit that its template lacks. What can change a Pod as it is created?
- The mutating webhook selects Pods by a label that the release added. Remove that label, or give it another value.
explanation: >-
  The release added the label `example.com/tier=standard`, by which the webhook `rightsizer` selects Pods. It gave each a CPU
  limit of 35m. That showed only in the Pods, and neither in Git nor in the Deployment.
culprits:
- {type: commit, subject: Release <<name>> <<nextVersion>>}
- {type: object, key: mutatingwebhookconfigurations/rightsizer}
- {type: object, key: deployments/cost-control/rightsizer}
change: A release added a label by which a webhook selects Pods for a low CPU limit
prevention: >-
  Let workloads opt in to a mutating webhook with a label that means nothing else, and have it annotate the Pods that it
  changes. Alert on CPU throttling, because a diff against Git shows no changes to Pods.
lesson: admission
docs: https://kubernetes.io/docs/concepts/cluster-administration/admission-webhooks-good-practices/
