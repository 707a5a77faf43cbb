apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: no-endpoints}
spec:
  title: Every connection is refused
  description: >-
    After a configuration change, every request to http://web is refused, although all 3 Pods are running and ready.
    Restore service in a way that still works when the Pods are replaced. Change only what is needed, and give up no
    safeguard, setting or data for it.
  minutes: 7
  difficulty: 1
  knowledge: Commands
  cluster: {profile: 4, nodes: 2}
  params:
    tier: {pick: "['frontend', 'public', 'edge']"}
    port: {pick: "[80, 3000, 8000]"}
  manifests: [storefront.yaml]
  traffic: [{name: users, to: svc/web, rps: 2}]
  timeline:
  - name: change-service
    at: 1s
    reveal: OnGoal
    do:
      kubectl: >-
        patch service web -p
        '{"spec": {"selector": {"tier": "{{ tier }}"}, "ports": [{"port": 80, "targetPort": {{ port }} }]}}'
  - name: alert
    when: traffic('users').failed > 3
    do: {say: "Alert: requests to the shop are failing."}
  let:
    web: deployment('web')
  goals:
  - name: service-restored
    within: 15m
    stable: 10s
    points: 10
    expect: >-
      web.pods.filter(p, p.ip in endpoints('web').addresses).size() >= 3
      && traffic('users', duration('3s')).success == 1
    preserve: {allow: [Service/web backends]}
    test:
    - run: kubectl delete pods {{ web.pods.map(p, p.name).join(' ') }}
      expect: >-
        web.pods.filter(p, p.ip in endpoints('web').addresses).size() >= 3
        && traffic('users', duration('3s')).success == 1
      within: 45s
      say: The current Pods receive traffic, but their replacements would not. Changes to a Pod do not reach its template.
    unless:
    - when: "!exists('Deployment', 'web') || web.replicas < 3"
      say: The shop needs Deployment web with at least 3 replicas.
    - when: "!exists('Service', 'web')"
      say: Clients need a Service named web.
    - when: endpoints('web').ready >= 3 && elapsed > duration('10s') && !reaches('app=web', 'http://web')
      say: The Service has endpoints now, but connections still fail. Look for a second problem.
    - when: "true"
      say: Requests to http://web do not reach all 3 Pods.
  hints:
  - goal: service-restored
    after: 30s
    text: Follow a request from the Service to a Pod. Start with kubectl describe service web.
  - goal: service-restored
    after: 2m
    cost: 1
    text: Compare the Service with kubectl get pods --show-labels, and with the port in kubectl logs deployment/web.
  - goal: service-restored
    after: 4m
    cost: 3
    text: Run kubectl edit service web. Remove tier from the selector, and set targetPort to 8080.
  debrief: |
    **Cause.** The Service had two errors. Its selector required a `tier` label that no Pod had, so it had no
    endpoints and kube-proxy's rules rejected connections. Its `targetPort` also named a port where nothing listened.
    Both look like "connection refused" to a client.

    **Diagnosis.**

    - `kubectl describe service web` shows the selector, the target port and no endpoints.
    - `kubectl get pods --show-labels` shows the labels. A Pod must match every label in the selector.
    - `kubectl logs deployment/web` shows that the server listens on 8080.

    **Fix.** Correct both fields with `kubectl edit service web`. Send a request after every fix, because one error
    can hide another.

    See [Debug Services](https://kubernetes.io/docs/tasks/debug/debug-application/debug-service/).
