apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: certificates}
spec:
  title: kubectl fails, but the shop still runs
  description: >-
    This cluster has run for a year without an upgrade. Since this morning every kubectl command fails, although
    customers can still use the shop. Bring the whole control plane back, then scale Deployment web to 4 replicas.
    Change only what is needed, and give up no safeguard, setting or data for it.
  minutes: 12
  difficulty: 3
  knowledge: Commands
  cluster: {profile: 4, nodes: 2, provider: bare-metal}
  params:
    expired: {pick: "['all', 'clients']"}
  manifests: [storefront.yaml]
  traffic: [{name: users, to: svc/web, rps: 2}]
  timeline:
  - name: expire-all
    when: expired == 'all'
    reveal: OnGoal
    fault: {kind: CertificatesExpired}
  - name: expire-clients
    when: expired == 'clients'
    reveal: OnGoal
    fault:
      kind: CertificatesExpired
      with: {certificates: [apiserver-etcd-client, controller-manager.conf, scheduler.conf]}
  openWhen: elapsed > duration('2s')
  let:
    web: deployment('web')
  goals:
  - name: writes-succeed
    within: 25m
    stable: 15s
    points: 5
    expect: >-
      elapsed > duration('30s') && lease('control-plane').age < duration('15s')
      && !file('laptop', '.kube/config').text.contains('insecure-skip-tls-verify: true')
    preserve: {}
    test:
    - run: kubectl create configmap write-test
      say: The API server runs, but kubectl on the laptop cannot write to it yet.
    - node: control-plane
      run: kubeadm certs check-expiration
      expect: "!output.contains('<invalid>') && !output.contains('MISSING')"
      within: 0s
      say: Some certificates are still expired, or missing. `kubeadm certs check-expiration` lists them.
    unless:
    - when: "file('laptop', '.kube/config').text.contains('insecure-skip-tls-verify: true')"
      say: kubectl on the laptop no longer verifies the API server's certificate. Restore its certificate authority.
    - when: "true"
      say: The API server does not accept writes yet.
  - name: shop-scales
    within: 25m
    stable: 10s
    points: 5
    expect: web.replicas == 4 && web.ready == 4 && !has(web.podSpec.nodeName)
    preserve: {}
    test:
    - run: kubectl scale deployment web --replicas=5
      expect: web.ready == 5
      within: 45s
      say: Four Pods run, but a fifth would not start by itself. The controller manager and the scheduler must both work.
    unless:
    - when: lease('control-plane').age >= duration('15s')
      say: Nothing can be scaled until the API server works.
    - when: "!exists('Deployment', 'web') || web.replicas != 4"
      say: Deployment web needs 4 replicas.
    - when: has(web.podSpec.nodeName)
      say: Setting nodeName works around the problem for one workload only. Remove it and repair the cause.
    - when: pods('app=web').size() < 4
      say: The Deployment asks for 4 replicas, but the fourth Pod has not been created. Which component creates it?
    - when: pods('app=web').exists(p, p.node == '')
      say: The new Pod exists, but has not been assigned to a node. Which component assigns it?
    - when: "true"
      say: The new Pod is not ready yet.
  hints:
  - goal: writes-succeed
    after: 45s
    text: >-
      Without the API, read logs on the machine. Choose Open a shell from the control-plane machine's menu, find the
      API server with crictl ps -a, and run crictl logs ID.
  - goal: writes-succeed
    after: 3m
    cost: 1
    text: The API server's TLS handshake with etcd fails. Run kubeadm certs check-expiration.
  - goal: shop-scales
    after: 6m
    cost: 3
    text: >-
      Run kubeadm certs renew all. Then restart etcd, kube-apiserver, kube-controller-manager and kube-scheduler: move
      their manifests out of /etc/kubernetes/manifests, wait 20 seconds, and move them back.
  debrief: |
    **Cause.** The certificates that kubeadm issues are valid for one year. After they expired, the API server's TLS
    handshake with etcd failed, so it exited and was restarted again and again. The shop kept running, because
    containers and Service rules do not depend on the control plane.

    **Diagnosis.**

    - `crictl ps -a` on the control plane machine shows the API server's restarts, and `crictl logs ID` shows
      that the connection to etcd fails because a certificate has expired.
    - `kubeadm certs check-expiration` lists every certificate with its end date.

    **Fix.** `kubeadm certs renew all` writes new files, but not every component reloads its certificates, so restart
    all four. The controller manager and the scheduler log `Unauthorized` until you do. `kubectl delete pod`
    does not restart a static Pod: move its manifest away and back, or stop its container with `crictl stop`. If you
    use a copy of `admin.conf`, copy it again.

    **Prevention.** `kubeadm upgrade` renews the certificates, so upgrade at least once a year, and alert on their end
    dates.

    Based on an [incident report by StackOverdrive](https://www.stackoverdrive.com/kubernetes-emergency-post-mortem/).
    See [Certificate management with kubeadm](https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-certs/).
