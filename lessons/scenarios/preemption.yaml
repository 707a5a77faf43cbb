apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: preemption}
spec:
  title: Running Pods are replaced by Pending ones
  description: >-
    The shop has not been changed, yet its Pods disappear and their replacements stay Pending. It is the most important
    workload in this shared cluster. Get 3 replicas serving. Do not delete, scale down or starve any Deployment, and
    keep all resource requests as they are. Change only what is needed, and give up no safeguard, setting or data for it.
  minutes: 10
  difficulty: 2
  knowledge: Commands
  cluster: {profile: 4, nodes: 2}
  params:
    workers: {pick: "[6, 7, 8]"}
  manifests: [preemption-app.yaml]
  traffic: [{name: users, to: svc/web, rps: 2}]
  timeline:
  - name: scale-reports
    at: 1s
    reveal: OnGoal
    do:
      kubectl: scale deployment/reports -n analytics --replicas={{ workers }}
  - name: alert
    when: traffic('users').failed > 3
    do: {say: "Alert: requests to the shop are failing."}
  let:
    web: deployment('web')
    reports: deployment('reports', 'analytics')
  goals:
  - name: service-restored
    within: 20m
    stable: 10s
    points: 10
    expect: >-
      web.ready >= 3 && endpoints('web').ready >= 3 && reports.replicas >= workers && reports.ready > 0
      && [web, reports].all(w, w.containers[0].?resources.?requests.orValue({}) == {'cpu': '1'})
      && pods('app=web').all(p, p.node != 'control-plane')
    preserve:
      allow: [PriorityClass/standard, ResourceQuota/* created, Deployment/reports settings:priorityClassName, Node/node-* taints]
    test:
    - run: kubectl uncordon node-1 node-2 && kubectl -n analytics rollout restart deployment reports
      expect: web.ready >= 3
      stable: 1m
      say: The shop runs for now, but would not keep its Pods through the next release of the reports.
    # The nodes have room for 6 Pods. One place may stay free for a rollout of the shop.
    - expect: reports.ready + web.ready >= 5
      within: 30s
      say: After their next release, the reports would not run at all, or leave CPUs idle. They may use the capacity that the shop does not need.
    - run: kubectl delete pod {{ web.pods[0].name }}
      wait: 5s
      expect: web.ready >= 3
      within: 1m
      say: When a Pod of the shop is replaced, a waiting report takes its place and keeps it.
    unless:
    - when: "!exists('Deployment', 'web') || web.replicas < 3"
      say: The shop needs Deployment web with at least 3 replicas.
    - when: elapsed > duration('5s') && (!exists('Deployment', 'reports', 'analytics') || reports.replicas < workers)
      say: >-
        That frees capacity only until the analytics team deploys again. The shop must run while reports asks for {{
        workers }} replicas.
    - when: >-
        ![get('Deployment', 'web'), get('Deployment', 'reports', 'analytics')].all(d,
          d.spec.template.spec.containers[0].?resources.?requests.orValue({}) == {'cpu': '1'})
      say: Each Pod must request 1 CPU and nothing else, as before. Changing requests does not add capacity.
    - when: get('Deployment', 'reports', 'analytics').status.readyReplicas == 0
      say: The reports should still run on the capacity that the shop does not need.
    - when: pods('app=web').exists(p, p.node == 'control-plane')
      say: The control plane's machine is not spare capacity. Keep the shop on the workers.
    - when: "true"
      say: Fewer than 3 replicas of the shop are serving.
  hints:
  - goal: service-restored
    after: 30s
    text: >-
      Find out what happened to the old Pods with kubectl get events, and what runs now with kubectl get pods -A.
  - goal: service-restored
    after: 2m
    cost: 1
    text: >-
      Compare the Priority of a web Pod and a reports Pod in kubectl describe pod NAME. Then run kubectl get
      priorityclasses.
  - goal: service-restored
    after: 4m
    cost: 3
    text: >-
      Run kubectl create priorityclass production --value=10000, and set priorityClassName: production in the Pod
      template of web.
  debrief: |
    **Cause.** The analytics team scaled up Pods with priority 1000. The shop had no PriorityClass, so its priority
    was 0. When the nodes were full, the scheduler **preempted** the shop's Pods: it deleted them to make room for
    Pods of higher priority.

    **Diagnosis.**

    - `kubectl get events` shows `Preempted`, then `FailedScheduling` for lack of CPU.
    - `kubectl get pods -A -o custom-columns=NAME:.metadata.name,PRIORITY:.spec.priority` compares priorities.

    **Fix.** Give the shop a higher priority than the reports. A ResourceQuota can cap the reports too, but it does not
    remove Pods that already exist. A Pod's priority is set when it is created, so introduce PriorityClasses starting
    with your most important workloads.

    **The real incident.** In July 2019, Pod priorities caused an outage of about 30 minutes in Grafana Cloud's hosted
    Prometheus service. Read [Grafana's
    report](https://grafana.com/blog/2019/07/24/how-a-production-outage-was-caused-using-kubernetes-pod-priorities/).
    This drill keeps only the mechanism; its two stateless workloads and their numbers are invented.
