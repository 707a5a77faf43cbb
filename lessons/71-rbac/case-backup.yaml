apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: backup}
spec:
  cluster: {profile: 7}
  timeline:
  - name: set-up
    at: 0s
    reveal: Never
    do:
      run: |-
        kubectl create serviceaccount backup
        kubectl create role backup --verb=get,list --resource=configmaps
        kubectl create rolebinding backup --role=backup --serviceaccount=default:backup
        kubectl apply -f - <<'END'
        apiVersion: v1
        kind: Pod
        metadata: {name: backup}
        spec:
          containers:
          - name: app
            image: orrery.dev/server:1
        END
  experiment:
    duration: 3s
  goals:
  - name: key
    expect: >-
      can('system:serviceaccount:default:backup', 'list', 'configmaps')
      && !can('system:serviceaccount:default:' + get('Pod', 'backup').spec.serviceAccountName, 'list', 'configmaps')
