title: Replace a Pod with a Deployment
competencies: [D1.2, A2.4]
track: basics
minutes: 5
variables:
  replicas: [2, 3, 4]
  tier: [front, edge, public]
manifest: |
  apiVersion: v1
  kind: Pod
  metadata: {name: <<app>>, labels: {tier: <<tier>>}}
  spec:
    containers: [{name: main, image: "orrery.dev/server:1", env: [{name: TEXT, value: <<app>> <<tier>>}]}]
  ---
  apiVersion: v1
  kind: Service
  metadata: {name: <<app>>}
  spec: {selector: {tier: <<tier>>}, ports: [{port: 80, targetPort: 8080}]}
text: Nothing replaces the Pod `<<app>>` if it is lost. Run the same container as a Deployment `<<app>>` with <<replicas>> replicas, and delete the Pod. The Service `<<app>>` must give the same answer, without a change to it.
docs: [https://kubernetes.io/docs/concepts/workloads/controllers/deployment/]
guard:
- expect: <<workload>>.ready == <<replicas>> && <<workload>>.rolledOut
  say: The Deployment does not have <<replicas>> ready replicas.
- expect: sameImage(<<workload>>.containers[0].image, 'orrery.dev/server:1')
  say: The Deployment runs another image than the Pod.
allow: [Pod/<<app>> deleted, Deployment/<<app>> serves]
unchanged: [Service/<<app>>]
checks:
- text: The unchanged Service sends requests to the Deployment's Pods, which run the same container and give the same answer.
  points: 3
  expect: <<workload>>.pods.all(p, p.ip in endpoints('<<app>>', '<<ns>>').addresses && http(p.name, 'http://localhost:8080', '<<ns>>').body.trim() == '<<app>> <<tier>>')
- text: The Deployment has taken over, and the Pod is gone.
  expect: "!exists('Pod', '<<app>>', '<<ns>>')"
  test: [{survives: Time}]
hint: Read `kubectl get pod <<app>> -o yaml` before you delete it. The template needs the Pod's container, and the labels that the Service selects.
explanation: The Pod's labels and its `spec` become the Deployment's `template`. `kubectl create deployment` alone would lose the label and the variable.
solution:
- |
  kubectl apply -f - <<EOF
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: <<app>>}
  spec:
    replicas: <<replicas>>
    selector: {matchLabels: {tier: <<tier>>}}
    template:
      metadata: {labels: {tier: <<tier>>}}
      spec:
        containers: [{name: main, image: "orrery.dev/server:1", env: [{name: TEXT, value: <<app>> <<tier>>}]}]
  EOF
- kubectl delete pod <<app>>
wrong:
- {why: Loses the label, edit: {"tier: <<tier>>": "app: <<app>>"}}
- {why: Loses the variable, edit: {"name: TEXT": "name: OTHER"}}
- why: Runs another image that gives the same answer
  edit: {"image: \"orrery.dev/server:1\"": "image: \"hashicorp/http-echo:1.0\", args: [\"-listen=:8080\", \"-text=<<app>> <<tier>>\"]"}
- why: Adds a liveness probe on the wrong port, which starts after a minute
  run: |
    echo '{apiVersion: apps/v1, kind: Deployment, metadata: {name: <<app>>}, spec: {replicas: <<replicas>>, selector: {matchLabels: {tier: <<tier>>}}, template: {metadata: {labels: {tier: <<tier>>}}, spec: {containers: [{name: main, image: "orrery.dev/server:1", env: [{name: TEXT, value: <<app>> <<tier>>}], livenessProbe: {httpGet: {port: 80}, initialDelaySeconds: 60}}]}}}}' | kubectl apply -f -
    kubectl delete pod <<app>>
    sleep 15
right:
- why: kubectl create, with TEXT from a ConfigMap
  run: |
    kubectl create configmap text --from-literal='TEXT=<<app>> <<tier>>'
    kubectl create deployment <<app>> --image=orrery.dev/server:1 --replicas=<<replicas>>
    kubectl patch deployment <<app>> -p 'spec: {template: {metadata: {labels: {tier: <<tier>>}}, spec: {containers: [{name: server, envFrom: [{configMapRef: {name: text}}]}]}}}'
    kubectl rollout status deployment <<app>>
    kubectl delete pod <<app>>
- why: Adds a variable with the Pod's name
  edit: {"env: [": "env: [{name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}, "}
- {why: Sets the time zone, edit: {"env: [": "env: [{name: TZ, value: UTC}, "}}
