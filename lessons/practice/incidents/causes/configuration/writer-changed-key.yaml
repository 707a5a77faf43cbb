title: The writer moved to a new key, and the readers still use the old one
level: 2
symptoms: [stale-data]
needs: [importer]
commit: {message: prepare for a second region}
release:
  container: {env: [{name: DATA_KEY, value: "eu:<<product>>"}]}
evidence:
- {run: "kubectl exec deploy/<<store>> -n <<namespace>> -- redis-cli keys '*'", shows: "eu:<<product>>"}
- {run: grep -r -A1 DATA_KEY ~/<<product>>/<<namespace>>, shows: "eu:<<product>>"}
fix:
  patch:
    Deployment/<<site>>:
      spec: {template: {spec: {containers: [{name: render, env: [{name: DATA_KEY, value: "eu:<<product>>"}]}]}}}
hints:
- The imports succeed. Compare where <<name>> writes with where <<site>> reads.
- Give both the same `DATA_KEY`.
explanation: >-
  The release made `<<name>>` write to `eu:<<product>>`, while `<<site>>` kept reading `<<product>>`. The old key still
  existed, so nothing failed and no probe noticed. Only an alert on the age of the data can catch this.
culprits:
- {type: commit, subject: Release <<name>> <<nextVersion>>}
change: A release made <<name>> write to a new key
prevention: >-
  Move data in three steps: write to both keys, move the readers, and then stop writing the old key. Give cached data an
  expiry, so that a forgotten reader fails visibly.
lesson: alerts
docs: https://prometheus.io/docs/practices/alerting/
