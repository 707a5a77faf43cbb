- goal: lasting
  wrong: |
    sleep 20; ssh control-plane 'echo "failSwapOn: false" >> /var/lib/kubelet/config.yaml; echo net.ipv4.ip_forward=1 >> /etc/sysctl.conf; echo br_netfilter >> /etc/modules'
  says: Swap is on again
