title: A cache was turned off, and the backend cannot take the full load
level: 2
symptoms: [slow]
needs: [caller]
builds:
  <<name>>: {env: {CPU_MS: "20"}}
  <<upstream.name>>: {env: {CPU_MS: "160"}}
earlier:
  message: Tune the HTTP client of <<name>>
  container: {env: [{name: CACHE_TTL_SECONDS, value: "60"}, {name: CALL_TIMEOUT_MS, value: "1800"}]}
steps:
- {name: usual-load, after: users, do: {traffic: {name: users, rps: 10}}}
commit:
  message: |
    Show customers their changes sooner

    Some had to wait for a minute. A few seconds would be acceptable.
  container: {env: [{name: CACHE_TTL_SECONDS, value: "0"}]}
evidence:
- {run: kubectl top pods -n <<upstream.namespace>>, shows: <<upstream.name>>}
- {run: git -C ~/<<product>> log -p -3, shows: CACHE_TTL_SECONDS}
fix:
  container: {env: [{name: CACHE_TTL_SECONDS, value: "5"}]}
allow: ["Deployment/<<name>> env:CACHE_*|CALL_*"]
why: waiting for its CPU
hints:
- Users send as many requests as before, but <<upstream.name>> gets far more. What changed in the workload between them?
- Give `CACHE_TTL_SECONDS` of <<name>> a few seconds again, or give <<upstream.name>> enough replicas for the full load.
explanation: >-
  The cache of `<<name>>` had answered almost every request, so two Pods of `<<upstream.name>>` were enough. With a TTL
  of 0, every request reached them, and each used a whole CPU. The workload that became slow had not changed. Even a
  TTL of a few seconds takes most of that load away.
culprits:
- {type: commit, subject: Show customers their changes sooner}
change: A commit turned off the cache of <<name>>
prevention: >-
  Lower a cache's TTL in steps, and watch the backend's load after each. Load-test the backend with an empty cache, so
  that you know how much it depends on it.
lesson: metrics
docs: https://kubernetes.io/docs/tasks/debug/debug-cluster/resource-usage-monitoring/
postMortem: {title: "GitHub: a shorter cache TTL overloaded a database", url: "https://github.blog/news-insights/company-news/addressing-githubs-recent-availability-issues-2/"}
