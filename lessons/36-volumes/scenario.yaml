apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata:
  name: volumes
spec:
  params:
    original: {pick: "[pods('app=db').map(p, p.name)]"}
  timeline:
  - name: kill
    when: "since('asked') > duration('1s')"
    fault: {kind: ContainerKill, target: {selector: app=db}}
  - name: ordered
    reveal: Never
    when: happened('mounted') && deployment('db').ready == 1
    do:
      run: curl -sb session=customer -d product=telescope node-1:30080/cart && curl -sb session=customer -X POST node-1:30080/checkout
  openWhen: reaches('laptop', 'http://node-1:30080')
