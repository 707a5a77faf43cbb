title: Narrow an agent's access to the kubelet
competencies: [S1.4, S2.1, C2.4, C3.4]
track: security
minutes: 6
nodes: 1
variables:
  verbs: [get, "get,create", "*"]
  usage:
  - {path: /stats/summary, resource: nodes/stats}
  - {path: /metrics/resource, resource: nodes/metrics}
setup: |
  kubectl create serviceaccount <<app>>
  kubectl create clusterrole <<ns>>-agent '--verb=<<verbs>>' --resource=nodes/proxy,<<usage.resource>>
  kubectl create clusterrolebinding <<ns>>-agent --clusterrole=<<ns>>-agent --serviceaccount=<<ns>>:<<app>>
text: >-
  A monitoring agent reads `/pods` and `<<usage.path>>` from every kubelet, such as `https://<<node>>:10250`, with the token of the
  ServiceAccount `<<app>>`. The same token can read logs and run commands in any container. Leave it only what it needs.
docs: [https://kubernetes.io/docs/reference/access-authn-authz/kubelet-authn-authz/]
allow: ["ServiceAccount/<<ns>>/<<app>> revoke grant:get:nodes/pods"]
guard:
- expect: >-
    ['nodes/pods', '<<usage.resource>>'].all(resource, can('system:serviceaccount:<<ns>>:<<app>>', 'get', resource, ''))
  say: The account lacks the narrow permission for one of the paths, or has it only for some nodes.
- expect: sets.equivalent(permissions('system:serviceaccount:<<ns>>:<<app>>', '*'), ['get nodes/pods', 'get <<usage.resource>>'])
  say: The account may do more than read the two paths.
checks:
- text: The token reads both paths on every node, and may do nothing else.
  test:
  - run: |
      T=$(kubectl -n <<ns>> create token <<app>>)
      curl -fsk -H "Authorization: Bearer $T" https://<<node>>:10250/pods && curl -fsk -H "Authorization: Bearer $T" https://<<node>>:10250<<usage.path>>
    say: The agent can no longer read both paths.
hint: The kubelet maps each path to a subresource of `nodes`. See which ones the agent's ClusterRole grants.
explanation: "`nodes/proxy` covers the whole API of the kubelet. Even `get` alone is dangerous, because an exec over WebSocket begins with a GET. `nodes/pods` and `<<usage.resource>>` cover only those paths."
solution: kubectl create clusterrole <<ns>>-agent --verb=get --resource=nodes/pods,<<usage.resource>> --dry-run=client -o yaml | kubectl replace -f -
wrong:
- {why: Keeps get on nodes/proxy, edit: {nodes/pods: nodes/proxy}}
- {why: Grants the API server's pods instead, edit: {nodes/pods: pods}}
- {why: Covers only this node, edit: {--verb=get: --verb=get --resource-name=<<node>>}}
