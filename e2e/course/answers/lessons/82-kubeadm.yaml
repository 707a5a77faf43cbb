- goal: access
  wrong: |
    mkdir -p ~/.kube; scp control-plane:/etc/kubernetes/scheduler.conf ~/.kube/config
  says: belongs to a component
- goal: access
  valid: |
    mkdir -p ~/.kube; ssh control-plane cat /etc/kubernetes/super-admin.conf > ~/.kube/config
- goal: access
  wrong: |
    ssh control-plane cat /etc/kubernetes/admin.conf | sed 's/certificate-authority-data.*/insecure-skip-tls-verify: true/' > ~/.kube/config
  says: does not verify
- goal: access
  wrong: |
    ssh control-plane chmod 644 /etc/kubernetes/admin.conf
    scp control-plane:/etc/kubernetes/admin.conf ~/.kube/config
    chmod 644 ~/.kube/config
  says: can read admin.conf
