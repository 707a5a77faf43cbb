title: More replicas open more connections than the backend accepts
level: 3
symptoms: [some-errors]
needs: [tenant-client]
earlier:
  message: Reuse the connections of <<name>>
  container: {env: [{name: POOL_SIZE, value: "4"}]}
  patch:
    Deployment/<<upstream.name>>:
      spec: {template: {spec: {containers: [{name: <<upstream.name>>, env: [{name: MAX_CONNECTIONS, value: "13"}]}]}}}
commit:
  message: |
    Prepare <<name>> for this evening's peak

    The load test shows that it needs 9 replicas.
  spec: {replicas: 9}
stable: 20s
evidence:
- {run: kubectl logs -n <<upstream.namespace>> -l app=<<upstream.name>>, shows: too many connections}
- {run: kubectl describe <<upstream.resource>> -n <<upstream.namespace>>, shows: MAX_CONNECTIONS}
- {run: kubectl describe <<resource>> -n <<namespace>>, shows: POOL_SIZE}
mitigate: kubectl scale <<resource>> -n <<namespace>> --replicas=<<replicas>>
fix:
  container: {env: [{name: POOL_SIZE, value: "2"}]}
allow: ["Deployment/* env:POOL_*|MAX_CONNECTIONS"]
keep:
- expect: workload('<<kind>>', '<<name>>', '<<namespace>>').replicas >= 9
  say: <<name>> still needs its 9 replicas for this evening's peak.
why: limit of 13
hints:
- The errors come from the newest Pods of <<name>>, although traffic is level. Graph `http_open_connections`.
- Nine pools of 4 need 36 connections, and <<upstream.name>> accepts 26. Make the pools smaller, or let it accept more.
explanation: >-
  Each Pod of `<<name>>` keeps 4 connections open, whether or not it is busy. Nine replicas need 36, but the two Pods of
  `<<upstream.name>>` accept 13 each. The old Pods kept their connections, and the new ones were rejected. Replicas times
  pool size must fit the backend's limit, with room for a rollout's extra Pod.
culprits:
- {type: commit, subject: Prepare <<name>> for}
- {type: commit, subject: Reuse the connections of <<name>>}
- {type: object, key: deployments/<<upstream.namespace>>/<<upstream.name>>}
change: A commit scaled <<name>> to more replicas than its backend has connections for
prevention: >-
  Before you scale, check that replicas times pool size fits the backend's limit, including a rollout's extra Pods. A
  shared connection pooler makes the total independent of the replicas.
lesson: autoscaling
docs: https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#scaling-a-deployment
postMortem: {title: "Amazon Kinesis: more servers exceeded a limit on each one", url: "https://aws.amazon.com/message/11201/"}
