# Moves every manifest
- goal: marked
  wrong: |
    ssh control-plane-1 'mv /etc/kubernetes/manifests/*.yaml /root/'
  says: Other components on control-plane-1 have stopped too
# Slow checks
- goal: redundant
  valid: |
    ssh load-balancer "sed -i '/ server control/d' /etc/haproxy/haproxy.cfg; for i in 0 1 2; do echo \"  server a\$i 10.0.0.1\$i:6443 check check-ssl verify none inter 10s\"; done >> /etc/haproxy/haproxy.cfg; systemctl reload haproxy"
# Not reloaded
- goal: redundant
  wrong: |
    ssh load-balancer "sed -i 's/:6433/:6443/; s/10.0.0.10:6443$/& check check-ssl verify none/' /etc/haproxy/haproxy.cfg"
  says: Requests fail when only control-plane-3 can be reached
