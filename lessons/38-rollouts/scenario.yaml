apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata:
  name: rollouts
spec:
  timeline:
  - name: night
    when: "since('midnight') > duration('0s')"
    do: {traffic: {name: night, to: svc/web, rps: 3}}
  - name: release-v2
    when: "since('midnight') > duration('3s')"
    do: {kubectl: "set image deployment/web web=orrery.dev/shop/web:2.0"}
  - name: quiet
    when: "since('midnight') > duration('25s')"
    do: {traffic: {name: night, rps: 0}}
  - name: users
    when: "since('rolling') > duration('0s')"
    do: {traffic: {name: users, to: svc/web, rps: 2}}
  - name: typo
    when: "since('asked') > duration('1s')"
    do: {kubectl: "set image deployment/web web=orrery.dev/shop/web:typo"}
  - name: green
    when: "since('recovered') > duration('0s')"
    do: {apply: green.yaml}
  openWhen: reaches('laptop', 'http://node-1:30080')
