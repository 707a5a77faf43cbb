apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata:
  name: alerts
spec:
  traffic:
  - {name: users, to: svc/web, rps: 3, arrivals: even}
  timeline:
  - name: two-pods
    when: "since('failing') > duration('0s')"
    fault: {kind: ReadinessFail, target: {selector: app=web, count: 2}, until: "happened('releasing')"}
  - name: release
    when: "since('releasing') > duration('30s')"
    do: {kubectl: "set image deployment/api api=orrery.dev/shop/api:2.2"}
  - name: rollback
    when: "since('undoing') > duration('0s')"
    do: {kubectl: "set image deployment/api api=orrery.dev/shop/api:1.0"}
