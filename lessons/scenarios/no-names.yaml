apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: no-names}
spec:
  title: Nobody finds the shop
  description: >-
    All Pods of the shop are ready, and its Service leads to them. Yet users complain: they do not even get as far as a connection. Find out what is
    missing, and bring it back.
  seed: 3
  cluster: {zones: 3, nodesPerZone: 1}
  manifests: [shop.yaml]
  traffic: [{name: users, to: svc/web, rps: 5}]
  timeline:
  - name: tidy-up
    at: 10s
    do: {kubectl: scale deployment/coredns -n kube-system --replicas=0}
    reveal: OnGoal
  - name: complaint
    when: traffic('users').failed > 5
    do: {say: "Users can't reach the shop any more: {{ traffic('users').failed }} requests have failed."}
  goals:
  - name: names-again
    since: tidy-up
    within: 5m
    stable: 10s
    expect: endpoints('kube-dns', 'kube-system').ready >= 1
    points: 6
    unless:
    - when: endpoints('web').ready == 6
      say: The shop is well and its addresses work. What do users ask before they have an address?
  - name: shop-unharmed
    mode: AtEnd
    expect: endpoints('web').ready >= 6
    points: 4
    unless:
    - when: "true"
      say: Nothing was wrong with the shop itself, and now its Service leads to fewer Pods than before.
  hints:
  - {goal: names-again, after: 45s, text: "Try curl with the Service's name, and with its address: kubectl get service web"}
  - {goal: names-again, after: 120s, cost: 2, text: "The cluster's own Deployments are in another namespace: kubectl get deployments -A"}
