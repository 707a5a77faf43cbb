title: Install a chart
competencies: [D2.3, A5.6]
track: applications
minutes: 4
variables:
  chart: [{name: nginx, version: 1.1.0}, {name: nginx, version: 1.0.0}, {name: apache, version: 1.0.0}]
  replicas: [2, 3]
  port: [8080, 8088]
text: From the repository `https://charts.orrery.example`, install version <<chart.version>> of the chart `<<chart.name>>` as the release `<<app>>`. Set its values so that it has <<replicas>> replicas and its Service uses port <<port>>, and keep the defaults of all others.
docs: [https://kubernetes.io/docs/concepts/workloads/management/, https://helm.sh/docs/intro/using_helm/]
let:
  app: deployment('<<app>>-<<chart.name>>', '<<ns>>')
guard:
- expect: objects('Secret', 'owner=helm,name=<<app>>,status=deployed', '<<ns>>').size() == 1
  say: The namespace has no deployed release `<<app>>`.
allow: [Deployment/<<app>>-<<chart.name>> serves]
checks:
- text: The release runs that version of the chart.
  expect: app.ready > 0 && app.object.metadata.labels['helm.sh/chart'] == '<<chart.name>>-<<chart.version>>'
  test:
  - {run: "helm -n <<ns>> get manifest <<app>> | grep -F <<chart.name>>-<<chart.version>>", say: Helm has installed another version.}
- text: Its values set the replicas and the port, and change nothing else.
  expect: >-
    deployment('<<app>>-<<chart.name>>', '<<ns>>').ready == <<replicas>>
    && reaches('laptop', 'http://<<app>>-<<chart.name>>.<<ns>>:<<port>>')
  test:
  - run: helm -n <<ns>> get values <<app>> --all -o json
    expect: string(yaml(output)[0].replicaCount) == '<<replicas>>' && string(yaml(output)[0].service.port) == '<<port>>'
    within: 1s
    say: The release was not given both values.
  - run: |
      helm -n <<ns>> template <<app>> <<chart.name>> --repo https://charts.orrery.example --version <<chart.version>> --no-hooks \
        --set replicaCount=<<replicas>> --set service.port=<<port>> > /tmp/expected.yaml
      [ "$(helm -n <<ns>> get manifest <<app>> | grep .)" = "$(grep . /tmp/expected.yaml)" ] && kubectl -n <<ns>> diff -f /tmp/expected.yaml
    say: The release's objects differ from the chart's defaults in something else.
hint: Add the repository with `helm repo add`. `helm show values` lists the values that a chart has.
explanation: "`helm show values` lists what a chart can be given. Without `--version`, Helm installs the newest one."
solution:
- helm repo add demo https://charts.orrery.example
- helm install <<app>> demo/<<chart.name>> --version <<chart.version>> --set replicaCount=<<replicas>> --set service.port=<<port>>
wrong:
- {why: Installs the newest version, edit: {--version <<chart.version>>: ""}}
- {why: Guesses the name of a value, edit: {replicaCount: replicas}}
- {why: Also chooses another image, edit: {--set replicaCount: "--set image.repository=nginx,image.tag=1.25 --set replicaCount"}}
right:
- why: Passes a file with all the values
  run: |
    helm show values <<chart.name>> --repo https://charts.orrery.example --version <<chart.version>> |
      yq '.replicaCount = <<replicas>> | .service.port = <<port>>' > values.yaml
    helm install <<app>> <<chart.name>> --repo https://charts.orrery.example --version <<chart.version>> -f values.yaml
- why: Pulls the chart, installs it and upgrades with --set-json
  run: |
    helm pull <<chart.name>> --repo https://charts.orrery.example --version <<chart.version>> --untar
    helm install <<app>> ./<<chart.name>>
    helm upgrade <<app>> ./<<chart.name>> --set-json 'service={"port": <<port>>}' --set-string replicaCount=<<replicas>> --wait
- why: Edits the values of the downloaded chart
  run: |
    helm pull <<chart.name>> --repo https://charts.orrery.example --version <<chart.version>> --untar
    yq -i '.replicaCount = <<replicas>> | .service.port = <<port>>' <<chart.name>>/values.yaml
    helm install <<app>> ./<<chart.name>>
