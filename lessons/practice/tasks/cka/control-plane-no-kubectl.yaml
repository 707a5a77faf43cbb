title: kubectl cannot connect
competencies: [A4.2]
track: cluster
minutes: 7
alone: true
host: control-plane
variables:
  fault:
  - {file: kube-apiserver, right: "-etcd-servers=", wrong: "-etcd-server="}
  - {file: kube-apiserver, right: pki/sa.pub, wrong: pki/sa.pem}
  - {file: kube-apiserver, right: "kube-apiserver:v", wrong: "kube-apiserver:"}
  - {file: etcd, right: etcd/server.key, wrong: etcd/serving.key}
deployments: [{name: <<app>>}]
setup:
- kubectl label namespace <<ns>> example.com/deployment=$(kubectl get deployment <<app>> -o jsonpath='{.metadata.uid}')
- node: control-plane
  line: sed -i 's#<<fault.right>>#<<fault.wrong>>#' /etc/kubernetes/manifests/<<fault.file>>.yaml
- sleep 40
text: Every `kubectl` command fails, while the applications still run. Repair the cluster without losing its objects.
docs: [https://kubernetes.io/docs/tasks/debug/debug-cluster/crictl/]
checks:
- text: The API server answers, and the existing Deployment `<<app>>` can be scaled.
  expect: >-
    reaches('laptop', 'control-plane:6443') && <<workload>>.object.metadata.uid == get('Namespace', '<<ns>>').metadata.labels['example.com/deployment']
  test:
  - run: kubectl -n <<ns>> scale deployment <<app>> --replicas=2
    expect: <<workload>>.ready == 2
    within: 90s
    say: The Deployment cannot be scaled.
  - run: |
      curl -fsk -H "Authorization: Bearer $(kubectl -n <<ns>> create token default)" https://control-plane:6443/api
    say: The API server does not accept the tokens of ServiceAccounts.
hint: "Without the API server, ask the node itself: `crictl ps -a`, `crictl logs` and `journalctl -u kubelet`."
explanation: >-
  Without the API, read `crictl ps -a`, `crictl logs` and `journalctl -u kubelet` on the node. `<<fault.file>>.yaml` in
  `/etc/kubernetes/manifests` had `<<fault.wrong>>` instead of `<<fault.right>>`. The kubelet replaces a static Pod when its file changes.
solution:
- node: control-plane
  line: sed -i 's#<<fault.wrong>>#<<fault.right>>#' /etc/kubernetes/manifests/<<fault.file>>.yaml
- sleep 60
wrong:
- why: Also switches authorization off
  edit: {"sed -i ": "sed -i s/Node,RBAC/AlwaysAllow/ /etc/kubernetes/manifests/kube-apiserver.yaml; sed -i "}
- {why: Restarts the kubelet, run: ssh control-plane systemctl restart kubelet}
- {why: Creates the Deployment again, edit: {sleep 60: sleep 60; kubectl delete deployment <<app>>; kubectl create deployment <<app>> --image=orrery.dev/server:1}}
- why: Puts a repaired copy beside the broken manifest
  edit: {"sed -i ": "sed ", <<fault.file>>.yaml: <<fault.file>>.yaml > /etc/kubernetes/manifests/z.yaml}
