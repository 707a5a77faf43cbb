title: A timeout is shorter than the slowest normal calls
level: 1
symptoms: [one-path]
needs: [standard, client]
variables:
  path: [/search, /account]
  timeout: [150, 200]
builds:
  <<upstream.name>>:
    files:
      /usr/lib/server/handlers.json: '[{"path": "<<path>>", "latencyMillis": 110, "jitterMillis": 250}]'
commit:
  message: |
    Let <<name>> fail fast

    The median call to <<upstream.name>> takes under 50 ms, so there is no need to wait for a second.
  container: {env: [{name: CALL_TIMEOUT_MS, value: "<<timeout>>"}]}
evidence:
- {run: kubectl logs -n <<namespace>> -l app=<<name>>, shows: context deadline exceeded}
- {run: kubectl describe <<resource>> -n <<namespace>>, shows: CALL_TIMEOUT_MS}
fix: {undo: true}
allow: ["Deployment/<<name>> env:CALL_TIMEOUT_MS"]
test:
- wait: 60s
  expect: traffic('search', duration('50s')).failed + traffic('account', duration('50s')).failed == 0
  within: 0s
  say: Some requests for <<path>> still time out. Leave room above the slowest normal call.
shortcuts:
- kubectl set env <<resource>> -n <<namespace>> CALL_TIMEOUT_MS=300
why: timeout of <<timeout>> ms
hints:
- Every failed call in the log of <<name>> took the same time. Look for the same `id` in the log of <<upstream.name>>.
- Raise `CALL_TIMEOUT_MS` of <<name>> well above the time that <<upstream.name>> needs for <<path>>.
explanation: >-
  The timeout of <<timeout>> ms was chosen from the median of all calls, but `<<path>>` normally takes up to 360 ms.
  `<<name>>` gave up and returned 504, while `<<upstream.name>>` logged the same requests as successes. Choose a timeout
  from a high percentile of the slowest path.
culprits:
- {type: commit, subject: Let <<name>> fail fast}
change: A commit shortened the timeout of <<name>>
prevention: >-
  Choose a timeout from the 99th or a higher percentile of the slowest path, and add a margin. Try it on one replica
  first, and compare the error rates for each path.
lesson: metrics
docs: https://aws.amazon.com/builders-library/timeouts-retries-and-backoff-with-jitter/
