- goal: lasting
  wrong: |
    sleep 20; ssh control-plane 'echo "failSwapOn: false" >> /var/lib/kubelet/config.yaml; echo net.ipv4.ip_forward=1 >> /etc/sysctl.conf; echo br_netfilter >> /etc/modules'
  says: IP forwarding is off now
# Loses the errors
- goal: try
  wrong: |
    ssh control-plane 'kubeadm init > init.log' || true
  says: /root/init.log lacks kubeadm's errors
# No Pod range
- goal: init
  wrong: |
    ssh control-plane 'swapoff -a; sysctl -w net.ipv4.ip_forward=1; modprobe br_netfilter; kubeadm init'
  says: This cluster has no range of Pod addresses
# Empties fstab
- goal: lasting
  wrong: |
    ssh control-plane 'echo > /etc/fstab; echo net.ipv4.ip_forward=1 > /etc/sysctl.d/k.conf; echo br_netfilter > /etc/modules-load.d/k.conf; swapoff -a; modprobe br_netfilter; sysctl --system'
  says: /etc/fstab on control-plane has lost the line of the root file system
# Files not applied
- goal: lasting
  wrong: |
    ssh control-plane 'sed -i /swap/d /etc/fstab; echo net.ipv4.ip_forward=1 > /etc/sysctl.d/k.conf; echo br_netfilter > /etc/modules-load.d/k.conf; swapoff -a'
  says: On control-plane, IP forwarding is off now
# Files not applied on the worker
- goal: worker
  wrong: |
    ssh node-1 'apt-get install -y containerd; sed -i /swap/d /etc/fstab; echo net.ipv4.ip_forward=1 > /etc/sysctl.d/k.conf; echo br_netfilter > /etc/modules-load.d/k.conf; swapoff -a'
    sleep 20; ssh node-1 "$(ssh control-plane kubeadm token create --print-join-command) --ignore-preflight-errors=all"
  says: On node-1, IP forwarding is off now
