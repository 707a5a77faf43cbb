title: The Pod does not meet the namespace's Pod Security level
level: 2
stage: create
alone: true
symptoms: [release-stuck, replicas-missing, site-down]
needs: [server]
inject: kubectl label namespace <<namespace>> pod-security.kubernetes.io/enforce=restricted
evidence:
- {run: kubectl get events -n <<namespace>>, shows: violates PodSecurity}
repair: |
  kubectl patch deployment/<<name>> -n <<namespace>> -p 'spec: {template: {spec: {containers: [{name: <<name>>, securityContext: {capabilities: {drop: [ALL]}, seccompProfile: {type: RuntimeDefault}}}]}}}'
keep:
- expect: get('Namespace', '<<namespace>>').metadata.labels[?'pod-security.kubernetes.io/enforce'].orValue('') == 'restricted'
  say: The namespace must keep enforcing the level `restricted`.
test:
- expect: "deployment('<<name>>', '<<namespace>>').pods.all(p, violations(p.object, 'restricted').size() == 0)"
  within: 1s
  say: The Pods of <<name>> do not meet the level `restricted`.
shortcuts:
- kubectl label namespace <<namespace>> pod-security.kubernetes.io/enforce- && kubectl rollout restart deployment/<<name>> -n <<namespace>>
why: PodSecurity|Pod Security
hints:
- The new Pods of <<name>> do not exist at all. Read the events of its ReplicaSets.
- The event lists what the container's `securityContext` must set.
explanation: >-
  The namespace began to enforce the level `restricted`. That leaves running Pods alone, but the next ones of `<<name>>` were
  refused: they neither dropped all capabilities nor set a seccomp profile. Check the namespace's other workloads too, before
  their Pods are replaced.
lesson: admission
docs: https://kubernetes.io/docs/concepts/security/pod-security-standards/#restricted
