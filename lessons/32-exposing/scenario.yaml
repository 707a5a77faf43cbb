apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata:
  name: exposing
spec:
  timeline:
  # The address stays pending for as long as the learner reads.
  - name: no-cloud
    at: 0s
    reveal: Never
    fault: {kind: CloudControllerManagerDown, until: "happened('connected')"}
  - name: release
    when: since('asked') > duration('2s')
    do: {kubectl: rollout restart deployment web}
  - name: lost
    when: happened('release') && !reaches('laptop', 'http://localhost:8080')
    do: {say: "localhost:8080 no longer answers."}
  - name: crash
    when: since('power') > duration('2s')
    fault: {kind: NodeCrash, target: {names: [node-1]}}
  - name: named
    when: has(get('Service', 'web').status.loadBalancer.ingress)
    reveal: Never
    do:
      run: echo "$(kubectl get service web -o jsonpath='{.status.loadBalancer.ingress[0].ip}') shop.example" | sudo tee -a /etc/hosts
  # By then the load balancer's health checks have found that node-1 is off.
  - name: open
    when: since('named') > duration('15s') && reaches('laptop', 'http://shop.example')
    do: {say: The shop is open at shop.example.}
  - name: sites
    when: happened('public')
    do: {apply: sites.yaml}
