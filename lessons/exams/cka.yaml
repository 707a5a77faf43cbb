apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: cka}
spec:
  title: Practice exam in the style of the CKA
  description: |-
    You administer the cluster of an observatory, which has three control plane nodes. Several things in it are broken, and some take a minute to show. Take the 16 tasks in any order. Work on the laptop, and open a root shell on a machine with `ssh NAME`. `k` is short for `kubectl`, and `vi` opens a file in the editor.

    Change only what is needed. Everything else must keep its image, command, settings, replicas, safeguards and data. Add no privileges or permissions that were not asked for, and no substitute for an application.

    These are Orrery's own tasks, weighted like the domains of the CKA curriculum. This exam is not affiliated with or endorsed by the CNCF or the Linux Foundation, and its score does not predict yours.
  minutes: 120
  passPercent: 66
  exam: {allow: [solutions]}
  cluster: {profile: 4, zones: 1, nodes: 4, controlPlanes: 3}
  params:
    batch: {pick: "lists.range(900)"}
  manifests: [cka-cluster.yaml]
  timeline:
  # The seed names the nightly Pods, so that the answer has to be measured.
  - name: nightly-1
    at: 0s
    reveal: Never
    do:
      kubectl: >-
        -n analysis run stack-{{ 100 + (batch + 310) % 900 }} --image=polinux/stress -l queue=nightly
        --overrides='{"spec": {"nodeSelector": {"kubernetes.io/hostname": "node-1"} } }'
        --command -- stress --vm 1 --vm-bytes 80M --vm-hang 0
  - name: nightly-2
    at: 0s
    reveal: Never
    do:
      kubectl: >-
        -n analysis run stack-{{ 100 + batch }} --image=polinux/stress -l queue=nightly
        --overrides='{"spec": {"nodeSelector": {"kubernetes.io/hostname": "node-1"} } }'
        --command -- stress --vm 1 --vm-bytes 150M --vm-hang 0
  - name: nightly-3
    at: 0s
    reveal: Never
    do:
      kubectl: >-
        -n analysis run stack-{{ 100 + (batch + 577) % 900 }} --image=polinux/stress -l queue=nightly
        --overrides='{"spec": {"nodeSelector": {"kubernetes.io/hostname": "node-1"} } }'
        --command -- stress --vm 1 --vm-bytes 40M --vm-hang 0
  - name: gateway-api
    at: 0s
    reveal: Never
    do:
      kubectl: >-
        apply -f /opt/addons/gateway.yaml && kubectl -n gateway-system patch deployment gateway-controller
        -p '{"spec": {"template": {"spec": {"nodeSelector": {"kubernetes.io/hostname": "node-1"} } } } }'
  - {name: answers, at: 0s, reveal: Never, do: {run: mkdir -p ~/answers}}
  - name: records
    at: 0s
    reveal: Never
    do: {run: {node: node-1, line: mkdir -p /srv/records && echo 'comet sighted at 02:14' > /srv/records/log.txt}}
  - name: kubelet
    at: 0s
    reveal: Never
    do:
      run:
        node: node-2
        line: sed -i 's#pki/ca.crt#pki/cluster-ca.crt#' /var/lib/kubelet/config.yaml; systemctl restart kubelet
  - name: old-release
    at: 0s
    reveal: Never
    do:
      run:
        node: node-3
        line: |
          set -e
          sed -i 's/v1.36/v1.35/' /etc/apt/sources.list.d/kubernetes.list
          apt-get update
          apt-get install -y --allow-downgrades --allow-change-held-packages kubeadm=1.35.7-1.1 kubelet=1.35.7-1.1 kubectl=1.35.7-1.1
          apt-mark hold kubeadm kubelet kubectl
          systemctl restart kubelet
  - name: spare-machine
    at: 0s
    reveal: Never
    do: {run: {shell: spare, line: ssh node-4 kubeadm reset --force && kubectl delete node node-4}}
  - name: scheduler
    at: 0s
    reveal: Never
    do:
      run:
        node: control-plane-2
        line: sed -i 's#--kubeconfig=/etc/kubernetes/scheduler.conf#--kubeconfig=/etc/kubernetes/kube-scheduler.conf#' /etc/kubernetes/manifests/kube-scheduler.yaml
  - name: api-server
    at: 5s
    reveal: Never
    do:
      run:
        node: control-plane-3
        line: sed -i 's#127.0.0.1:2379#127.0.0.1:2397#' /etc/kubernetes/manifests/kube-apiserver.yaml
  # The task upgrade asks whether this step has run.
  - name: drained
    when: >-
      node('node-3').object.status.nodeInfo.kubeletVersion.startsWith('v1.35.')
      && [deployment('guider', 'imaging').pods].all(pods, pods.size() > 0 && pods.all(p, p.node != 'node-3'))
    reveal: Never
    do: {focus: []}
  tasks:
  - name: node
    title: A node is not ready
    domain: &troubleshooting Troubleshooting
    text: The Node `node-2` stopped reporting after a configuration change. Find the cause and repair it, so that the Node is Ready and accepts Pods.
    preserve: {scope: [node-2]}
    checks:
    - text: The kubelet of `node-2` sends heartbeats, and the Node is Ready and runs new Pods.
      points: 7
      expect: >-
        node('node-2').ready == 'True' && !node('node-2').unschedulable && lease('node-2').age < duration('15s')
        && node('node-2').taints.size() == 0
      test:
      - fault: {kind: NodeCrash, target: {names: [node-2]}, duration: 1s}
        wait: 20s
        expect: lease('node-2').age < duration('15s')
        within: 1m
        say: The kubelet would not come back after a reboot.
      - pod: {node: node-2}
        run: cat /etc/resolv.conf
        say: "`kubectl exec` does not work for a Pod on `node-2`."
      - expect: output.contains('nameserver 10.96.0.10') && output.contains('svc.cluster.local')
        within: 0s
        say: The kubelet no longer gives Pods the cluster's DNS settings.
    explanation: "`journalctl -u kubelet` on the node shows that the kubelet exits because its client CA file does not exist. It reads its configuration only when it starts."
    solution:
    - node: node-2
      line: |
        sed -i 's#cluster-ca.crt#ca.crt#' /var/lib/kubelet/config.yaml
        systemctl restart kubelet

  - name: scheduler
    title: A control plane Pod keeps restarting
    domain: *troubleshooting
    text: A component on `control-plane-2` keeps restarting. The cluster still works, because another replica is the leader. Find the component and repair it, so that it can take over from the others.
    preserve: {scope: [control-plane-2]}
    checks:
    - text: The scheduler on `control-plane-2` is ready, and takes over when the others stop.
      points: 6
      expect: >-
        pods('component=kube-scheduler', 'kube-system').exists(p, p.node == 'control-plane-2' && p.ready)
        && reaches('kube-scheduler-control-plane-2', '127.0.0.1:10259', 'kube-system')
      test:
      - fault: {kind: NodeCrash, target: {names: [control-plane-2]}, duration: 1s}
        wait: 10s
        expect: reaches('node/control-plane-2', '127.0.0.1:10259') && etcd().healthy == 3
        within: 1m
        say: The scheduler would not come back after a reboot.
      - fault: {kind: SchedulerDown, target: {names: [control-plane-3]}}
      - fault: {kind: NodeCrash, target: {names: [control-plane-1]}}
        wait: 20s
        expect: get('Lease', 'kube-scheduler', 'kube-system').spec.holderIdentity.startsWith('control-plane-2')
        within: 1m
        say: When `control-plane-1` fails and no other scheduler runs, this one does not become the leader.
      - run: kubectl run orrery-unplaced --image=busybox:1.37 -- sleep 60
        expect: has(get('Pod', 'orrery-unplaced').spec.nodeName)
        within: 1m
        say: Without the other two schedulers, a new Pod gets no node.
    explanation: "`kubectl -n kube-system logs kube-scheduler-control-plane-2` names a kubeconfig that does not exist. It is a static Pod, so edit its manifest on the node; deleting the mirror Pod changes nothing."
    solution:
    - node: control-plane-2
      line: sed -i 's#kube-scheduler.conf#scheduler.conf#' /etc/kubernetes/manifests/kube-scheduler.yaml

  - name: api-server
    title: One API server is down
    domain: *troubleshooting
    text: The load balancer has taken the API server on `control-plane-3` out of service. Repair that API server, so that it also works while either of the other control plane nodes is down. Its Pod and its Node must be ready; the Node can take two minutes longer than the Pod.
    preserve: {scope: [control-plane-3]}
    checks:
    - text: The API server on `control-plane-3` answers requests, and its Pod and Node are ready.
      points: 7
      expect: >-
        reaches('laptop', 'control-plane-3:6443') && node('control-plane-3').ready == 'True'
        && lease('control-plane-3').age < duration('15s')
        && pods('component=kube-apiserver', 'kube-system').exists(p, p.node == 'control-plane-3' && p.ready)
      test:
      - fault: {kind: NodeCrash, target: {names: [control-plane-1]}, duration: 100s}
        node: control-plane-3
        run: &write |
          for attempt in $(seq 8); do
            kubectl --kubeconfig /etc/kubernetes/admin.conf --server https://10.0.0.12:6443 --request-timeout 10s \
              annotate namespace catalog written=$(date +%s) --overwrite && exit 0
            sleep 1
          done
          exit 1
        say: That API server accepts no write while `control-plane-1` is down.
      - wait: 100s
        expect: etcd().healthy == 3
        within: 1m
        say: The etcd member of `control-plane-1` does not come back after a reboot.
      - fault: {kind: NodeCrash, target: {names: [control-plane-2]}}
        node: control-plane-3
        run: *write
        say: That API server accepts no write while `control-plane-2` is down.
    explanation: "On the node, `crictl ps -a` and `crictl logs` show that the API server cannot connect to etcd on port 2397. etcd serves clients on 2379. The kubelet uses the API server on its own machine, and corrects the Node's status when its watch of the Node, which retries with a backoff, has caught up. Restarting the kubelet is faster."
    solution:
    - node: control-plane-3
      line: sed -i 's#:2397#:2379#' /etc/kubernetes/manifests/kube-apiserver.yaml
    - kubectl wait --for=condition=Ready node/control-plane-3 --timeout=3m

  - name: connection
    title: A Pod cannot reach a Service
    domain: *troubleshooting
    text: |-
      In the namespace `catalog`, the Pod of `viewer` cannot load `http://index`. Make that request work, and block no connection that works today.
      `viewer` must stay unable to connect to other applications, such as the Service `gallery` in the namespace `public`.
    preserve: {scope: [catalog], allow: [NetworkPolicy/viewer-egress spec deleted, NetworkPolicy/* open]}
    checks:
    - text: The Service `index` forwards port 80 to its Pod.
      points: 2
      expect: http('app=index', 'http://index', 'catalog').body.contains('Star index')
    - text: "`viewer` loads `http://index`, and still cannot reach other applications. Nothing else is blocked."
      points: 4
      expect: >-
        http('app=viewer', 'http://index', 'catalog').body.contains('Star index')
        && reaches('laptop', 'gallery.public:80') && !reaches('app=viewer', 'gallery.public:80', 'catalog')
      test:
      - run: |
          kubectl create namespace new-app && sleep 1
          for pod in new-app/index new-app/other catalog/other kube-system/other; do
            kubectl -n ${pod%/*} run orrery-${pod#*/} --image=orrery.dev/server:1 -l app=${pod#*/},new=server --overrides='{"spec": {"nodeName": "node-1"} }'
          done
        expect: pods('new=server', '*').filter(p, p.ready).size() == 4
        within: 30s
      - wait: 3s
        expect: >-
          (pods('new=server', '*') + pods('app in (gallery-beta, search, guider)', '*'))
          .all(p, p.ip == '' || !reaches('app=viewer', p.ip + ':8080', 'catalog'))
        say: "`viewer` can connect to another application, or to a newly started one."
      - expect: >-
          !reaches('app=viewer', pods('app=feed', 'alerts')[0].ip + ':7070', 'catalog')
          && !reaches('app=viewer', 'kubernetes.default:443', 'catalog')
        say: "`viewer` can connect to applications on other ports."
      - expect: "['app=index', 'orrery-other'].all(source, reaches(source, 'gallery.public:80', 'catalog'))"
        say: Other Pods in `catalog` can no longer open connections.
      - expect: reaches('app=index', deployment('viewer', 'catalog').pods[0].ip + ':8080', 'catalog')
        say: "`viewer` no longer accepts connections. A policy without `policyTypes` also restricts ingress."
      - run: kubectl -n catalog delete pods -l '!new' --now && kubectl -n kube-system delete pods -l k8s-app=kube-dns --force
        wait: 5s
        expect: http('app=viewer', 'http://index', 'catalog').body.contains('Star index')
        within: 1m
        say: After the Pods of `catalog` and CoreDNS are replaced, `viewer` cannot load the page.
    explanation: There are two faults. The Service has the wrong target port, and the egress policy blocks DNS queries.
    solution:
    - |
      kubectl -n catalog patch service index -p '
      spec:
        ports: [{port: 80, targetPort: 8080}]'
    - |
      kubectl -n catalog apply -f - <<EOF
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: viewer-dns}
      spec:
        podSelector: {matchLabels: {app: viewer}}
        policyTypes: [Egress]
        egress:
        - to:
          - namespaceSelector:
              matchLabels: {kubernetes.io/metadata.name: kube-system}
          ports: [{port: 53, protocol: UDP}, {port: 53, protocol: TCP}]
      EOF

  - name: usage
    title: Find the largest memory user
    domain: *troubleshooting
    text: Among the Pods labelled `queue=nightly` in the namespace `analysis`, find the one that uses the most memory. Write its name, and nothing else, to `~/answers/memory.txt` on the laptop.
    preserve: {scope: [analysis]}
    checks:
    - text: The file names the nightly Pod that uses the most memory.
      points: 4
      expect: file('laptop', 'answers/memory.txt').text.trim().matches('^(pod/)?stack-' + string(100 + batch) + '$')
    explanation: "`kubectl top` shows current usage. `calibrate` uses more, but has another label."
    solution:
    - kubectl -n analysis top pods -l queue=nightly --sort-by=memory --no-headers | awk 'NR == 1 {print $1}' > ~/answers/memory.txt

  - name: backup
    title: Back up etcd
    domain: &architecture Cluster architecture, installation and configuration
    text: |-
      On `control-plane-1`:
      - Save a snapshot of etcd as `/root/etcd-backup.db`.
      - Prove that it is usable by restoring it into the new directory `/root/etcd-check`. The cluster must keep running on its current data.
    preserve: {scope: [control-plane-1]}
    checks:
    - text: The file is a snapshot of etcd that can be restored.
      points: 4
      expect: file('node/control-plane-1', '/root/etcd-backup.db').text.startsWith('etcd/snapshot ')
      test:
      - node: control-plane-1
        run: etcdutl snapshot restore /root/etcd-backup.db --data-dir /tmp/orrery-restore
        say: "`etcdutl` cannot restore the file."
      - node: control-plane-1
        run: etcdutl snapshot status /root/etcd-backup.db -w json
        expect: yaml(output)[0].totalKey > 200
        within: 0s
        say: The snapshot does not hold this cluster's objects.
    - text: The directory was restored from a snapshot, and the cluster does not use it.
      points: 2
      expect: >-
        file('node/control-plane-1', '/root/etcd-check/member/wal/0000000000000000-0000000000000000.wal').exists
        && !file('node/control-plane-1', '/etc/kubernetes/manifests/etcd.yaml').text.contains('etcd-check')
      test:
      - node: control-plane-1
        run: etcdutl snapshot status /root/etcd-check/member/snap/db -w json
        expect: yaml(output)[0].totalKey > 200
        within: 0s
        say: The directory does not hold this cluster's objects.
      # A restored member starts with an empty write-ahead log.
      - node: control-plane-1
        run: test $(cat /root/etcd-check/member/wal/*.wal | wc -c) -lt 400
        say: The directory is a copy of a member's data, and was not restored from a snapshot.
    explanation: The certificate paths are in `/etc/kubernetes/manifests/etcd.yaml`. Saving needs a running member; restoring works on files alone, with `etcdutl`.
    solution:
    - node: control-plane-1
      line: |
        pki=/etc/kubernetes/pki/etcd
        etcdctl --cacert=$pki/ca.crt --cert=$pki/server.crt --key=$pki/server.key snapshot save /root/etcd-backup.db
        etcdutl snapshot restore /root/etcd-backup.db --data-dir /root/etcd-check

  - name: upgrade
    title: Upgrade a worker
    domain: *architecture
    text: |-
      The last cluster upgrade missed `node-3`. Move its workloads away, upgrade it with kubeadm, and then return it to service.
      Its kubeadm and kubelet must have exactly the version of the control plane. Keep the backup that kubeadm writes.
      All tasks share this cluster, so recreate any Pod of another task that you delete.
    preserve: {scope: [node-3, imaging], allow: [User|Group|ServiceAccount/*]}
    let:
      member: node('node-3')
    checks:
    - text: The Pod of the Deployment `guider` moved from `node-3` to another node before the upgrade.
      points: 1
      expect: happened('drained') && deployment('guider', 'imaging').ready >= 1
    - text: The new `kubeadm upgrade node` has run on `node-3`, and left its backup in `/etc/kubernetes/tmp`.
      points: 1
      expect: file('node/node-3', '/etc/kubernetes/tmp').exists
      test:
      - node: node-3
        run: kubeadm version -o short
        expect: output.trim() == node('control-plane-1').object.status.nodeInfo.kubeletVersion
        within: 0s
        say: kubeadm on `node-3` does not have the control plane's version.
      - node: node-3
        run: ls /etc/kubernetes/tmp/kubeadm-*/config.yaml
        say: kubeadm has not upgraded the kubelet's configuration.
    - text: The kubelet of `node-3` reports the control plane's version.
      points: 3
      expect: >-
        node('node-3').object.status.nodeInfo.kubeletVersion == node('control-plane-1').object.status.nodeInfo.kubeletVersion
        && lease('node-3').age < duration('15s')
    - text: The upgraded Node is Ready and schedulable.
      points: 2
      expect: >-
        member.ready == 'True' && !member.unschedulable && member.taints.size() == 0
        && member.object.status.nodeInfo.kubeletVersion.startsWith('v1.36.') && lease('node-3').age < duration('15s')
    explanation: Each minor release has its own package repository, and the packages are held, so hold them again afterwards. The new kubelet runs only after a restart. Drain the node before you upgrade its kubelet.
    solution:
    - kubectl drain node-3 --ignore-daemonsets --delete-emptydir-data
    - node: node-3
      line: |
        sed -i 's/v1.35/v1.36/' /etc/apt/sources.list.d/kubernetes.list
        apt-get update
        apt-mark unhold kubeadm kubelet kubectl
        apt-get install -y kubeadm=1.36.3-1.1
        kubeadm upgrade node
        apt-get install -y kubelet=1.36.3-1.1 kubectl=1.36.3-1.1
        apt-mark hold kubeadm kubelet kubectl
        systemctl daemon-reload
        systemctl restart kubelet
    - kubectl uncordon node-3

  - name: join
    title: Add a worker
    domain: *architecture
    text: |-
      The machine `node-4` has the Kubernetes packages but is not part of the cluster. Join it as a worker.
      Reserve it for a later project: give it the taint `project=survey` with the effect `NoSchedule`.
    preserve: {scope: [node-4], allow: [Node/node-4 taints:project labels]}
    checks:
    - text: "`node-4` has joined as a worker, is Ready and can run Pods."
      points: 4
      expect: nodes().exists(n, n.name == 'node-4' && n.ready == 'True') && lease('node-4').age < duration('15s')
      test:
      - pod: {node: node-4}
        expect: reaches('new', get('Service', 'kubernetes').spec.clusterIP + ':443')
        say: A Pod on `node-4` cannot reach Services.
    - text: "`node-4` is the only worker with this taint, and has no other taint."
      points: 2
      expect: >-
        node('node-4').object.spec.taints.exists(t, t.key == 'project' && t.value == 'survey'
        && t.effect == 'NoSchedule') && node('node-4').ready == 'True'
        && nodes().all(n, n.name == 'node-4' ? n.taints == ['project'] : !('project' in n.taints))
    explanation: A control plane node prints a join command with a new bootstrap token and the hash of the cluster's CA. Run that command on the new machine.
    solution:
    - ssh node-4 "$(ssh control-plane-1 kubeadm token create --print-join-command)"
    - kubectl taint node node-4 project=survey:NoSchedule

  - name: access
    title: Grant access to a user
    domain: *architecture
    text: |-
      Give the user `night-operator` these permissions and no others:
      - `get` and `list` on Nodes;
      - `get`, `list` and `patch` on Deployments, in the namespace `imaging` only.
    preserve:
      scope: [night-operator, imaging, system:*, cluster]
      since: api-server
      allow: [User/night-operator grant, Deployment/guider]
    checks:
    - text: Outside `imaging`, the user can get and list Nodes and do nothing else.
      points: 3
      expect: >-
        can('night-operator', 'get,list', 'nodes', '')
        && sets.equivalent(permissions('night-operator', 'default'), ['get nodes', 'list nodes'])
    - text: The user has the three verbs on Deployments in `imaging` only, and no further permissions.
      points: 3
      expect: >-
        can('night-operator', 'get,list,patch', 'deployments.apps', 'imaging')
        && !canAny('night-operator', 'get,list,patch', 'deployments.apps', 'default')
        && permissions('night-operator', '*').all(each, each.matches('^((get|list) nodes|(get|list|patch) deployments[.]apps)$'))
    explanation: Nodes have no namespace, so only a ClusterRoleBinding can grant access to them. A RoleBinding limits its role to one namespace.
    solution:
    - |
      kubectl create clusterrole node-reader --verb=get,list --resource=nodes
      kubectl create clusterrolebinding night-operator --clusterrole=node-reader --user=night-operator
    - |
      kubectl -n imaging create role deployer --verb=get,list,patch --resource=deployments
      kubectl -n imaging create rolebinding night-operator --role=deployer --user=night-operator

  - name: autoscaling
    title: Scale on CPU usage
    domain: &workloads Workloads and scheduling
    text: |-
      Create a HorizontalPodAutoscaler `search` for the Deployment `search` in the namespace `search`.
      - It keeps 2 to 6 replicas, at an average CPU utilization of 60%.
      - It waits for 10 minutes of lower load before it scales down.
      Make sure that it can compute the utilization. A Pod needs about 100m of CPU.
    preserve: {scope: [search]}
    let:
      autoscaler: get('hpa', 'search', 'search').spec
      metrics: "autoscaler.metrics.map(m, has(m.resource) ? m.resource : m.containerResource)"
    checks:
    - text: The autoscaler has this target, range and utilization.
      points: 3
      expect: >-
        autoscaler.scaleTargetRef.kind == 'Deployment' && autoscaler.scaleTargetRef.name == 'search'
        && autoscaler.minReplicas == 2 && autoscaler.maxReplicas == 6 && metrics.all(m, m.name == 'cpu'
        && m.target.averageUtilization == 60)
    - text: It scales down, after a stabilization window of 600 seconds.
      points: 2
      expect: autoscaler.behavior.scaleDown.stabilizationWindowSeconds == 600
    - text: At least two ready Pods request about 100m of CPU, and load adds more.
      points: 2
      expect: &requested >-
        deployment('search', 'search').pods.filter(p, p.ready
        && [p.object.spec, p.object.spec.containers[0]].exists(each, amount(each.resources.requests.cpu) >= 0.08
        && amount(each.resources.requests.cpu) <= 0.15)).size() >= 2
      test:
      - run: kubectl -n search scale deployment search --replicas=2 && kubectl -n search delete pods -l app=search --now
        expect: *requested
        within: 1m
        say: New Pods do not have the request.
      - fault: {kind: CPUStress, target: {selector: app=search, namespace: search}, with: {workers: 1}}
        expect: deployment('search', 'search').replicas > 2
        within: 6m
        say: Under full load, the autoscaler adds no Pod.
    explanation: Utilization is usage divided by the request. Without a CPU request, the autoscaler shows `<unknown>`.
    solution:
    - kubectl -n search set resources deployment search --requests=cpu=100m
    - kubectl -n search autoscale deployment search --min=2 --max=6 --cpu=60%
    - |
      kubectl -n search patch hpa search -p '
      spec:
        behavior:
          scaleDown: {stabilizationWindowSeconds: 600}'

  - name: placement
    title: Run an agent on the control plane
    domain: *workloads
    text: |-
      In the namespace `ops`, create a DaemonSet `clock-check` that runs `sleep infinity` in the image `busybox:1.37`.
      - It runs on every control plane node, including future ones, and on no worker. Do not change the nodes.
      - Its Pods use a new PriorityClass `observatory-ops` with the value 50000, which is not the default for other Pods.
    preserve:
      scope: [ops, control-plane-*]
      forbid: [Node/* labels taints]
      allow: [DaemonSet/clock-check tolerations, Node/* ready, Pod/kube-*|etcd-*]
    let:
      agent: daemonSet('clock-check', 'ops')
      sleeps: >-
        agent.containers.exists(c, sameImage(c.image, 'busybox:1.37')
        && (c.?command.orValue([]) + c.?args.orValue([])).join(' ').contains('sleep infinity'))
      controlPlanes: "['1', '2', '3'].map(n, node('control-plane-' + n))"
      priorityClass: get('PriorityClass', 'observatory-ops')
    checks:
    - text: The DaemonSet runs `sleep infinity` in `busybox:1.37` on the control plane nodes only, including future ones.
      points: 5
      expect: >-
        sleeps && agent.ready >= 2 && agent.pods.all(p, p.node.startsWith('control-plane') || p.node == '')
        && controlPlanes.all(n, 'node-role.kubernetes.io/control-plane' in n.taints && (n.ready != 'True'
        || agent.pods.exists(p, p.node == n.name)))
      test:
      - let: {before: "daemonSet('clock-check', 'ops').replicas"}
        run: |
          kubectl create -f - <<EOF
          apiVersion: v1
          kind: Node
          metadata:
            name: future-worker
            labels: {kubernetes.io/hostname: future-worker, kubernetes.io/os: linux}
          ---
          apiVersion: v1
          kind: Node
          metadata:
            name: future
            labels: {kubernetes.io/hostname: future, kubernetes.io/os: linux, node-role.kubernetes.io/control-plane: ""}
          spec: {taints: [{key: node-role.kubernetes.io/control-plane, effect: NoSchedule}]}
          EOF
          kubectl label node future future-worker kubernetes.io/arch=amd64 beta.kubernetes.io/arch=amd64 beta.kubernetes.io/os=linux
          for node in future future-worker; do kubectl patch node $node --subresource=status -p 'status: {conditions: [{type: Ready, status: "True"}]}'; done
        wait: 10s
        expect: agent.replicas == before + 1 && !string(agent.pods.map(p, p.object.spec.affinity)).contains('future-worker')
        say: With one more control plane node and one more worker, the DaemonSet would not add a Pod on just the first.
    - text: Its Pods use the PriorityClass.
      points: 3
      expect: >-
        priorityClass.value == 50000 && !priorityClass.?globalDefault.orValue(false)
        && agent.podSpec.priorityClassName == 'observatory-ops'
        && agent.pods.filter(p, p.ready).map(p, p.object.spec.priority).distinct() == [50000]
    explanation: A toleration allows a Pod onto tainted nodes but does not keep it off the others. That takes a node selector or node affinity.
    solution:
    - kubectl create priorityclass observatory-ops --value=50000
    - |
      kubectl -n ops apply -f - <<EOF
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: {name: clock-check}
      spec:
        selector: {matchLabels: {app: clock-check}}
        template:
          metadata: {labels: {app: clock-check}}
          spec:
            priorityClassName: observatory-ops
            nodeSelector: {node-role.kubernetes.io/control-plane: ""}
            tolerations:
            - {key: node-role.kubernetes.io/control-plane, effect: NoSchedule}
            containers:
            - {name: main, image: "busybox:1.37", command: [sleep, infinity]}
      EOF

  - name: gateway
    title: Route with the Gateway API
    domain: &networking Services and networking
    text: |-
      The Gateway API is installed. In the namespace `public`, create a Gateway `web` of the existing class that accepts HTTP on port 80 only.
      For the host `sky.example` only, route `/beta` and the paths below it to the Service `gallery-beta`, and all other paths to `gallery`. Both receive the path unchanged.
    preserve: {scope: [public]}
    let:
      gateway: get('Gateway', 'web', 'public')
      url: "'http://' + gateway.status.addresses[0].value"
      routesBeta: "['/beta', '/beta/moon'].all(path, http('laptop', url + path, '', 'sky.example').body.contains('Gallery 2'))"
      routesOthers: "['/', '/moon/beta', '/betamax'].all(path, http('laptop', url + path, '', 'sky.example').body.contains('Gallery 1'))"
    checks:
    - text: The Gateway has an address and answers on port 80 only.
      points: 3
      expect: >-
        gateway.spec.listeners.all(l, l.port == 80)
        && http('laptop', 'http://' + gateway.status.addresses[0].value, '', 'sky.example').status > 0
    - text: It routes both paths, for this host only.
      points: 5
      expect: >-
        routesBeta && routesOthers
        && ['/moon', '/beta'].all(path, http('laptop', url + path, '', 'www.sky.example').status == 404)
      test:
      - let: {page: "'/' + string(etcd().revision)"}
        run: |
          for path in /beta{{ page }} {{ page }}; do curl -s -X POST -H 'Host: sky.example' {{ url }}$path; done
        expect: output.findAll('Gallery .') == ['Gallery 2', 'Gallery 1']
        within: 0s
        say: Only some paths or methods are routed.
      - expect: "['/beta' + page, page].all(path, pods('', 'public').exists(p, ('\\n' + logs(p.name, 'public')).contains('\\n' + path + ' ')))"
        within: 0s
        say: A Service receives another path than the client asked for.
    explanation: "`kubectl get gatewayclass` shows the class. The longest matching prefix wins, whatever the order of the rules."
    solution:
    - |
      kubectl -n public apply -f - <<EOF
      apiVersion: gateway.networking.k8s.io/v1
      kind: Gateway
      metadata: {name: web}
      spec:
        gatewayClassName: orrery
        listeners: [{name: http, protocol: HTTP, port: 80}]
      ---
      apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata: {name: gallery}
      spec:
        parentRefs: [{name: web}]
        hostnames: [sky.example]
        rules:
        - matches: [{path: {type: PathPrefix, value: /beta}}]
          backendRefs: [{name: gallery-beta, port: 80}]
        - backendRefs: [{name: gallery, port: 80}]
      EOF

  - name: load-balancer
    title: Expose a Deployment outside the cluster
    domain: *networking
    text: |-
      Publish the Deployment `feed` in the namespace `alerts` through a cloud load balancer, on port 80 only, with a Service named `feed`. The Pods' log shows their port.
      Nodes must not forward this traffic to other nodes, so that the Pods see the address of each client.
    preserve: {scope: [alerts], allow: [Service/feed exposure]}
    let:
      serviceSpec: get('Service', 'feed', 'alerts').spec
    checks:
    - text: The feed answers every client at the load balancer's address.
      points: 4
      expect: >-
        http('laptop', 'http://' + get('Service', 'feed', 'alerts').status.loadBalancer.ingress[0].ip).body.contains('Alert feed')
        && sets.equivalent(endpoints('feed', 'alerts').addresses, deployment('feed', 'alerts').pods.map(p,
        p.ip))
      test:
      - expect: get('Service', 'feed', 'alerts').spec.ports.all(p, p.port == 80)
        within: 0s
        say: The load balancer also publishes another port than 80.
      - run: kubectl -n alerts delete pods --all --now
        expect: http('laptop', 'http://' + get('Service', 'feed', 'alerts').status.loadBalancer.ingress[0].ip).body.contains('Alert feed')
        within: 1m
        say: The feed no longer answers once its Pods are replaced.
    - text: The load balancer's `externalTrafficPolicy` is `Local`.
      points: 2
      expect: >-
        serviceSpec.type == 'LoadBalancer' && serviceSpec.externalTrafficPolicy == 'Local'
        && endpoints('feed', 'alerts').ready > 0
    explanation: With the policy `Local`, the load balancer's health check passes only on nodes that have a ready Pod of the Service.
    solution:
    - kubectl -n alerts expose deployment feed --type=LoadBalancer --port=80 --target-port=7070
    - |
      kubectl -n alerts patch service feed -p '
      spec: {externalTrafficPolicy: Local}'

  - name: dns
    title: Add a name to cluster DNS
    domain: *networking
    text: |-
      Old programs connect to `gallery.observatory.internal`. Configure CoreDNS so that this name leads to the Service `gallery` in the namespace `public` for every Pod.
      Other names must keep resolving.
    preserve: {scope: [kube-system], allow: [ConfigMap/coredns data]}
    checks:
    - text: Every Pod reaches the gallery under the new name, and other names still resolve.
      points: 6
      expect: http('app=feed', 'http://gallery.observatory.internal', 'alerts').body.contains('Gallery 1')
      test:
      - run: kubectl -n kube-system delete pods -l k8s-app=kube-dns --force
        wait: 5s
        expect: http('app=feed', 'http://gallery.observatory.internal', 'alerts').body.contains('Gallery 1')
        within: 1m
        say: The name stops working when the Pods of CoreDNS are replaced.
      - pod: {namespace: old-programs}
        expect: >-
          ['gallery.observatory.internal', 'gallery.public'].all(name,
          http('new', 'http://' + name).body.contains('Gallery 1'))
        stable: 3s
        say: A new Pod in another namespace does not reach the gallery under both names.
      - expect: >-
          http('new', 'http://gallery-beta.public').body.contains('Gallery 2')
          && ['kube-dns.kube-system:53', 'kubernetes.default:443', 'example.com:80'].all(target, reaches('new', target))
          && ['example.com', 'gallery.other.internal'].all(name, !http('new', 'http://' + name).body.contains('Gallery'))
        say: Other names, inside or outside the cluster, no longer resolve as before.
      - pod: {namespace: old-programs}
        run: nslookup -type=a gallery.observatory.internal
        expect: get('Service', 'gallery', 'public').spec.clusterIP in output.findAll('[0-9.]+')
        within: 0s
        say: The name does not resolve to the address of the Service `gallery`.
    explanation: >-
      Add a `rewrite` rule to the Corefile, or a `hosts` block with the Service's cluster IP and `fallthrough`. CoreDNS
      reloads within about two minutes; a restart is faster.
    solution:
    - |
      kubectl -n kube-system get configmap coredns -o yaml |
        sed 's/^\( *\)ready$/&\n\1rewrite name gallery.observatory.internal gallery.public.svc.cluster.local/' |
        kubectl replace -f -
    - kubectl -n kube-system rollout restart deployment coredns

  - name: storage-class
    title: Provision storage that is kept
    domain: &storage Storage
    text: |-
      Create a StorageClass `archive` with the provisioner of the class `standard`. Its volumes can be expanded, are kept when their claim is deleted, and are created only when a Pod needs them.
      In the namespace `plates`, run a Pod `scanner` with the image `nginx:1.27` that mounts a 5Gi claim `plates` of this class at `/plates`.
    preserve: {scope: [plates, standard, archive]}
    let:
      claim: get('pvc', 'plates', 'plates').spec
      volume: get('pv', claim.volumeName).spec
      scanner: pod('scanner', 'plates')
      server: scanner.object.spec.containers.filter(c, sameImage(c.image, 'nginx:1.27'))[0]
      mounts: server.volumeMounts.filter(m, m.mountPath in ['/plates', '/plates/']).map(m, m.name)
      storageClass: get('StorageClass', 'archive')
    checks:
    - text: The StorageClass has these four settings.
      points: 3
      expect: >-
        storageClass.provisioner == 'disk.csi.orrery.dev' && storageClass.allowVolumeExpansion
        && storageClass.reclaimPolicy == 'Retain' && storageClass.volumeBindingMode == 'WaitForFirstConsumer'
    - text: The Pod runs `nginx:1.27`, is ready, and mounts a 5Gi claim that the class provisioned.
      points: 2
      expect: >-
        volume.storageClassName == 'archive' && amount(claim.resources.requests.storage) == amount('5Gi')
        && scanner.ready && scanner.object.spec.volumes.exists(v, v.name in mounts
        && v.persistentVolumeClaim.claimName == 'plates')
      test:
      - expect: has(volume.csi) && volume.persistentVolumeReclaimPolicy == get('StorageClass', 'archive').reclaimPolicy
        within: 0s
        say: The claim's volume was not provisioned by the class, or no longer has its reclaim policy.
    explanation: With `WaitForFirstConsumer`, the claim stays Pending until the scheduler has chosen a node for its Pod.
    solution:
    - |
      kubectl -n plates apply -f - <<EOF
      apiVersion: storage.k8s.io/v1
      kind: StorageClass
      metadata: {name: archive}
      provisioner: disk.csi.orrery.dev
      allowVolumeExpansion: true
      reclaimPolicy: Retain
      volumeBindingMode: WaitForFirstConsumer
      ---
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: plates}
      spec:
        storageClassName: archive
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: 5Gi}}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: scanner}
      spec:
        volumes: [{name: plates, persistentVolumeClaim: {claimName: plates}}]
        containers:
        - name: main
          image: nginx:1.27
          volumeMounts: [{name: plates, mountPath: /plates}]
      EOF

  - name: released-volume
    title: Recover a released volume
    domain: *storage
    text: |-
      The claim of the PersistentVolume `records-2025` was deleted by mistake. Its data is still there.
      In the namespace `records`, bind a new claim `recovered` to this volume. Mount it at `/records` in a Pod `reader` with the image `nginx:1.27`.
    preserve: {scope: [records, records-2025], allow: [PersistentVolume/records-2025 spec:storageClassName|accessModes]}
    let:
      reader: get('Pod', 'reader', 'records').spec
      claim: get('pvc', 'recovered', 'records')
    checks:
    - text: The claim is bound to the volume, and is not being deleted.
      points: 3
      expect: claim.status.phase == 'Bound' && claim.spec.volumeName == 'records-2025' && !has(claim.metadata.deletionTimestamp)
    - text: The Pod runs `nginx:1.27`, and reads the old data through the claim at `/records`.
      points: 2
      expect: >-
        reader.volumes.exists(v, v.persistentVolumeClaim.claimName == 'recovered')
        && reader.containers.exists(c, sameImage(c.image, 'nginx:1.27')
        && file('reader:' + c.name, '/records/log.txt', 'records').text.contains('comet sighted at 02:14'))
    explanation: A Released volume still refers to its old claim, and binds again only after you remove `claimRef`. The new claim needs the volume's class, or it gets the default one.
    solution:
    - |
      kubectl patch pv records-2025 -p '
      spec: {claimRef: null}'
    - |
      kubectl -n records apply -f - <<EOF
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: recovered}
      spec:
        storageClassName: local
        volumeName: records-2025
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: 3Gi}}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: reader}
      spec:
        volumes: [{name: records, persistentVolumeClaim: {claimName: recovered}}]
        containers:
        - name: main
          image: nginx:1.27
          volumeMounts: [{name: records, mountPath: /records}]
      EOF
