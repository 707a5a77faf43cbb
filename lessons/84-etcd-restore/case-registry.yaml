apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: registry}
spec:
  cluster: {profile: 7, provider: bare-metal, nodes: 1, etcdTopology: external, etcd: 1}
  manifests:
  - name: app.yaml
    text: |
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: parcels}
  timeline:
  - name: set-up
    at: 0s
    reveal: Never
    do:
      run: |-
        ssh etcd-1 etcdctl --cacert /etc/kubernetes/pki/etcd/ca.crt --cert /etc/kubernetes/pki/etcd/healthcheck-client.crt --key /etc/kubernetes/pki/etcd/healthcheck-client.key snapshot save /root/backup.db
        kubectl delete configmap parcels
        sleep 3
        kubectl create configmap notes
        ssh etcd-1 etcdutl snapshot restore /root/backup.db --data-dir /var/lib/etcd-restored
        ssh etcd-1 systemctl restart etcd
        ssh control-plane 'crictl stop $(crictl ps --name kube-apiserver -q)'
  experiment:
    duration: 40s
  goals:
  - name: key
    expect: >-
      !exists('ConfigMap', 'parcels') && exists('ConfigMap', 'notes') && command('set-up').exitCode == 0
