title: The kubelet waits for its serving certificate
level: 2
symptoms: [no-logs]
needs: [entrance]
inject: |
  ssh <<node>> 'echo "serverTLSBootstrap: true" >> /var/lib/kubelet/config.yaml; systemctl restart kubelet'
evidence:
- {run: "kubectl -n kube-system logs $(kubectl -n kube-system get pods -l k8s-app=kube-proxy --field-selector spec.nodeName=<<node>> -o name)", shows: "tls: internal error"}
- {run: kubectl get csr, shows: Pending}
repair: kubectl get csr -o name | xargs kubectl certificate approve
test:
- node: control-plane
  run: curl -s --cacert /etc/kubernetes/pki/ca.crt https://{{ node('<<node>>').object.status.addresses[0].address }}:10250/healthz
  say: The kubelet on <<node>> is back on a self-signed certificate. It is meant to have one that the cluster has signed.
why: no serving certificate
hints:
- The kubelet fails the TLS handshake. Read `journalctl -u kubelet` on <<node>>, and run `kubectl get csr`.
- Check who made the pending request, and approve it with `kubectl certificate approve`.
explanation: >-
  With `serverTLSBootstrap`, the kubelet on <<node>> asked the cluster for a serving certificate. No built-in controller approves
  such a request, so it had no certificate and every connection to it failed.
lesson: attack-surface
docs: https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-certs/#kubelet-serving-certs
