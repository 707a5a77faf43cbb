apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata:
  name: probes
spec:
  timeline:
  - name: users
    when: "since('asked') > duration('0s')"
    do: {traffic: {name: users, to: svc/web, rps: 2}}
  - name: errors
    when: "since('asked') > duration('2s')"
    fault: {kind: ReadinessFail, target: {selector: app=web, count: 1}, duration: 40s}
  - name: search
    when: "since('hanging') > duration('0s')"
    do: {apply: search.yaml}
  - name: quiet
    after: search
    do: {traffic: {name: users, rps: 0}}
  - name: catalog
    when: "since('starting') > duration('0s')"
    do: {apply: catalog.yaml}
  - name: customers
    when: "since('probed') > duration('0s')"
    do: {traffic: {name: customers, to: svc/web, rps: 2}}
  # Without a probe, the Pods are ready before they listen.
  openWhen: pods('app=web').all(p, logs(p.name).contains('listening on')) && reaches('laptop', 'http://node-1:30080')
