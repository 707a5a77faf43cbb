title: The DNS server no longer serves the cluster's domain
level: 2
stage: connect
symptoms: [site-down]
needs: [client]
variables:
  domain: [prod.internal, east.internal, main.internal]
note: "Platform team: we are preparing to connect this cluster with the second region."
inject: |
  kubectl get configmap coredns -n kube-system -o yaml | sed 's/cluster.local in-addr/<<domain>> in-addr/' | kubectl replace -f -
  kubectl rollout restart deployment/coredns -n kube-system
evidence:
- {run: kubectl logs -n <<namespace>> -l app=<<name>> --tail=5, shows: <<upstream.name>>}
- {run: kubectl get configmap coredns -n kube-system -o yaml, shows: kubernetes <<domain>>}
repair: |
  kubectl get configmap coredns -n kube-system -o yaml | sed 's/kubernetes <<domain>>/kubernetes cluster.local <<domain>>/' | kubectl replace -f -
  kubectl rollout restart deployment/coredns -n kube-system
allow: [ConfigMap/coredns data:Corefile]
test:
- let: {service: "'new-' + string(etcd().revision)"}
  run: |
    kubectl create service clusterip {{ service }} -n default --tcp=80
    kubectl rollout restart deployment/coredns -n kube-system && kubectl rollout status deployment/coredns -n kube-system
  say: CoreDNS would not start again with its configuration as it is now.
- {pod: {namespace: default}, run: "nslookup {{ service }}.default.svc.cluster.local", say: The name of a new Service does not resolve.}
- pod: {namespace: default}
  run: nslookup 10.96.0.1
  expect: output.matches('svc.cluster.local\\b')
  within: 0s
  say: The address of a Service no longer resolves to its name in `cluster.local`.
- {expect: "reaches('new', 'example.com:80')", say: Pods can no longer resolve names outside the cluster.}
why: Corefile
hints:
- <<name>> cannot resolve names. Compare its `/etc/resolv.conf` with the ConfigMap of CoreDNS in `kube-system`.
- Make `cluster.local` the first zone of the `kubernetes` plugin again, and restart CoreDNS.
explanation: >-
  The platform team gave the cluster the domain `<<domain>>` in the Corefile, in place of `cluster.local`. Pods still
  searched `cluster.local`, which the kubelets configure, so no Service's name resolved. CoreDNS itself stayed ready.
culprits:
- {type: object, key: configmaps/kube-system/coredns}
- {type: object, key: deployments/kube-system/coredns}
change: The platform team replaced the cluster's domain in the Corefile
prevention: >-
  Keep the Corefile in Git, and add a new domain beside `cluster.local` instead of replacing it. Monitor DNS by
  resolving a Service's name from a Pod, because CoreDNS's own probes do not.
lesson: services
docs: https://kubernetes.io/docs/tasks/administer-cluster/dns-custom-nameservers/
