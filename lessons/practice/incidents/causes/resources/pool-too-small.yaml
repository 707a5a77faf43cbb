title: A connection pool is too small for today's load
level: 2
symptoms: [slow]
needs: [standard, client]
builds:
  <<upstream.name>>:
    files:
      /usr/lib/server/handlers.json: '[{"path": "/", "latencyMillis": 330, "jitterMillis": 40}]'
earlier:
  message: Reuse the connections of <<name>>
  container: {env: [{name: POOL_SIZE, value: "2"}, {name: POOL_MAX_AGE_SECONDS, value: "60"}]}
note: "Marketing: a popular podcast mentions us today."
rps: 14
evidence:
- {run: kubectl logs -n <<namespace>> -l app=<<name>>, shows: wait=}
- {run: kubectl describe <<resource>> -n <<namespace>>, shows: POOL_SIZE}
mitigate: kubectl set env <<resource>> -n <<namespace>> POOL_SIZE=10
fix:
  container: {env: [{name: POOL_SIZE, value: "10"}]}
allow: ["Deployment/<<name>> env:POOL_*|CALL_*"]
why: pool of 2
hints:
- Traffic has grown, but no Pod is short of CPU, and <<upstream.name>> is as fast as before. What do requests in <<name>> wait for?
- Raise `POOL_SIZE` of <<name>>. Each Pod needs a connection for every call that it has in progress.
explanation: >-
  Each Pod of `<<name>>` had 2 connections to `<<upstream.name>>`, and a call for `/` holds one for 350 ms. That
  allows fewer than 6 calls a second. When traffic came close to that, requests queued for a connection, while CPU use
  stayed low and the backend's own latency did not change.
culprits:
- {type: commit, subject: Reuse the connections of <<name>>}
- {type: object, key: deployments/<<namespace>>/<<name>>}
change: Traffic grew beyond what the connection pools of <<name>> can carry
prevention: >-
  Size a pool from the peak: calls a second times seconds a call, plus a margin. Graph how long requests wait for a
  connection, because CPU use does not show it.
lesson: metrics
docs: https://kubernetes.io/docs/tasks/inject-data-application/define-environment-variable-container/
postMortem: {title: "incident.io: requests waited for a connection pool", url: "https://incident.io/blog/database-performance"}
