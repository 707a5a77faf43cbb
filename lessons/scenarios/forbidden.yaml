apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: forbidden}
spec:
  title: The pipeline cannot deploy a fix
  description: >-
    A third of the shop's requests fail. The fix is ready, and the release pipeline tries to deploy it every 15 seconds
    without success. Its output is in pipeline.log on your laptop. Get the pipeline working, with no more access than it
    needs. Change only what is needed, and give up no safeguard, setting or data for it.
  minutes: 7
  difficulty: 1
  knowledge: Commands
  cluster: {profile: 4, nodes: 2}
  params:
    subject:
      pick: >-
        ['--serviceaccount=default:deployer', '--serviceaccount=ci:deploy', '--user=deployer', '--user=ci:deployer']
  manifests:
  - storefront.yaml
  - name: pipeline.yaml
    text: |
      apiVersion: v1
      kind: Namespace
      metadata: {name: ci}
      ---
      apiVersion: v1
      kind: ServiceAccount
      metadata: {name: deployer, namespace: ci}
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata: {name: deployer}
      rules:
      - {apiGroups: [apps], resources: [deployments], verbs: [get, list, watch, patch]}
  traffic: [{name: users, to: svc/web, rps: 3}]
  timeline:
  - name: bind
    at: 0s
    reveal: OnGoal
    do: {kubectl: "create rolebinding deployer --role=deployer {{ subject }}"}
  - name: faulty-release
    at: 1s
    reveal: OnGoal
    do: {kubectl: set env deployment/web FAIL_PERCENT=33}
  - name: pipeline
    at: 3s
    every: 15s
    reveal: Never
    do:
      run: KUBECONFIG=/dev/null kubectl -s https://10.0.0.10:6443 --insecure-skip-tls-verify --token=$(kubectl create token deployer -n ci) set env deployment/web FAIL_PERCENT=0 > pipeline.log 2>&1 || true
  - name: alert
    when: traffic('users').failed > 3
    do: {say: "Alert: requests to the shop are failing, and the release pipeline reports errors."}
  let:
    web: deployment('web')
  goals:
  - name: pipeline-works
    since: pipeline
    within: 15m
    stable: 10s
    points: 10
    let:
      deployer: "'system:serviceaccount:ci:deployer'"
      isMinimal: >-
        permissions(deployer, '*').all(p, p.matches('^(get|list|watch|patch) deployments[.]apps( |$)'))
        && permissions(deployer, 'kube-system').size() == 0 && permissions(deployer, 'ci').size() == 0
    expect: >-
      can(deployer, 'patch', 'deployments.apps', 'default', 'web') && isMinimal
      && permissions('system:serviceaccount:ci:default').size() == 0 && web.rolledOut && web.ready >= 3
      && traffic('users', duration('5s')).success == 1
    preserve:
      allow:
      - Deployment/web env:FAIL_PERCENT
      - ServiceAccount|User/*deploy* revoke
      - ServiceAccount/ci/deployer grant:get|list|watch|patch:deployments.apps:default
    test:
    - run: KUBECONFIG=/dev/null kubectl -s https://10.0.0.10:6443 --insecure-skip-tls-verify --token=$(kubectl create token deployer -n ci) set env deployment/web RELEASE=next
      expect: web.rolledOut && env('app=web').RELEASE == 'next'
      within: 90s
      say: The shop works, but the pipeline could not deploy the next release.
    unless:
    - when: "!isMinimal"
      say: The pipeline now has more access than it needs. It only reads and patches Deployments in the namespace default.
    - when: permissions('system:serviceaccount:ci:default').size() > 0
      say: Other accounts have the pipeline's access too. Grant it to the pipeline's account alone.
    - when: can(deployer, 'patch', 'deployments.apps', 'default', 'web')
      say: The pipeline may patch the Deployment. Waiting for its next run and for 3 fixed Pods.
    - when: "!web.containers[0].?env.orValue([]).exists(e, e.value == '33')"
      say: You changed the Deployment by hand, but the next release would fail again.
    - when: "true"
      say: The pipeline has not deployed the fix.
  hints:
  - {goal: pipeline-works, after: 30s, text: "Run cat pipeline.log. The error names the user, the verb and the resource."}
  - {goal: pipeline-works, after: 2m, cost: 1, text: "Compare that user with the subjects in kubectl get rolebindings -o wide."}
  - goal: pipeline-works
    after: 4m
    cost: 3
    text: Run kubectl edit rolebinding deployer. The subject must be the ServiceAccount deployer in the namespace ci.
  debrief: |
    **Cause.** The RoleBinding named the wrong subject. The pipeline authenticates as
    `system:serviceaccount:ci:deployer`, and a subject must match that in kind, namespace and name. The API server
    does not check that a subject exists, so it accepted the binding without a warning.

    **Diagnosis.**

    - `cat pipeline.log` shows the exact user, verb and resource that were refused.
    - `kubectl get rolebindings -o wide` shows each binding's role and subjects.
    - `kubectl auth can-i patch deployments --as=system:serviceaccount:ci:deployer` tests the permission.

    **Fix.** Correct the subject with `kubectl edit rolebinding deployer`. The binding belongs in the namespace of the
    Deployment, even though the account is in another. In a real outage, deploy the fix by hand first. Guard the account's
    token: a user who can change a Deployment can mount any Secret and use any ServiceAccount of its namespace.

    See [Referring to subjects](https://kubernetes.io/docs/reference/access-authn-authz/rbac/#referring-to-subjects).
