apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: shutdown}
spec:
  title: A few requests fail with every release
  description: >-
    A pipeline releases the shop every 40 seconds. Each rollout succeeds, but a few requests fail along the way. Get
    through a full minute without a failed request, with 3 replicas and with releases still going out. Change only what
    is needed, and give up no safeguard, setting or data for it.
  minutes: 10
  difficulty: 2
  knowledge: Commands
  cluster: {profile: 4, nodes: 2}
  params:
    latency: {pick: "[900, 1200, 1500]"}
  manifests: [shutdown-app.yaml]
  traffic: [{name: users, to: svc/web, rps: 3}]
  timeline:
  - name: release
    at: 2s
    every: 40s
    reveal: Always
    do:
      kubectl: set env deployment/web LATENCY_MS={{ latency }} RELEASED="$(date)"
  # The shop's monitoring, which the learner can read.
  - name: count-failures
    when: get('ConfigMap', 'monitoring').data.failedRequests != string(traffic('users').failed)
    every: 2s
    reveal: Never
    do:
      kubectl: >-
        patch configmap monitoring -p '{"data": {"failedRequests": "{{ traffic('users').failed }}"}}'
  - name: alert
    when: traffic('users').failed > 0
    do: {say: "Alert: requests failed during a release."}
  let:
    web: deployment('web')
  goals:
  - name: clean-releases
    within: 20m
    stable: 10s
    points: 10
    expect: >-
      elapsed > duration('50s') && traffic('users', duration('50s')).success == 1 && web.ready >= 3
      && !get('Deployment', 'web').spec.?paused.orValue(false)
    preserve: {allow: [Deployment/web env:LATENCY_MS|SHUTDOWN settings:terminationGracePeriodSeconds, ConfigMap/monitoring data]}
    test:
    - traffic: {name: more, to: svc/web, rps: 20}
      let: {old: "web.pods.map(p, p.name)"}
      run: kubectl set env deployment/web LATENCY_MS={{ latency }} RELEASED=next
      expect: "!pods().exists(p, p.name in old)"
      within: 3m
      say: No request fails, but releases no longer replace the Pods.
    - wait: 3s
      expect: traffic('more').failed == 0
      within: 0s
      say: That minute was luck. Under more load, {{ traffic('more').failed }} requests fail during a release.
    unless:
    - when: "!exists('Deployment', 'web') || web.replicas < 3"
      say: The shop needs Deployment web with at least 3 replicas.
    - when: get('Deployment', 'web').spec.?paused.orValue(false)
      say: Pausing the Deployment stops the releases. They have to keep going out.
    - when: >-
        web.containers.exists(c, c.?lifecycle.?preStop.hasValue()
        || c.?env.orValue([]).exists(e, e.name == 'SHUTDOWN' && e.?value.orValue('') == 'never'))
      say: Waiting for a minute of releases without errors. Pods created before your change can still drop requests.
    - when: "!web.containers[0].env.exists(e, e.?value.orValue('') == 'abrupt')"
      say: The server now finishes its open requests, but it refuses new ones that can still be routed to it.
    - when: "true"
      say: Releases still drop requests.
  hints:
  - goal: clean-releases
    after: 30s
    text: Watch kubectl get pods -w next to the traffic. Do requests fail when a Pod starts, or when one stops?
  - goal: clean-releases
    after: 2m
    cost: 1
    text: >-
      A Pod gets SIGTERM, the signal to stop, while its endpoint is still being removed. Read kubectl explain
      pod.spec.containers.lifecycle.preStop.
  - goal: clean-releases
    after: 4m
    cost: 3
    text: >-
      Delay SIGTERM: kubectl patch deployment web -p
      '{"spec":{"template":{"spec":{"containers":[{"name":"web","lifecycle":{"preStop":{"sleep":{"seconds":5}}}}]}}}}'
  debrief: |
    **Cause.** When a Pod is deleted, the kubelet stops its containers while proxies are still removing its endpoint.
    Neither waits for the other. This server exited as soon as it got SIGTERM, so it dropped its open requests and any
    that were still routed to it.

    **Diagnosis.**

    - `kubectl get events -w` shows `Killing` at the moments when requests fail.
    - `kubectl get deployment web -o yaml` shows `SHUTDOWN=abrupt` and no `preStop` hook.

    **Fix.** Keep serving until traffic has moved away: add a `preStop` sleep, or have the server continue after
    SIGTERM. `terminationGracePeriodSeconds` must cover that time. Finishing only the open requests is not enough.

    **The real incident.** Ravelin saw occasional 502 errors on GKE because its ingress kept sending requests to Pods
    that had received SIGTERM. Read [Phil Pearl's account](https://philpearl.github.io/post/k8s_ingress/). This drill
    has no ingress. A Service reacts much faster, so the drill uses slow requests and an abrupt exit to make the
    errors visible.
