title: A debugging flag that was set by hand keeps every request in memory
level: 2
symptoms: [memory-growing]
needs: [standard, backend]
variables:
  flag: [request-recorder, full-traces]
builds:
  <<name>>:
    files:
      /usr/lib/server/handlers.json: '[{"feature": "<<flag>>", "retainsKiB": 1000}]'
earlier:
  message: Read the feature flags of <<name>> from a file
  add: |
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: <<name>>-features, namespace: <<namespace>>}
    data: {flags: "compact-footer=true\n<<flag>>=false\n"}
  container: {volumeMounts: [{name: features, mountPath: /etc/features, readOnly: true}]}
  pod: {volumes: [{name: features, configMap: {name: <<name>>-features}}]}
note: "Backend team: we cannot reproduce a customer's bug in staging, and will look at production."
drifts: true
inject: |
  kubectl patch configmap <<name>>-features -n <<namespace>> -p '{"data": {"flags": "compact-footer=true\n<<flag>>=true\n"}}'
evidence:
- {run: argocd app get <<product>>, shows: OutOfSync}
- {run: argocd app diff <<product>>, shows: <<flag>>=true}
repair: |
  argocd app sync <<product>>
  kubectl rollout restart <<resource>> -n <<namespace>>
allow: [ConfigMap/<<name>>-features]
keep:
- expect: >-
    objects('ConfigMap', '', '<<namespace>>').all(c, !c.?data.?flags.orValue('').contains('<<flag>>=true'))
  say: The memory of <<name>> still grows with each request.
why: feature flag <<flag>>
hints:
- The growth began in Pods that were already running, and no commit matches. Does the cluster still match Git?
- Run `argocd app sync <<product>>` to turn `<<flag>>` off again. Then restart <<name>> to free the memory.
explanation: >-
  A developer turned on `<<flag>>` with kubectl, and `<<name>>` began to keep a copy of each request. The change was in
  neither Git nor the rollout history, but Argo CD reported the ConfigMap as `OutOfSync`. Turning the flag off stops the
  growth, and only a restart frees the memory.
culprits:
- {type: object, key: configmaps/<<namespace>>/<<name>>-features}
change: A developer turned on a debugging flag with kubectl
prevention: >-
  Change flags through Git, and turn on Argo CD's `selfHeal` or alert on `OutOfSync`. Give debugging features a size
  limit and an expiry time.
lesson: drift
docs: https://kubernetes.io/docs/concepts/configuration/configmap/#mounted-configmaps-are-updated-automatically
