title: New Services do not answer
competencies: [A4.5, A4.2]
track: networking
minutes: 7
alone: true
variables:
  fault:
  - {object: configmap, right: kube-proxy/kubeconfig.conf, wrong: kube-proxy/kubeconfig.yaml}
  - {object: daemonset, right: kube-proxy/config.conf, wrong: kube-proxy/configuration.conf}
  - {object: daemonset, right: "kube-proxy:v", wrong: "kube-proxy:"}
deployments: [{name: <<app>>, env: {TEXT: <<app>> ok}}]
setup: |
  kubectl -n kube-system get <<fault.object>> kube-proxy -o yaml | sed 's#<<fault.right>>#<<fault.wrong>>#' | kubectl replace -f -
  kubectl -n kube-system delete pods -l k8s-app=kube-proxy
  sleep 10
  kubectl expose deployment <<app>> --port=80 --target-port=8080
text: Pods cannot load `http://<<app>>`, a Service that was created today. Older Services work. Repair the cause on every node, and keep the cluster's other network settings.
docs: [https://kubernetes.io/docs/tasks/debug/debug-application/debug-service/]
allow: [ConfigMap/kube-proxy data, DaemonSet/kube-proxy command image]
let:
  agent: daemonSet('kube-proxy', 'kube-system')
checks:
- text: kube-proxy has the cluster's minor version, and Pods on both workers reach this Service and a new one.
  expect: agent.ready == 3 && agent.containers.exists(c, c.image.contains('kube-proxy:v1.36.'))
  test:
  - pod: {namespace: <<ns>>, node: node-1}
    expect: reaches('new', get('Service', '<<app>>', '<<ns>>').spec.clusterIP)
  - pod: {namespace: <<ns>>, node: node-2}
    expect: http('new', 'http://<<app>>').body.contains('<<app>> ok')
    say: A new Pod cannot load the page.
  - survives: Reboot
  - pod: {namespace: <<ns>>}
  - run: kubectl -n kube-system delete pods -l k8s-app=kube-proxy && kubectl -n <<ns>> expose deployment <<app>> --name=orrery-new --port=80 --target-port=8080
    expect: reaches('new', get('Service', 'orrery-new', '<<ns>>').spec.clusterIP)
    within: 30s
    say: After the Pods of kube-proxy are replaced, a new Service does not answer.
  - node: node-1
    run: iptables-save -t nat | grep -F '! -s 10.244.0.0/16'
    say: kube-proxy has lost its setting `clusterCIDR`, so its rules no longer tell traffic of the Pod network from other traffic.
  unless:
  - when: agent.containers.exists(c, c.image.contains('kube-proxy:v') && !c.image.contains(':v1.36.'))
    say: >-
      The image of kube-proxy must be a release of v1.36, like the control plane. An older one can work, but a repair
      should not change the version.
hint: kube-proxy writes the rules for Services on each node. Look at its Pods in `kube-system`.
explanation: >-
  The Service has endpoints and its Pod answers, so look at kube-proxy, which writes each node's rules. Old rules stay while it
  is down. Its <<fault.object>> had `<<fault.wrong>>` instead of `<<fault.right>>`.
solution: |
  kubectl -n kube-system get <<fault.object>> kube-proxy -o yaml | sed 's#<<fault.wrong>>#<<fault.right>>#' | kubectl replace -f -
  kubectl -n kube-system delete pods -l k8s-app=kube-proxy
wrong:
- {why: Only restarts kube-proxy, run: kubectl -n kube-system delete pods -l k8s-app=kube-proxy}
- {why: Makes the Service headless, run: kubectl delete service <<app>> && kubectl expose deployment <<app>> --port=8080 --cluster-ip=None}
- {why: Runs an old kube-proxy, edit: {"kubectl -n kube-system delete pods": "kubectl -n kube-system set image daemonset/kube-proxy kube-proxy=registry.k8s.io/kube-proxy:v1.35.0; kubectl -n kube-system delete pods"}}
- why: Lets kube-proxy reach the API server through the rules that it writes itself
  edit: {"kubectl -n kube-system delete pods": "kubectl -n kube-system get configmap kube-proxy -o yaml | sed '/kubeconfig: /d' | kubectl replace -f -; kubectl -n kube-system delete pods"}
- why: Runs kube-proxy without its configuration file
  edit: {"kubectl -n kube-system delete pods": "kubectl -n kube-system get daemonset kube-proxy -o yaml | sed 's#--config=.*#--kubeconfig=/var/lib/kube-proxy/kubeconfig.conf#' | kubectl replace -f -; kubectl -n kube-system delete pods"}
right:
- why: Installs the add-on again
  run: ssh control-plane kubeadm init phase addon kube-proxy --pod-network-cidr=10.244.0.0/16 && kubectl -n kube-system rollout restart daemonset kube-proxy
