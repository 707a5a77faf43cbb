title: Scaling has no effect
competencies: [A4.2]
track: cluster
minutes: 6
alone: true
host: control-plane
variables:
  fault:
  - {file: kube-controller-manager, right: "controllers=", wrong: "controllers=-replicaset,"}
  - {file: kube-controller-manager, right: "controllers=", wrong: "controllers=-deployment,"}
  - {file: kube-controller-manager, right: "cluster-cidr=", wrong: "pod-cidr="}
  - {file: kube-scheduler, right: "- kube-scheduler", wrong: "- kube-schedule"}
  replicas: [3, 4]
deployments: [{name: <<app>>}]
setup:
- node: control-plane
  line: sed -i 's#<<fault.right>>#<<fault.wrong>>#' /etc/kubernetes/manifests/<<fault.file>>.yaml
- sleep 25 && kubectl scale deployment <<app>> --replicas=<<replicas>>
text: The Deployment `<<app>>` was scaled to <<replicas>> replicas, but still has one running Pod. Repair the cause, so that this and other Deployments scale again.
docs: [https://kubernetes.io/docs/concepts/overview/components/, https://kubernetes.io/docs/tasks/debug/debug-cluster/]
checks:
- text: The Deployment has <<replicas>> ready Pods, and a new Deployment starts.
  expect: <<workload>>.ready == <<replicas>>
  test:
  - run: kubectl -n <<ns>> create deployment orrery-new --image=orrery.dev/server:1
    expect: deployment('orrery-new', '<<ns>>').ready == 1
    within: 30s
    say: A new Deployment gets no running Pod.
  - run: kubectl create namespace orrery-new && sleep 2 && kubectl -n orrery-new create job trial --image=busybox:1.37 -- true
    expect: pods('', 'orrery-new').size() > 0
    say: Deployments work again, but other controllers do not run.
  - node: control-plane
    run: kubeadm token create orrery.0123456789abcdef
    expect: "'jws-kubeconfig-orrery' in get('ConfigMap', 'cluster-info', 'kube-public').data"
    say: Nodes can no longer join, because the controller `bootstrapsigner` does not run. The default list of controllers leaves it out.
  - run: |
      echo '{apiVersion: v1, kind: Node, metadata: {name: orrery-new} }' | kubectl create -f -
    expect: get('Node', 'orrery-new').spec.podCIDR.startsWith('10.244.')
    say: A new Node gets no range from the cluster's Pod network.
hint: Run `kubectl get replicasets,pods`. Missing Pods point to the controller manager, and Pods without a node to the scheduler.
explanation: >-
  Follow the chain: the Deployment controller scales the ReplicaSet, the ReplicaSet controller creates Pods, and the scheduler
  binds them. The first missing step names the component. `<<fault.file>>.yaml` had `<<fault.wrong>>` instead of `<<fault.right>>`.
solution:
- node: control-plane
  line: sed -i 's#<<fault.wrong>>#<<fault.right>>#' /etc/kubernetes/manifests/<<fault.file>>.yaml
- kubectl rollout status deployment <<app>>
wrong:
- why: Bypasses the scheduler
  run: |
    kubectl patch deployment <<app>> -p 'spec: {template: {spec: {nodeName: node-1}}}'
- why: Also stops giving Nodes their Pod ranges
  edit: {"sed -i ": "sed -i s/allocate-node-cidrs=true/allocate-node-cidrs=false/ /etc/kubernetes/manifests/kube-controller-manager.yaml; sed -i "}
- why: Also removes the list of controllers
  edit: {"sed -i ": "sed -i /--controllers=/d /etc/kubernetes/manifests/kube-controller-manager.yaml; sed -i "}
- why: Puts a repaired copy beside the broken manifest
  edit: {"sed -i ": "sed ", <<fault.file>>.yaml: <<fault.file>>.yaml > /etc/kubernetes/manifests/z.yaml}
