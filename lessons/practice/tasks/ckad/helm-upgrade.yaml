title: Upgrade a release and keep its values
competencies: [D2.3, A5.6]
track: applications
minutes: 4
variables:
  version: [1.1.0, 1.2.0]
  replicas: [2, 3]
  port: [8081, 8082, 8083]
setup: helm install <<app>> nginx --repo https://charts.orrery.example --version 1.0.0 --set service.port=<<port>>
text: Upgrade the release `<<app>>` to version <<version>> of its chart, from the repository `https://charts.orrery.example`, with <<replicas>> replicas. Keep the other values that it was installed with, and set no further ones.
docs: [https://kubernetes.io/docs/concepts/workloads/management/, https://helm.sh/docs/helm/helm_upgrade/]
let:
  app: deployment('<<app>>-nginx', '<<ns>>')
guard:
- expect: objects('Secret', 'owner=helm,name=<<app>>,status=superseded', '<<ns>>').size() > 0
  say: The release has no earlier revision, so it was not upgraded.
allow: [Deployment/<<app>>-nginx image]
checks:
- text: Helm has upgraded it to that version, with <<replicas>> ready replicas.
  expect: app.rolledOut && app.ready == <<replicas>> && app.object.metadata.labels['helm.sh/chart'] == 'nginx-<<version>>'
  test:
  - run: helm -n <<ns>> get values <<app>> --all -o json
    expect: int(yaml(output)[0].replicaCount) == <<replicas>>
    within: 0s
    say: The release's values have another number of replicas, so the next upgrade would undo it.
  - run: helm -n <<ns>> history <<app>> -o json
    expect: yaml(output)[0].exists(r, r.status == 'deployed' && r.chart == 'nginx-<<version>>')
    within: 0s
    say: Helm has installed another version.
- text: The upgraded release still has its Service on port <<port>>, and the new version's defaults.
  expect: get('Service', '<<app>>-nginx', '<<ns>>').spec.ports[0].port == <<port>>
  test:
  - run: helm -n <<ns>> get values <<app>> --all -o json
    expect: int(yaml(output)[0].service.port) == <<port>>
    within: 0s
    say: The release's values have lost the port, so the next upgrade would change it.
  - run: helm -n <<ns>> get values <<app>> -o json
    expect: yaml(output).all(v, v.all(key, key == 'replicaCount' || key == 'service' && v.service.size() == 1 || v[key] == null))
    within: 0s
    say: The release sets further values, which `helm get values` shows.
  - run: |
      helm -n <<ns>> template <<app>> nginx --repo https://charts.orrery.example --version <<version>> --no-hooks \
        --set replicaCount=<<replicas>> --set service.port=<<port>> > /tmp/expected.yaml
      [ "$(helm -n <<ns>> get manifest <<app>> | grep .)" = "$(grep . /tmp/expected.yaml)" ] && kubectl -n <<ns>> diff -f /tmp/expected.yaml
    say: The release's objects differ from those of the new version in something else.
hint: Look at `helm get values <<app>>` first. `helm upgrade --help` says what happens to these values.
explanation: An upgrade with `--set` drops the earlier values unless you add `--reuse-values`. `helm get values` shows them.
solution:
- helm repo add demo https://charts.orrery.example
- helm upgrade <<app>> demo/nginx --version <<version>> --reuse-values --set replicaCount=<<replicas>>
wrong:
- {why: Drops the earlier values, edit: {--reuse-values: ""}}
- why: Scales with kubectl
  run: |
    helm upgrade <<app>> nginx --repo https://charts.orrery.example --version <<version>> --reuse-values; kubectl scale deployment <<app>>-nginx --replicas=<<replicas>>
- {why: Pins an old image, edit: {--reuse-values: --reuse-values --set image.tag=1.24}}
- why: Also sets a value that the chart does not have
  edit: {"--set replicaCount": "--set replicas=<<replicas>>,replicaCount"}
- why: Pins all defaults of the new version
  run: |
    helm show values nginx --repo https://charts.orrery.example --version <<version>> > all.yaml
    helm upgrade <<app>> nginx --repo https://charts.orrery.example --version <<version>> -f all.yaml --set replicaCount=<<replicas>>,service.port=<<port>>
right:
- why: Upgrades from a downloaded chart
  run: |
    helm pull nginx --repo https://charts.orrery.example --version <<version>> --untar; helm upgrade <<app>> ./nginx --reset-then-reuse-values --set replicaCount=<<replicas>> --history-max 1
