title: A release has a bug in one path
level: 1
symptoms: [one-path]
needs: [standard, backend]
variables:
  path: [/search, /account]
  panic: ["invalid memory address or nil pointer dereference", "index out of range [0] with length 0"]
release:
  faulty: true
  build:
    files:
      /usr/lib/server/handlers.json: '[{"path": "<<path>>", "error": "panic: runtime error: <<panic>>"}]'
evidence:
- {run: kubectl rollout history <<resource>> -n <<namespace>>, shows: <<nextVersion>>}
- {run: kubectl logs -n <<namespace>> -l app=<<name>>, shows: "panic: runtime error"}
fix: {undo: true}
why: fails every request for <<path>>
hints:
- Only <<path>> fails. Read the log of <<name>>, and then its rollout history.
- The bug is in the code of <<name>> <<nextVersion>>. Go back to the previous version.
explanation: >-
  `<<name>>` <<nextVersion>> failed every request for `<<path>>`. Its probes request only `/healthz`, so the new Pods
  became ready and the rollout finished. A Deployment does not watch error rates, and never rolls back by itself.
culprits:
- {type: commit, subject: Release <<name>> <<nextVersion>>}
change: A release of <<name>> began to fail one path
prevention: >-
  Test every path before a release. Send a small share of requests to a canary first, and roll back if its error rate on
  any path is higher than the old version's.
lesson: git-rollback
docs: https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#rolling-back-a-deployment
postMortem: {title: "crates.io: a deployment broke downloads", url: "https://blog.rust-lang.org/inside-rust/2023/07/21/crates-io-postmortem.html"}
