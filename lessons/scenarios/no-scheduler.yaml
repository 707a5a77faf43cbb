apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: no-scheduler}
spec:
  title: New Pods stay Pending
  description: >-
    The shop is being scaled from 3 to 5 replicas for a sale. The nodes are almost idle, but the new Pods stay Pending.
    Get all 5 ready, and make sure that future Pods start without your help. Change only what is needed, and give up no
    safeguard, setting or data for it.
  minutes: 8
  difficulty: 2
  knowledge: Commands
  cluster: {profile: 4, nodes: 2}
  params:
    typo: {pick: "['image', 'command']"}
  manifests: [storefront.yaml]
  traffic: [{name: users, to: svc/web, rps: 2}]
  timeline:
  - name: misspell-image
    when: typo == 'image'
    reveal: OnGoal
    do:
      run:
        node: control-plane
        line: sed -i 's|/kube-scheduler:|/kube-schedular:|' /etc/kubernetes/manifests/kube-scheduler.yaml
  - name: misspell-command
    when: typo == 'command'
    reveal: OnGoal
    do:
      run:
        node: control-plane
        line: sed -i 's|- kube-scheduler$|- kube-schedular|' /etc/kubernetes/manifests/kube-scheduler.yaml
  - name: scale-up
    at: 10s
    reveal: Always
    do:
      kubectl: scale deployment/web --replicas=5
  let:
    web: deployment('web')
  goals:
  - name: pods-start
    within: 15m
    stable: 10s
    points: 10
    expect: web.ready >= 5 && !has(web.podSpec.nodeName)
    preserve: {}
    test:
    - run: kubectl run orrery-future --image=orrery.dev/server:1
      expect: has(get('Pod', 'orrery-future').spec.nodeName)
      within: 30s
      say: These Pods run, but a new one would stay Pending.
    - survives: Reboot
    - run: kubectl run orrery-later --image=orrery.dev/server:1
      expect: has(get('Pod', 'orrery-later').spec.nodeName)
      within: 45s
      say: The scheduler runs, but would not after a reboot. Check what is in /etc/kubernetes/manifests.
    unless:
    - when: "!exists('Deployment', 'web') || web.replicas < 5"
      say: The shop needs Deployment web with at least 5 replicas.
    - when: has(web.podSpec.nodeName)
      say: Setting nodeName works around the problem for one workload only. Remove it and repair the cause.
    - when: >-
        'kubectl.kubernetes.io/restartedAt' in
        get('Deployment', 'web').spec.template.metadata.?annotations.orValue({})
        && pods('app=web').exists(p, p.node == '')
      say: The Pods from the restart are Pending too. The problem is not in the Pods.
    - when: "true"
      say: New Pods do not start by themselves yet.
  hints:
  - goal: pods-start
    after: 30s
    text: Describe a Pending Pod. Which event would you expect first, and which component reports it?
  - goal: pods-start
    after: 2m
    cost: 1
    text: >-
      Run kubectl get pods -n kube-system, and describe the Pod that fails. It is a static Pod, defined by a file on
      its machine.
  - goal: pods-start
    after: 4m
    cost: 3
    text: >-
      Choose Open a shell from the control-plane machine's menu, and run: sed -i s/schedular/scheduler/
      /etc/kubernetes/manifests/kube-scheduler.yaml
  debrief: |
    **Cause.** The scheduler's static Pod manifest had `kube-schedular` in its image or command, so the scheduler
    could not start. Running Pods were unaffected, but new ones were never assigned to a node.

    **Diagnosis.**

    - `kubectl describe pod NAME` shows no node and no events. A running scheduler would report `FailedScheduling` for
      a Pod that does not fit.
    - `kubectl get pods -n kube-system` shows the failing scheduler, and `kubectl describe` shows the error.

    **Fix.** Correct `/etc/kubernetes/manifests/kube-scheduler.yaml` on the control plane machine. The kubelet notices
    the change and replaces the Pod. Editing or deleting it with kubectl does not help, because the API holds only a
    mirror Pod.

    See [Static Pods](https://kubernetes.io/docs/tasks/configure-pod-container/static-pod/).
