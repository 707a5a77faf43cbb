title: Generate a ConfigMap with Kustomize
competencies: [D2.4, D4.5]
track: applications
minutes: 5
variables:
  config: [settings, options, tuning]
  level: [debug, warn, error]
files:
  kustomization.yaml: "resources: [deployment.yaml]"
  app.env: LOG_LEVEL=<<level>>
  deployment.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: <<app>>}
    spec:
      selector: {matchLabels: {app: <<app>>}}
      template:
        metadata: {labels: {app: <<app>>}}
        spec:
          containers: [{name: main, image: "nginx:1.27", envFrom: [{configMapRef: {name: <<config>>}}]}]
text: The Deployment of the kustomization in `~/<<ns>>` needs a ConfigMap. Make Kustomize generate it from the variables in `app.env`, so that editing that file and applying again replaces the Pods. Apply the kustomization.
docs: [https://kubernetes.io/docs/tasks/manage-kubernetes-objects/kustomization/#configmapgenerator]
checks:
- text: The kustomization generates a ConfigMap with the variable.
  test:
  - run: "kubectl kustomize ~/<<ns>> | grep -q '^  LOG_LEVEL: '"
    say: The kustomization builds no ConfigMap with the key `LOG_LEVEL`.
- text: The kustomization is applied, and the Pod has the variable.
  guard: &applied
  - expect: >-
      'LOG_LEVEL' in env('app=<<app>>', '<<ns>>')
    say: No Pod has the variable `LOG_LEVEL`.
  - expect: <<workload>>.rolledOut
    say: The rollout has not finished.
  - expect: <<workload>>.containers.all(c, sameImage(c.image, 'nginx:1.27') && !has(c.command))
    say: The Deployment runs another image or command.
  test:
  - {run: kubectl -n <<ns>> diff -k ~/<<ns>>, say: The cluster differs from what the kustomization builds.}
  unless:
  - when: objects('ConfigMap', '', '<<ns>>').exists(c, 'app.env' in c.data) && !('LOG_LEVEL' in env('app=<<app>>', '<<ns>>'))
    say: The ConfigMap has the whole file under one key, as `files` stores it. `envs` makes a key of each variable.
- text: An edit of `app.env` reaches the Pods with the next apply.
  points: 2
  guard: *applied
  test:
  - run: printf 'LOG_LEVEL=trace\nADDED=later\n' > ~/<<ns>>/app.env && kubectl -n <<ns>> apply -k ~/<<ns>>
    expect: <<workload>>.pods.exists(p, p.ready && env(p.name, '<<ns>>').ADDED == 'later')
    within: 20s
    say: The Pods do not get the variables of the edited file.
  unless:
  - when: "file('laptop', '<<ns>>/kustomization.yaml').text.contains('disableNameSuffixHash: true')"
    say: Without the hash in its name, a changed ConfigMap does not change the Pod template.
hint: Find the ConfigMap's name in the Deployment, and look up `configMapGenerator`. `kubectl kustomize` shows the result.
explanation: A generated ConfigMap has a hash of its content in its name. Kustomize writes that name into the Pod template, so new content starts a rollout. `envs` makes a key of each line, and `files` one key of the whole file.
solution:
- "echo 'configMapGenerator: [{name: <<config>>, envs: [app.env]}]' >> ~/<<ns>>/kustomization.yaml"
- kubectl apply -k ~/<<ns>>
wrong:
- {why: Turns the hash off, edit: {"envs: [app.env]": "envs: [app.env], options: {disableNameSuffixHash: true}"}}
- why: Creates the objects without Kustomize
  edit: {"kubectl apply -k ~/<<ns>>": "cd ~/<<ns>> && kubectl create configmap <<config>> --from-env-file=app.env && kubectl apply -f deployment.yaml"}
right:
- why: Tries an edit, and keeps it
  edit:
    "-k ~/<<ns>>": |-
      -k ~/<<ns>>
      echo LOG_LEVEL=info > ~/<<ns>>/app.env && kubectl apply -k ~/<<ns>>
