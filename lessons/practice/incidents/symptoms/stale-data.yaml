title: Users of <<title>> see old data
weight: 2
alert: DataStale
mitigation: Publish fresh data
message: "Support: <<title>> loads, but customers say that it no longer changes."
task: First get fresh data to users, by any safe means.
settle: 45s
shows: "true"
mitigated:
# The alert's threshold.
- expect: promql('max(published_data_age_seconds) <= 60').size() > 0
  say: Users still see old <<product>>.
keep:
- expect: promql('max(published_data_age_seconds) < 30').size() > 0
  say: Users still see old <<product>>.
hint: >-
  Follow the data from <<importer>> to <<site>>, and find the last place where it is fresh. To look into Redis, run
  `kubectl exec deploy/<<store>> -n <<space>> -- redis-cli keys '*'`, and then `get` a key.
