- goal: alias
  wrong: |
    kubectl -n kube-system get cm coredns -o yaml | sed 's/^\( *\)errors$/&\n\1rewrite name warehouse.corp.example www.example.com/' | kubectl replace -f -
    kubectl -n kube-system rollout restart deployment coredns
  says: another server than stock
- goal: logged
  wrong: |
    kubectl -n kube-system get cm coredns -o yaml | sed 's/^\( *\)errors$/&\n\1log/; s#/etc/resolv.conf#192.0.2.1#' | kubectl replace -f -
    kubectl -n kube-system rollout restart deploy/coredns
  says: not all names resolve
- goal: logged
  valid: |
    kubectl -n kube-system get cm coredns -o yaml | sed 's/^ *errors$/&\n    \tlog/' | kubectl replace -f -
    kubectl -n kube-system rollout restart deploy/coredns
- goal: logged
  wrong: |
    kubectl -n kube-system get cm coredns -o yaml | sed 's/^\( *\)errors$/&\n\1log cluster.local/' | kubectl replace -f -
    kubectl -n kube-system rollout restart deploy/coredns
  says: CoreDNS logs only that zone
- goal: direct
  valid: |
    kubectl get deployment orders -o json | jq '.spec.template.spec.dnsConfig = {options: [{name: "ndots", value: "1"}]}' | kubectl replace --force -f -
- goal: direct
  valid: |
    kubectl get deployment orders -o yaml | sed 's/"$PAYMENT_URL"/"$PAYMENT_URL."/' | kubectl replace -f -
- goal: direct
  wrong: |
    kubectl patch deployment/orders -p 'spec: {template: {spec: {dnsPolicy: None, dnsConfig: {nameservers: [10.96.0.10], searches: [default.svc.cluster.local]}}}}'
  says: "orders can no longer reach http://stock or http://stock.default"
- goal: alias
  valid: |
    kubectl -n kube-system get cm coredns -o yaml | sed 's/^\( *\)errors$/&\n\1template IN ANY warehouse.corp.example {\n\1  answer "warehouse.corp.example. 30 IN CNAME stock.default.svc.cluster.local."\n\1}/' | kubectl replace -f -
    kubectl -n kube-system rollout restart deploy/coredns
- goal: alias
  wrong: |
    kubectl -n kube-system get cm coredns -o yaml | sed 's/^\( *\)errors$/&\n\1rewrite name regex .*warehouse.corp.example.* stock.default.svc.cluster.local answer auto/' | kubectl replace -f -
    kubectl -n kube-system rollout restart deploy/coredns
  says: Other names lead to stock as well
- goal: alias
  wrong: |
    kubectl -n kube-system get cm coredns -o yaml | sed 's/^\( *\)errors$/&\n\1rewrite name regex ^warehouse.corp stock.default.svc.cluster.local answer auto/' | kubectl replace -f -
    kubectl -n kube-system rollout restart deploy/coredns
  says: Other names lead to stock as well
# Turns the noisy log off again
- goal: direct
  valid: |
    kubectl set env deploy/orders PAYMENT_URL=http://www.example.com.
    kubectl -n kube-system get cm coredns -o yaml | sed '/^ *log$/d' | kubectl replace -f -
# Logs only the queries that succeed
- goal: direct
  wrong: |
    kubectl rollout restart deploy/orders
    kubectl -n kube-system get cm coredns -o yaml | sed 's/^\( *\)log$/\1log . {\n\1  class success\n\1}/' | kubectl replace -f -
  says: orders still tries the search domains first
# Also tolerates the control plane, and turns the log off
- goal: agent
  valid: |
    kubectl patch ds agent -p 'spec: {template: {spec: {dnsPolicy: ClusterFirstWithHostNet, tolerations: [{key: node-role.kubernetes.io/control-plane, effect: NoSchedule}]}}}'
    kubectl -n kube-system get cm coredns -o yaml | sed '/^ *log$/d' | kubectl replace -f -
