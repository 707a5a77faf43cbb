apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: all-deleted}
spec:
  title: The shop has disappeared
  description: >-
    Every request to web.shop fails, and kubectl finds no Pods in the namespace shop. Bring the shop back with 3
    replicas, so that it stays up and can be deployed as usual. Your team keeps an operations log in ops.log, in your
    home directory. Change only what is needed, and give up no safeguard, setting or data for it.
  minutes: 8
  difficulty: 2
  knowledge: Commands
  cluster: {profile: 4, nodes: 2}
  params:
    rendered: {pick: "['<no value>', '.Values.namespaces', '$NAMESPACES']"}
  manifests: [storefront-namespace.yaml, all-deleted-pipeline.yaml]
  traffic: [{name: users, to: svc/web.shop, rps: 2}]
  timeline:
  - name: render-template
    at: 1s
    reveal: OnGoal
    do: {patch: {object: configmap/pipeline, namespace: platform, with: {data: {namespaces: "{{ rendered }}"}}}}
  - name: log-change
    at: 1s
    reveal: Never
    do:
      run: echo "$(date) merged 'Tidy up templates', updated configmap/pipeline in platform" >> ops.log
  - name: prune
    when: >-
      get('ConfigMap', 'pipeline', 'platform').data.?paused.orValue('') != 'true'
      && !get('ConfigMap', 'pipeline', 'platform').data.?namespaces.orValue('').matches(r'(^|,)\s*shop\s*(,|$)')
      && get('Namespace', 'shop').status.phase == 'Active'
    every: 20s
    reveal: OnGoal
    do:
      run: kubectl delete namespace shop --wait=false && echo "$(date) pipeline pruned shop" >> ops.log
  - name: deploy
    when: >-
      elapsed > duration('5s') && get('ConfigMap', 'pipeline', 'platform').data.?paused.orValue('') != 'true'
      && get('ConfigMap', 'pipeline', 'platform').data.?namespaces.orValue('').matches(r'(^|,)\s*shop\s*(,|$)')
      && (!exists('Namespace', 'shop') || get('Namespace', 'shop').status.phase == 'Active')
    every: 20s
    reveal: OnGoal
    do: {apply: storefront-namespace.yaml}
  - name: alert
    when: traffic('users').failed > 3
    do: {say: "Alert: requests to the shop are failing."}
  goals:
  - name: service-restored
    within: 15m
    stable: 10s
    points: 10
    let:
      settings: get('ConfigMap', 'pipeline', 'platform').data
    expect: >-
      get('Namespace', 'shop').status.phase == 'Active' && endpoints('web', 'shop').ready >= 3
      && settings.?paused.orValue('') != 'true' && settings.?namespaces.orValue('').matches(r'(^|,)\s*shop\s*(,|$)')
      && traffic('users', duration('3s')).success == 1
    preserve: {allow: [ConfigMap/pipeline data, ValidatingAdmissionPolicyBinding/* created]}
    test:
    - run: kubectl -n shop delete deployment web
      expect: deployment('web', 'shop').ready >= 3
      within: 1m
      say: The shop runs, but the pipeline cannot deploy it.
    unless:
    - when: "!exists('ConfigMap', 'pipeline', 'platform')"
      say: The pipeline cannot run without ConfigMap pipeline in platform. Recreate it with a namespaces key.
    - when: settings.?paused.orValue('') == 'true'
      say: Pausing the pipeline is a good first step, but nothing can be deployed until you repair and resume it.
    - when: >-
        !settings.?namespaces.orValue('').matches(r'(^|,)\s*shop\s*(,|$)')
        && file('laptop', 'ops.log').text.split('pruned').size() > 2
      say: What you recreated was deleted again. Find out what deletes it.
    - when: "true"
      say: The shop is not back for good yet.
  hints:
  - goal: service-restored
    after: 30s
    text: What changed just before the outage? Run kubectl get namespaces and cat ops.log.
  - goal: service-restored
    after: 2m
    cost: 1
    text: "Read the pipeline's input: kubectl describe configmap pipeline -n platform."
  - goal: service-restored
    after: 4m
    cost: 3
    text: >-
      Run kubectl edit configmap pipeline -n platform, and set namespaces to shop. The pipeline then deploys the shop
      again.
  debrief: |
    **Cause.** A template error put a placeholder in the pipeline's list of namespaces. The pipeline treated the list
    as the desired state and deleted `shop`, with everything in it. Anything recreated by hand was deleted on its next
    run.

    **Diagnosis.**

    - `kubectl get namespaces` shows that the whole namespace is gone.
    - `cat ops.log` shows a configuration change just before the deletion. On a real cluster, the audit log records
      who deleted what.
    - `kubectl describe configmap pipeline -n platform` shows the bad value.

    **Fix.** Correct the automation's input, and let it redeploy. That restores objects, but not stored data. Test
    rendered configuration, and require approval before automation deletes a namespace.

    **The real incident.** In August 2021, a template change that was meant to have no effect deleted the services
    behind Skyscanner's site worldwide, causing an outage of four and a half hours. Read [Skyscanner's
    report](https://medium.com/@SkyscannerEng/how-a-couple-of-characters-brought-down-our-site-356ccaf1fbc3). This
    drill has one namespace, a scripted pipeline, and a ConfigMap in place of a repository.
