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
