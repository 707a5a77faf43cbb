apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata:
  name: containers
spec:
  openWhen: pods().exists(p, p.reason.contains('Image'))
  timeline:
  - name: wrong-tag
    at: 0s
    reveal: Never
    do: {kubectl: "run web --image=orrery.dev/shop/site:v1"}
  - name: hello
    when: "since('asked') > duration('1s')"
    do: {kubectl: "run hello --image=orrery.dev/shop/site:1.0 --command -- echo hello"}
  - name: power-cut
    when: "since('unplug') > duration('3s')"
    fault: {kind: NodeCrash, target: {names: [node-1]}, duration: 10s}
  - name: registry-down
    when: "since('offline') > duration('0s')"
    fault: {kind: RegistryOutage}
