title: Retries keep a backend overloaded after a short peak
level: 3
symptoms: [site-down]
needs: [caller]
builds:
  <<name>>: {env: {CPU_MS: "20"}}
  <<upstream.name>>: {env: {CPU_MS: "140"}}
earlier:
  message: Make calls to <<upstream.name>> more reliable
  container: {env: [{name: CALL_RETRIES, value: "3"}, {name: CALL_TIMEOUT_MS, value: "450"}]}
  patch:
    Deployment/<<upstream.name>>:
      spec: {template: {spec: {containers: [{name: <<upstream.name>>, env: [{name: CAPACITY, value: "1"}, {name: QUEUE, value: "50"}]}]}}}
note: "Marketing: a push notification is about to go out. From now on we send one every day."
rps: 18
steps:
- {name: usual-load, after: users, do: {traffic: {name: users, rps: 3}}}
- {name: peak-ends, when: "since('cause') >= duration('8s')", do: {traffic: {name: users, rps: 3}}}
settle: 80s
evidence:
- {run: kubectl logs -n <<upstream.namespace>> -l app=<<upstream.name>>, shows: server is busy}
- {run: kubectl logs -n <<namespace>> -l app=<<name>>, shows: attempt=4}
- {run: kubectl describe <<resource>> -n <<namespace>>, shows: CALL_RETRIES}
mitigate: kubectl scale <<upstream.resource>> -n <<upstream.namespace>> --replicas=5
fix:
  container: {env: [{name: CALL_RETRIES, value: "1"}]}
allow: ["Deployment/* env:CALL_*|CAPACITY|QUEUE"]
test:
- {traffic: {name: users, rps: 18}, wait: 8s}
- traffic: {name: users, rps: 3}
  expect: traffic('users', duration('5s')).failed == 0
  within: 90s
  stable: 10s
  say: After another peak of 8 seconds, the outage is back and does not end by itself.
why: up to 4 calls
hints:
- The peak is over, but <<upstream.name>> still gets four times as many requests as users send. Where do they come from?
- Lower `CALL_RETRIES` of <<name>>, so that <<upstream.name>> can catch up even while every call is retried.
explanation: >-
  A peak of 8 seconds filled the queues of `<<upstream.name>>`. From then on every call failed, and `<<name>>` retried it
  three times. That turned the usual 5 requests a second into 20, where the backend can serve 14, so the overload
  sustained itself. Fewer retries, a short queue or more capacity lets it recover. A restart helps until the next peak.
culprits:
- {type: commit, subject: Make calls to <<upstream.name>> more reliable}
- {type: object, key: deployments/<<namespace>>/<<name>>}
- {type: object, key: deployments/<<upstream.namespace>>/<<upstream.name>>}
change: A short peak of traffic set off a storm of retries
prevention: >-
  Limit retries to a small share of all calls, and space them with exponential backoff and jitter. Keep the backend's
  queue so short that it rejects requests whose callers would time out.
lesson: metrics
docs: https://aws.amazon.com/builders-library/timeouts-retries-and-backoff-with-jitter/
postMortem: {title: "Amazon DynamoDB: retries kept a service overloaded", url: "https://aws.amazon.com/message/5467D2/"}
