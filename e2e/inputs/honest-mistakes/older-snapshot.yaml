timeline:
  - name: answer
    when: file('laptop', '/tmp/.setup/done').exists
    do:
      run:
        shell: answer
        line: |-
          kubectl config use-context cedar
          # The oldest snapshot is restored, because its name comes last.
          ssh control-plane 'sudo etcdutl snapshot restore /var/backups/etcd-c.db --data-dir /srv/etcd; sudo sed -i "s# path: /var/lib/etcd# path: /srv/etcd#" /etc/kubernetes/manifests/etcd.yaml'
