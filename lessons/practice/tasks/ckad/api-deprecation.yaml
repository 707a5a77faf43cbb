title: Update an old manifest
competencies: [D3.1]
track: applications
minutes: 5
variables:
  second:
  - {kind: PodDisruptionBudget, old: policy/v1beta1, new: policy/v1, spec: "{minAvailable: 1, selector: {matchLabels: {app: <<app>>}}}", holds: "spec.minAvailable == 1 && selects(spec.selector, {'app': '<<app>>'}) && !selects(spec.selector, {})"}
  - {kind: HorizontalPodAutoscaler, old: autoscaling/v2beta2, new: autoscaling/v2, spec: "{minReplicas: 2, maxReplicas: 5, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: <<app>>}}", holds: "spec.minReplicas == 2 && spec.maxReplicas == 5 && spec.scaleTargetRef.kind == 'Deployment' && spec.scaleTargetRef.name == '<<app>>'"}
  - {kind: NetworkPolicy, old: extensions/v1beta1, new: networking.k8s.io/v1, spec: "{podSelector: {matchLabels: {app: <<app>>}}}", holds: "selects(spec.podSelector, {'app': '<<app>>'}) && !selects(spec.podSelector, {}) && spec.policyTypes == ['Ingress'] && !has(spec.ingress)"}
files:
  old.yaml: |
    apiVersion: apps/v1beta1
    kind: Deployment
    metadata: {name: <<app>>}
    spec:
      replicas: 2
      template:
        metadata:
          labels: {app: <<app>>}
        spec:
          containers: [{name: main, image: "nginx:1.27"}]
    ---
    apiVersion: <<second.old>>
    kind: <<second.kind>>
    metadata: {name: <<app>>}
    spec: <<second.spec>>
text: "`~/<<ns>>/old.yaml` was written for an old version of Kubernetes. Update the file so that this cluster accepts both of its objects with the same meaning, and apply it."
docs: [https://kubernetes.io/docs/reference/using-api/deprecation-guide/]
allow: [NetworkPolicy/* created]
let:
  spec: get('<<second.kind>>', '<<app>>', '<<ns>>').spec
  runs: >-
    <<workload>>.ready == 2 && <<workload>>.object.spec.template.metadata.labels.app == '<<app>>'
    && sameImage(<<workload>>.containers[0].image, 'nginx:1.27')
guard:
- expect: runs
  say: The Deployment does not have 2 ready replicas, or its labels or image have changed.
- expect: >-
    <<second.holds>>
  say: The <<second.kind>> is missing, or no longer means the same.
checks:
- text: Both objects exist with the same meaning, and the Deployment has 2 ready replicas.
- text: The file creates them again.
  test:
  - run: kubectl -n <<ns>> delete deployment/<<app>> <<second.kind>>/<<app>> && kubectl -n <<ns>> apply -f ~/<<ns>>/old.yaml
    expect: >-
      runs && <<second.holds>>
    within: 30s
    say: The file does not create both objects with their meaning.
hint: Apply the file and read the errors. `kubectl api-resources` shows the current version of each kind.
explanation: "`kubectl api-resources` shows the version of each kind. `apps/v1` also requires the selector that the old API filled in."
solution: |
  cd ~/<<ns>>
  sed -i 's#apps/v1beta1#apps/v1#; s#<<second.old>>#<<second.new>>#; s/^  replicas: 2/&\n  selector: {matchLabels: {app: <<app>>}}/' old.yaml
  kubectl apply -f old.yaml
wrong:
- {why: Does not save the file, edit: {"sed -i": sed, "old.yaml\nkubectl apply -f old.yaml": old.yaml | kubectl apply -f -}}
- why: Changes the image
  edit: {"sed -i '": "sed -i 's#nginx:1.27#httpd:2.4#; "}
- why: Gives the Pods another label, which the second object does not select
  edit: {"kubectl apply": "sed -i '1,/^---/s/{app: <<app>>}/{app: web}/' old.yaml\nkubectl apply"}
