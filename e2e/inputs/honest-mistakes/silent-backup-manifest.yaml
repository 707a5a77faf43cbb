timeline:
  - name: answer
    when: file('laptop', '/tmp/.setup/done').exists
    do:
      run:
        shell: answer
        line: |-
          kubectl config use-context maple
          ssh control-plane 'sudo sed -i.bak s/--pod-cidr/--cluster-cidr/ /etc/kubernetes/manifests/kube-controller-manager.yaml'
