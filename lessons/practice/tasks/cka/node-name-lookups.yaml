title: Pods on one node cannot load a Service
competencies: [A4.5, A4.1, A3.6]
track: networking
minutes: 7
nodes: 1
host: <<node>>
variables:
  fault:
  - {right: 10.96.0.10, wrong: 10.96.0.53}
  - {right: 10.96.0.10, wrong: 10.0.0.2}
  - {right: cluster.local, wrong: cluster.internal}
deployments:
- {name: backend, env: {TEXT: backend ok}, service: 8080}
- {name: <<app>>, replicas: 0, script: sleep infinity, pod: {nodeSelector: {kubernetes.io/hostname: <<node>>}, tolerations: [{key: dedicated, operator: Exists}], terminationGracePeriodSeconds: 1}}
setup:
- node: <<node>>
  line: sed -i 's/<<fault.right>>/<<fault.wrong>>/' /var/lib/kubelet/config.yaml && systemctl restart kubelet
- sleep 3 && kubectl scale deployment <<app>> --replicas=1 && kubectl rollout status deployment <<app>>
text: The Pod of the Deployment `<<app>>` cannot load `http://backend`, though Pods on other nodes can. Make that work for it and for every future Pod on `<<node>>`.
docs: [https://kubernetes.io/docs/tasks/administer-cluster/dns-debugging-resolution/]
allow: [ConfigMap/coredns data:Corefile]
checks:
- text: A new Pod on the node loads the page.
  points: 2
  test:
  - pod: {namespace: <<ns>>, node: <<node>>}
    expect: http('new', 'http://backend').body.contains('backend ok')
    within: 5s
    say: A new Pod on the node cannot load http://backend.
  - {node: <<node>>, run: reboot, wait: 20s}
  - pod: {namespace: <<ns>>, node: <<node>>}
    expect: >-
      reaches('new', 'kubernetes.default:443') && file('new', '/etc/resolv.conf').text.findAll('nameserver \\S+')
      .all(line, objects('Service', '', '*').exists(s, line == 'nameserver ' + s.spec.clusterIP))
    say: After a reboot, a new Pod on the node cannot resolve other Services, or has a name server whose address will not last or is not a Service.
  - pod: {namespace: <<ns>>, node: node-1}
    expect: reaches('new', 'http://backend') && reaches('new', 'kubernetes.default:443')
    say: Pods on other nodes no longer resolve Services.
- text: The Deployment's Pod loads the page, and is still on the node.
  expect: <<workload>>.pods.exists(p, p.node == '<<node>>' && http(p.name, 'http://backend', '<<ns>>').body.contains('backend ok'))
  unless:
  - when: "!file('node/<<node>>', '/var/lib/kubelet/config.yaml').text.contains('<<fault.wrong>>') && file('app=<<app>>', '/etc/resolv.conf', '<<ns>>').text.contains('cluster.internal')"
    say: The Pod still has the `/etc/resolv.conf` that it started with. A change to the kubelet reaches only new Pods.
hint: Compare `/etc/resolv.conf` in that Pod with the one in a Pod on another node. The kubelet writes this file.
explanation: >-
  The Pod's `/etc/resolv.conf` had `<<fault.wrong>>` instead of `<<fault.right>>`. The kubelet writes that file from
  `clusterDNS` and `clusterDomain` in its configuration when it creates a Pod's sandbox, so existing Pods must be replaced.
solution:
- node: <<node>>
  line: sed -i 's/<<fault.wrong>>/<<fault.right>>/' /var/lib/kubelet/config.yaml && systemctl restart kubelet
- sleep 3 && kubectl delete pods -l app=<<app>>
wrong:
- {why: Keeps the old Pod, edit: {" && kubectl delete pods -l app=<<app>>": ""}}
- why: Gives only this Deployment a host alias
  run: |
    ip=$(kubectl get service backend -o jsonpath='{.spec.clusterIP}')
    kubectl patch deployment <<app>> -p "spec: {template: {spec: {hostAliases: [{ip: $ip, hostnames: [backend]}]}}}"
- why: Names the address of a CoreDNS Pod
  run: |
    ip=$(kubectl -n kube-system get pods -l k8s-app=kube-dns -o jsonpath='{.items[0].status.podIP}')
    ssh <<node>> "sed -i 's/<<fault.wrong>>/<<fault.right>>/; s/10.96.0.10/$ip/' /var/lib/kubelet/config.yaml && systemctl restart kubelet"
    sleep 3 && kubectl delete pods -l app=<<app>>
- why: Changes the domain of cluster DNS to that of this node
  run: |
    kubectl -n kube-system get configmap coredns -o yaml | sed 's/kubernetes cluster.local/kubernetes cluster.internal/' | kubectl replace -f -
    kubectl -n kube-system rollout restart deployment coredns
