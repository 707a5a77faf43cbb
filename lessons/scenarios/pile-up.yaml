apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: pile-up}
spec:
  title: The shop's containers keep dying
  description: >-
    The shop shares its only node with a CI system. Nobody has changed the shop, yet its containers start to die. Keep
    both replicas ready and the node healthy for two and a half minutes, while CI still runs its tests every minute.
    Change only what is needed, and give up no safeguard, setting or data for it.
  minutes: 12
  difficulty: 3
  knowledge: Commands
  cluster: {profile: 4, nodes: 1, nodeSize: {memory: 2Gi}}
  params:
    build: {pick: "[412, 587, 733]"}
  manifests: [pile-up-app.yaml]
  traffic: [{name: users, to: svc/web, rps: 1}]
  timeline:
  - name: failed-build
    at: 1s
    reveal: OnGoal
    do: {kubectl: "create job preview-{{ build }} -n ci --from=cronjob/preview"}
  - name: retry
    at: 6s
    reveal: OnGoal
    do: {kubectl: "create job preview-{{ build }}-retry-1 -n ci --from=cronjob/preview"}
  - name: retry-again
    at: 11s
    reveal: OnGoal
    do: {kubectl: "create job preview-{{ build }}-retry-2 -n ci --from=cronjob/preview"}
  - name: alert
    when: traffic('users').failed > 3
    do: {say: "Alert: requests to the shop are failing."}
  let:
    web: deployment('web')
  goals:
  - name: service-restored
    within: 15m
    stable: 150s
    points: 10
    let:
      preview: get('CronJob', 'preview', 'ci')
      job: preview.spec.jobTemplate.spec
      hasPressure: "'node.kubernetes.io/memory-pressure' in node('node-1').taints"
    expect: >-
      endpoints('web').ready >= 2 && web.containers.exists(c, '300M' in c.?command.orValue([])) && !hasPressure
      && runsLike(preview, '* * * * *') && (pods('', 'ci').exists(p, p.phase == 'Running')
      || events('Started').exists(e, e.regarding.contains('preview') && e.age < duration('2m')))
    preserve:
      allow:
      - CronJob/preview command
      - ResourceQuota|LimitRange/* created
      - ServiceAccount/ci/* grant:get|list|watch|delete*:jobs.batch|pods:ci
    test:
    - &next-run
      let: {old: "pods('app=preview', 'ci').filter(p, p.phase != 'Pending').map(p, p.name)"}
      expect: >-
        pods('app=preview', 'ci').filter(p, !(p.name in old) && !p.terminating && p.phase != 'Pending'
        && p.reason != 'OOMKilled' && logs(p.name, 'ci').contains('Tests failed')).size() >= 5
      within: 75s
      stable: 10s
      say: >-
        Later runs of CI cannot run their tests every minute. They wait for old ones, find no room for their 5 Pods, or
        are stopped as soon as they start.
    - *next-run
    - *next-run
    - expect: >-
        endpoints('web').ready >= 2 && !hasPressure
        && pods('app=preview', 'ci').filter(p, p.phase == 'Running').size() <= 20
      stable: 2m
      say: The Jobs pile up more slowly, but the node would run out of memory again.
    unless:
    - when: "!exists('Deployment', 'web') || web.replicas < 2"
      say: The shop needs Deployment web with at least 2 replicas.
    - when: "!web.containers.exists(c, '300M' in c.?command.orValue([]))"
      say: The shop needs its cache, at its full size.
    - when: "!exists('CronJob', 'preview', 'ci') || !runsLike(preview, '* * * * *')"
      say: Stopping CI buys time, but it must run every minute again. Put a bound on what it leaves running.
    - when: >-
        elapsed > duration('20s') && !exists('Job', 'preview-' + string(build), 'ci')
        && preview.spec.concurrencyPolicy == 'Allow' && !has(job.activeDeadlineSeconds)
        && !has(job.template.spec.activeDeadlineSeconds) && objects('ResourceQuota', '', 'ci').size() == 0
      say: The old Jobs are gone, but nothing stops new ones from piling up.
    - when: hasPressure && pods('app=preview', 'ci').filter(p, p.phase == 'Running').size() <= 5
      say: The node keeps its taint until 5 minutes after memory was last short. Wait for that, or restart its kubelet.
    - when: "true"
      say: Both replicas must stay ready, on a healthy node, for two and a half minutes while CI runs.
  hints:
  - goal: service-restored
    after: 30s
    text: A container without a limit is OOMKilled when its node runs out of memory. Try kubectl top nodes and kubectl top pods -A.
  - goal: service-restored
    after: 2m
    cost: 1
    text: Run kubectl get cronjobs,jobs -n ci, and read the log of one Job. When do these Pods end?
  - goal: service-restored
    after: 4m
    cost: 3
    text: >-
      Run kubectl edit cronjob preview -n ci, and set concurrencyPolicy to Replace. Then run kubectl delete jobs --all
      -n ci. The node accepts Pods again 5 minutes later, or after systemctl restart kubelet on node-1.
  debrief: |
    **Cause.** Failed CI runs kept their Pods for debugging, and every retry added more. None requested memory, so the
    scheduler saw an empty node and placed them all. When memory ran out, the shop suffered first: it had no requests
    either, and its containers were the largest.

    **Diagnosis.**

    - `kubectl get events` shows `SystemOOM` or `Evicted`. These point at the node, not at a container's limit.
    - `kubectl top nodes` shows the node nearly full, while `kubectl describe node node-1` shows almost nothing requested.
    - `kubectl top pods -A` and `kubectl get jobs -n ci` show where the memory went.

    **Fix.** Delete the old Jobs, and make the new ones end, with `concurrencyPolicy: Replace` or
    `activeDeadlineSeconds`. A ResourceQuota or `Forbid` alone protects the node, but one run that never ends then
    blocks all later ones. Also give both workloads memory requests. The scheduler then leaves surplus Pods
    Pending, and the kubelet evicts the shop last.

    **The real incident.** In January 2026, an instance of Wikimedia's Catalyst ran out of memory and was down for 45
    minutes. The probable cause was over 200 Pods from CI, where failed demos were kept for three days. Read [the
    report](https://wikitech.wikimedia.org/wiki/Catalyst/Incidents/2026-01-29). The CronJob, the shop and all sizes here
    are invented, and the machine stays up.
