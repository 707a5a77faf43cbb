apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: janitor}
spec:
  cluster: {profile: 7}
  timeline:
  - name: set-up
    at: 0s
    reveal: Never
    do:
      run: |-
        kubectl create serviceaccount janitor
        kubectl create role janitor --verb=get,delete --resource=pods
        kubectl create rolebinding janitor --role=janitor --serviceaccount=default:janitor
        kubectl apply -f - <<'END'
        apiVersion: v1
        kind: Pod
        metadata: {name: janitor}
        spec:
          serviceAccountName: janitor
          containers:
          - name: app
            image: orrery.dev/server:1
        END
  experiment:
    duration: 3s
  goals:
  - name: key
    expect: >-
      can('system:serviceaccount:default:janitor', 'get,delete', 'pods')
      && !can('system:serviceaccount:default:janitor', 'list', 'pods')
