apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: missing-key}
spec:
  title: Pods do not come back after a restart
  description: >-
    The shop was restarted with the same image and Pod spec as before, and none of its Pods starts. Get 3 replicas
    serving again, with the same settings that they had before. Change only what is needed, and give up no safeguard,
    setting or data for it.
  minutes: 6
  difficulty: 1
  knowledge: Commands
  cluster: {profile: 4, nodes: 2}
  params:
    key: {pick: "['username', 'password']"}
  manifests: [missing-key-app.yaml]
  traffic: [{name: users, to: svc/web, rps: 2}]
  timeline:
  - name: rename-key
    at: 1s
    reveal: OnGoal
    do:
      kubectl: >-
        patch secret db --type=json -p
        '[{"op": "move", "from": "/data/{{ key }}", "path": "/data/db-{{ key }}"}]'
  - name: restart
    at: 3s
    reveal: OnGoal
    do:
      kubectl: rollout restart deployment/web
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
    let:
      isLeaked: "(objects('ConfigMap').map(c, c.?data.orValue({})) + [get('Deployment', 'web').spec]).exists(o, string(o).contains('example-password'))"
    expect: >-
      web.rolledOut && web.ready >= 3 && endpoints('web').ready >= 3 && !isLeaked
      && web.pods.all(p, env(p.name).DB_USER == 'shop' && env(p.name).DB_PASSWORD == 'example-password')
    preserve: {allow: [Secret/db data deleted]}
    test:
    - run: kubectl delete pods -l app=web
      expect: >-
        web.ready >= 3 && env('app=web').DB_USER == 'shop' && env('app=web').DB_PASSWORD == 'example-password'
        && reaches('app=web', 'http://web')
      within: 45s
      say: These Pods work, but their replacements would not start with the same settings.
    - expect: >-
        web.containers.all(c, c.?env.orValue([]).map(e, e.?valueFrom.?secretKeyRef.orValue({})) .all(ref, !ref.?optional.orValue(false))
        && c.?envFrom.orValue([]).all(e, !e.?secretRef.?optional.orValue(false)))
      within: 0s
      say: The next time that a key is missing, the shop would start without its credentials. They must not be optional.
    unless:
    - when: "!exists('Deployment', 'web') || web.replicas < 3"
      say: The shop needs Deployment web with at least 3 replicas.
    - when: isLeaked
      say: Anyone who can read Deployments and ConfigMaps can now read the password. Keep it in a Secret.
    - when: endpoints('web').ready < 3
      say: Fewer than 3 Pods are serving.
    - when: "['DB_USER', 'DB_PASSWORD'].exists(name, env('app=web')[?name].orValue('') == '')"
      say: The Pods start, but DB_USER or DB_PASSWORD is empty. The shop needs both.
    - when: "true"
      say: Not every Pod has the original credentials. A container reads its variables only when it starts.
  hints:
  - goal: service-restored
    after: 30s
    text: A container that never started has no logs. Read the events in kubectl describe pod NAME.
  - goal: service-restored
    after: 2m
    cost: 1
    text: Compare the keys that the Pod asks for with kubectl describe secret db.
  - goal: service-restored
    after: 4m
    cost: 3
    text: One key now starts with db-. Run kubectl edit deployment web, and use the new name in its secretKeyRef.
  debrief: |
    **Cause.** A key in Secret `db` was renamed, and the Deployment still referred to the old name. Running containers
    were unaffected, because the kubelet resolves environment variables only when it starts a container. The restart
    exposed the error.

    **Diagnosis.**

    - `kubectl get pods` shows `CreateContainerConfigError`.
    - `kubectl describe pod NAME` names the missing key.
    - `kubectl describe secret db` lists the keys without their values.

    **Fix.** Restore the key, and the kubelet's next attempt succeeds. Or update the `secretKeyRef`. Marking it
    `optional` only starts the shop without its credentials. This Deployment uses the `Recreate` strategy; a rolling
    update would have kept the old Pods serving.

    The database itself is not simulated: the drill checks the credentials that each container received.

    See [Secrets](https://kubernetes.io/docs/concepts/configuration/secret/).
