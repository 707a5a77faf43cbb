title: Long-lived connections keep the load on the old Pods
level: 3
symptoms: [slow]
needs: [caller]
builds:
  # A call that timed out would reconnect, and so spread the load.
  <<name>>: {env: {CPU_MS: "20", CALL_TIMEOUT_MS: "30000", CAPACITY: "10", QUEUE: "5"}}
  <<upstream.name>>: {env: {CPU_MS: "140"}}
earlier:
  message: Reuse the connections of <<name>>
  container: {env: [{name: POOL_SIZE, value: "10"}, {name: POOL_MAX_AGE_SECONDS, value: "0"}]}
note: "Marketing: the sale starts in a few minutes."
commit:
  message: Scale <<upstream.name>> for the sale
  patch:
    Deployment/<<upstream.name>>: {spec: {replicas: 6}}
steps:
- {name: sale, when: "since('cause') >= duration('20s')", reveal: OnGoal, do: {traffic: {name: users, rps: 13}}}
evidence:
- {run: kubectl top pods -n <<upstream.namespace>>, shows: " 0m"}
- {run: kubectl describe <<resource>> -n <<namespace>>, shows: POOL_MAX_AGE_SECONDS}
mitigate: kubectl rollout restart <<resource>> -n <<namespace>>
fix:
  container: {env: [{name: POOL_MAX_AGE_SECONDS, value: "30"}]}
allow: ["Deployment/<<name>> env:POOL_*|CALL_*"]
test:
# The wait lets the pools fill before there are new Pods.
- {wait: 15s}
- let: {known: "deployment('<<upstream.name>>', '<<upstream.namespace>>').pods.map(p, p.name)"}
  traffic: {name: users, rps: 1}
  run: kubectl scale <<upstream.resource>> -n <<upstream.namespace>> --replicas={{ known.size() + 2 }}
  expect: >-
    deployment('<<upstream.name>>', '<<upstream.namespace>>').pods.exists(p,
    !(p.name in known) && p.ready && logs(p.name, '<<upstream.namespace>>').contains('GET /'))
  within: 330s
  say: After the next scale-up, the new Pods of <<upstream.name>> again get no requests for over five minutes.
why: balances only new connections
hints:
- Compare the CPU use of the Pods of <<upstream.name>>. All are ready endpoints. When does a Service choose among them?
- <<name>> never replaces its connections. Set its `POOL_MAX_AGE_SECONDS` to a minute or less.
explanation: >-
  A Service picks a Pod for each connection, not for each request. `<<name>>` had opened its connections before
  `<<upstream.name>>` was scaled, and never replaced them. The old Pods took the whole sale while the new ones were idle.
  Restarting the client spreads the connections once, and a maximum age keeps them spread.
culprits:
- {type: commit, subject: Reuse the connections of <<name>>}
- {type: object, key: deployments/<<namespace>>/<<name>>}
change: The backend was scaled for a sale, but <<name>> kept its connections to the old Pods
prevention: >-
  Give long-lived connections a maximum age, or balance each request with a proxy or in the client. After a scale-up,
  check that the new Pods get traffic.
lesson: services
docs: https://kubernetes.io/docs/reference/networking/virtual-ips/
postMortem: {title: gRPC Load Balancing on Kubernetes without Tears, url: "https://kubernetes.io/blog/2018/11/07/grpc-load-balancing-on-kubernetes-without-tears/"}
