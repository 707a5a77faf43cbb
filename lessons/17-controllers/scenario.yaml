apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata:
  name: controllers
spec:
  params:
    suspect: {pick: "pods('app=web').map(p, p.name)"}
  openWhen: file(suspect, '/tmp/prices.log').exists
  timeline:
  - name: prices
    at: 0s
    reveal: Never
    do:
      kubectl: >-
        exec {{ suspect }} -- sh -c 'sed -i -E "s/[0-9]+[.]00/0.00/; s/blue/red/; s/for a clear night/for \$0.00/"
        /usr/share/nginx/html/index.html; echo "Discount test, run by hand in this container: 100% off" > /tmp/prices.log'
  - name: experiment
    when: "since('colleague') > duration('1s')"
    do: {kubectl: "run experiment --image=redis:7 --labels=app=web"}
