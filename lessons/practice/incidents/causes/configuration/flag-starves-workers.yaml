title: A feature flag makes one path so slow that it occupies all workers
level: 2
symptoms: [slow]
needs: [standard, backend]
variables:
  flag: [related-results, spelling-suggestions, personal-ranking]
builds:
  <<name>>:
    files:
      /usr/lib/server/handlers.json: '[{"path": "/search", "feature": "<<flag>>", "latencyMillis": 3000, "jitterMillis": 800}]'
earlier:
  message: Read the feature flags of <<name>> from a file
  add: |
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: <<name>>-features, namespace: <<namespace>>}
    data: {flags: "account-badges=false\ncompact-footer=true\n<<flag>>=false\n"}
  container:
    env: [{name: CAPACITY, value: "2"}]
    volumeMounts: [{name: features, mountPath: /etc/features, readOnly: true}]
  pod: {volumes: [{name: features, configMap: {name: <<name>>-features}}]}
commit:
  message: Start this week's experiments
  patch:
    ConfigMap/<<name>>-features: {data: {flags: "account-badges=true\ncompact-footer=true\n<<flag>>=true\n"}}
evidence:
- {run: kubectl logs -n <<namespace>> -l app=<<name>>, shows: WARN  GET /search}
- {run: git -C ~/<<product>> log -p -3, shows: <<flag>>=true}
mitigate: |
  kubectl get configmap <<name>>-features -n <<namespace>> -o yaml | sed s/<<flag>>=true/<<flag>>=false/ | kubectl replace -f -
  kubectl rollout restart <<resource>> -n <<namespace>> # Quicker than waiting for the kubelet to update the file
fix: {undo: true}
allow: [ConfigMap/<<name>>-features, "Deployment/* env:CAPACITY|QUEUE|CALL_TIMEOUT_MS"]
why: feature flag <<flag>>
hints:
- In <<name>>, one path is always slow, and the others only at times. No Pod was replaced when that began. What else can change?
- Turn off `<<flag>>` in the ConfigMap <<name>>-features. Running Pods see that after a minute or so.
explanation: >-
  The flag `<<flag>>` made `/search` take over 3 seconds. Each Pod of `<<name>>` handles two requests at a time, so
  other paths waited behind the searches. The flags are in a mounted ConfigMap, which the kubelet updates after a delay
  and without a rollout. There was therefore no revision to undo.
culprits:
- {type: commit, subject: Start this week's experiments}
change: A commit turned on a feature flag that makes searches slow
prevention: >-
  Turn on one flag at a time, for a small share of requests first. Limit how many workers one path can occupy, so that a
  slow path cannot block the others.
lesson: config
docs: https://kubernetes.io/docs/concepts/configuration/configmap/#mounted-configmaps-are-updated-automatically
postMortem: {title: "GitHub: a slow query behind a feature flag", url: "https://github.blog/2023-05-03-github-availability-report-april-2023/"}
