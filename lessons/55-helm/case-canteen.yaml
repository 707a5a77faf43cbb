apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: canteen}
spec:
  cluster: {profile: 7, nodes: 2}
  timeline:
  - name: set-up
    at: 0s
    reveal: Never
    do:
      run: |-
        helm repo add demo https://charts.orrery.example
        helm install menu demo/nginx --set replicaCount=4
  - name: change
    title: The script is saved
    at: 15s
    do:
      run: |-
        cat > upgrade.sh <<'END'
        #!/bin/sh
        set -e
        helm repo update
        helm upgrade menu demo/nginx --set image.tag=1.28 --wait
        helm status menu
        END
  - name: upgrade
    title: The script runs
    at: 22s
    do:
      run: |-
        sh upgrade.sh
  experiment:
    duration: 35s
    window: {from: 17s}
    rows:
    - label: Desired replicas
      value: >-
        string(deployment('menu-nginx').replicas) + ' wanted'
    - {label: Pods of the release, pods: menu-nginx}
  goals:
  - name: key
    expect: >-
      pods().size() == 1 && pods()[0].ready && pods()[0].object.spec.containers[0].image.endsWith('1.28')
