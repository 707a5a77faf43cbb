apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: atlas}
spec:
  cluster: {profile: 7}
  timeline:
  - name: setup
    at: 0s
    do:
      run: |
        kubectl run atlas-1 --image=httpd:2.4 --overrides='{"spec": {"nodeName": "node-1"} }'
  - {name: outage, at: 15s, fault: {kind: RegistryOutage}}
  - name: second
    at: 16s
    do:
      run: |
        kubectl run atlas-2 --image=httpd:2.4 --overrides='{"spec": {"nodeName": "node-2"} }'
  experiment: {duration: 30s}
  goals:
  - name: answer
    expect: >-
      pod('atlas-1').ready && pod('atlas-2').reason.contains('Image')
