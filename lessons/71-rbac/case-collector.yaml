apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: collector}
spec:
  cluster: {profile: 7}
  timeline:
  - name: set-up
    at: 0s
    reveal: Never
    do:
      run: |-
        kubectl create serviceaccount collector
        kubectl create role collector --verb=get,list --resource=pods,pods/log
        kubectl create rolebinding collector --role=collector --serviceaccount=staging:collector
        kubectl apply -f - <<'END'
        apiVersion: v1
        kind: Pod
        metadata: {name: collector}
        spec:
          serviceAccountName: collector
          containers:
          - name: app
            image: orrery.dev/server:1
        END
  experiment:
    duration: 3s
  goals:
  - name: key
    expect: >-
      can('system:serviceaccount:staging:collector', 'get', 'pods/log')
      && !can('system:serviceaccount:default:collector', 'get', 'pods/log')
