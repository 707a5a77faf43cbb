title: A release does not return connections to its pool
level: 2
symptoms: [site-down]
needs: [standard, client]
variables:
  path: [/search, /account]
earlier:
  message: Reuse the connections of <<name>>
  container: {env: [{name: POOL_SIZE, value: "24"}, {name: POOL_MAX_AGE_SECONDS, value: "60"}]}
release:
  faulty: true
  build:
    files:
      /usr/lib/server/handlers.json: '[{"path": "<<path>>", "keepsConnection": true}]'
evidence:
- {run: kubectl logs -n <<namespace>> -l app=<<name>>, shows: wait=1000ms}
- {run: "kubectl exec <<resource>> -n <<namespace>> -- curl -s localhost:<<port>>/metrics | grep pool", shows: upstream_pool_in_use 24}
- {run: kubectl rollout history <<resource>> -n <<namespace>>, shows: <<nextVersion>>}
fix: {undo: true}
allow: ["Deployment/<<name>> env:POOL_*|CALL_*"]
why: not returned them
hints:
- The calls of <<name>> time out before they are sent, and <<upstream.name>> is idle. Graph `upstream_pool_in_use`.
- The pool has filled steadily since <<name>> <<nextVersion>> started. Revert that release; a larger pool only fills later.
explanation: >-
  For each request to `<<path>>`, `<<name>>` <<nextVersion>> took a connection from its pool and never returned it. The
  release looked healthy for a minute, until one Pod after another had none left for any path. When a restart helps
  for only a while, look for something that leaks.
culprits:
- {type: commit, subject: Release <<name>> <<nextVersion>>}
change: A release of <<name>> began to leak connections
prevention: >-
  Before a release, send every path more requests than the pool has connections. Alert when the number of connections in
  use keeps rising while traffic is level.
lesson: metrics
docs: https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#rolling-back-a-deployment
postMortem: {title: "Elastic: leaked connections prolonged an outage", url: "https://www.elastic.co/blog/elastic-cloud-incident-report-feburary-4-2019"}
