apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata:
  name: audit
spec:
  timeline:
  - name: scripts
    at: 0s
    every: 20s
    reveal: Never
    do:
      run:
        shell: scripts
        line: |-
          send() {
            curl -sk -m 2 -X PATCH -H "Authorization: Bearer $(kubectl create token $1)" -H 'Content-Type: application/merge-patch+json' -d "$2" \
              https://control-plane:6443/apis/apps/v1/namespaces/default/deployments/checkout
          }
          { send release '{"metadata": {"labels": {"release": "current"}}}'; send maintenance '{"spec": {"replicas": 0}}'; } > /dev/null 2>&1 || true
  - name: scale-up
    when: "since('watching') > duration('0s')"
    do: {kubectl: scale deployment checkout --replicas=2}
