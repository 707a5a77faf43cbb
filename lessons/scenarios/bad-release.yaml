apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: bad-release}
spec:
  title: A rollout does not finish
  description: >-
    A colleague starts a release of the shop and goes home. Users are still served, but the rollout does not finish.
    Within 5 minutes, get all 6 replicas of Deployment web ready on one version, no older than before. Keep the success
    rate above 95%. Change only what is needed, and give up no safeguard, setting or data for it.
  minutes: 5
  difficulty: 1
  knowledge: Commands
  seed: 7
  cluster: {profile: 4, zones: 3, nodesPerZone: 1}
  manifests: [shop.yaml]
  traffic: [{name: users, to: svc/web, rps: 5}]
  timeline:
  - name: release
    at: 10s
    do: {kubectl: "set image deployment/web web=ngnix:1.28"}
    reveal: OnGoal
  let:
    web: deployment('web')
  goals:
  - name: served
    mode: Always
    expect: traffic('users').success > 0.95
    points: 3
  - name: settled
    since: release
    within: 5m
    stable: 5s
    expect: web.rolledOut && web.replicas == 6 && web.pods.all(p, p.ip in endpoints('web').addresses)
    points: 7
    preserve: {allow: [Deployment/web image]}
    test:
    - pod: {}
      expect: >-
        http('new', 'http://web').body.contains('Welcome to nginx')
        && web.containers.exists(c, c.image.contains('nginx'))
      say: The replicas are ready, but http://web does not show the shop's page. The shop runs on nginx.
    - let: {stuck: "web.pods[0].name"}
      fault: {kind: ServerHang, target: {names: ["{{ stuck }}"]}}
      expect: "!pods().exists(p, p.name == stuck && p.ready)"
      within: 1m
      say: A Pod that stops answering still counts as ready. Keep the readiness probe.
    - run: kubectl set image deployment/web '*=ngnix:1.29'
      expect: endpoints('web').ready >= 4
      stable: 5s
      say: The next faulty release would stop half of the replicas or more. Keep maxUnavailable low.
    unless:
    - when: "!exists('Deployment', 'web')"
      say: Deployment web is gone. The shop needs it, with 6 replicas.
    - when: web.replicas != 6
      say: The shop needs exactly 6 replicas. Scaling does not repair a rollout.
    - when: >-
        'kubectl.kubernetes.io/restartedAt' in
        get('Deployment', 'web').spec.template.metadata.?annotations.orValue({})
        && pods('app=shop').exists(p, p.reason in ['ErrImagePull', 'ImagePullBackOff'])
      say: A restart creates Pods from the same template, so they fail in the same way.
    - when: web.rolledOut
      say: The replicas are ready, but Service web does not send requests to all of them.
    - when: "true"
      say: Not all 6 replicas are up to date and ready.
  hints:
  - goal: settled
    after: 60s
    text: >-
      Find the Pods that do not start with kubectl get pods, then read their events with kubectl describe pod NAME.
  - goal: settled
    after: 120s
    cost: 2
    text: The image name is misspelled. Return to the previous version with kubectl rollout undo deployment/web.
  debrief: |
    **Cause.** The release set the image to `ngnix:1.28`, a misspelling of `nginx`, so the kubelets could not pull it.
    Users were still served because a rolling update stops removing old Pods when it reaches `maxUnavailable`.

    **Diagnosis.**

    - `kubectl get pods` shows new Pods in `ErrImagePull` or `ImagePullBackOff`.
    - `kubectl describe pod NAME` shows the image and the registry's error.

    **Fix.** Roll back with `kubectl rollout undo deployment/web`, or correct the name with `kubectl set image`. A
    Deployment never rolls back by itself, so have your pipeline wait for `kubectl rollout status`.

    See [Deployments](https://kubernetes.io/docs/concepts/workloads/controllers/deployment/).
