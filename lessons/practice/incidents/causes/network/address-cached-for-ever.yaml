title: A client keeps the old address of a Service that was recreated
level: 3
symptoms: [site-down]
needs: [standard, client]
earlier:
  message: Tune the HTTP client of <<name>>
  container: {env: [{name: CALL_TIMEOUT_MS, value: "1500"}, {name: DNS_CACHE_SECONDS, value: "-1"}]}
note: "Platform team: today's recovery exercise restores a few objects from Git."
inject: &recreate kubectl delete service <<upstream.name>> -n <<upstream.namespace>> && argocd app sync <<product>>
evidence:
- {run: kubectl logs -n <<namespace>> -l app=<<name>>, shows: upstream_status=-}
- {run: kubectl get services -n <<upstream.namespace>>, shows: <<upstream.name>>}
- {run: kubectl describe <<resource>> -n <<namespace>>, shows: DNS_CACHE_SECONDS}
mitigate: kubectl rollout restart <<resource>> -n <<namespace>>
fix:
  container: {env: [{name: DNS_CACHE_SECONDS, value: "30"}]}
allow: ["Deployment/<<name>> env:DNS_*|CALL_*"]
test:
- run: *recreate
  wait: 10s
  expect: traffic('users', duration('5s')).failed == 0
  within: 6m
  stable: 15s
  say: When the Service <<upstream.name>> is restored from Git again, <<name>> fails in the same way for over five minutes.
why: has cached the address
hints:
- curl in a Pod of <<name>> reaches <<upstream.name>>, but the application does not. Compare the address in its log with the Service's.
- <<name>> looks the name up only once. Set its `DNS_CACHE_SECONDS` to 30 or less.
explanation: >-
  The Service `<<upstream.name>>` was deleted and created again, and so got a new cluster IP. DNS had the new address
  within 30 seconds, but `<<name>>` cached the old one for ever. Tests with curl succeeded, because each new process
  looks the name up. nginx's `proxy_pass` and some Java configurations keep an address in the same way.
culprits:
- {type: commit, subject: Tune the HTTP client of <<name>>}
- {type: object, key: deployments/<<namespace>>/<<name>>}
- {type: object, key: services/<<upstream.namespace>>/<<upstream.name>>}
change: A recovery exercise recreated a Service, which got a new cluster IP
prevention: >-
  Cache DNS answers no longer than their TTL, and look the name up again after a failed connection. Update a Service in
  place, because deleting it releases its cluster IP.
lesson: services
docs: https://kubernetes.io/docs/concepts/services-networking/dns-pod-service/#services
postMortem: {title: "AWS: a JVM that never refreshes DNS entries", url: "https://docs.aws.amazon.com/sdk-for-java/latest/developer-guide/jvm-ttl-dns.html"}
