apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: race}
spec:
  timeline:
  - {name: small-visitors, when: "happened('storm')", do: {traffic: {name: small, to: svc/small, rps: 10}}}
  - {name: large-visitors, after: small-visitors, do: {traffic: {name: large, to: svc/large, rps: 10}}}
  - {name: kill, when: "since('storm') > duration('5s')", fault: {kind: PodKill, target: {selector: app=small, count: 1}}}
  - {name: kill-large, after: kill, fault: {kind: PodKill, target: {selector: app=large, count: 1}}}
