apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: bank}
spec:
  cluster: {profile: 7}
  timeline:
  - name: setup
    at: 0s
    do:
      run: |
        kubectl create namespace live
        kubectl create namespace test
        for each in default live test; do kubectl create deployment ledger --image=nginx:1.27 -n $each; done
        kubectl config rename-context $(kubectl config current-context) admin
        kubectl config set-context test --cluster=kubernetes --user=kubernetes-admin --namespace=live
        kubectl config use-context test
  experiment: {duration: 15s}
  goals:
  - name: answer
    expect: >-
      exists('Deployment', 'ledger', 'live') && file('laptop', '.kube/config').text.contains('current-context:
      test')
