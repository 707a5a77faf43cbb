- goal: allow
  wrong: |
    echo '{"apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy", "metadata": {"name": "a"}, "spec": {"podSelector": {}, "ingress": [{"from": [{"podSelector": {"matchExpressions": [{"key": "app", "operator": "NotIn", "values": ["batch"]}]}}]}]}}' | kubectl create -f -
  says: a new Pod could connect
- goal: dns
  wrong: |
    kubectl patch networkpolicy web-egress --type=merge -p 'spec: {egress: [{to: [{namespaceSelector: {matchExpressions: [{key: kubernetes.io/metadata.name, operator: NotIn, values: [finance]}]}}]}]}'
  says: other new servers
- goal: deny
  wrong: |
    echo '{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: a}, spec: {podSelector: {matchLabels: {app: api}}}}' | kubectl apply -f -
  says: A new server in default
- goal: allow
  wrong: |
    echo '{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: a}, spec: {podSelector: {matchLabels: {app: api}}, ingress: [{from: [{podSelector: {matchExpressions: [{key: app, operator: In, values: [web, admin]}]}}]}]}}' | kubectl apply -f -
  says: also admits clients
- goal: allow
  valid: |
    echo '{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: a}, spec: {podSelector: {matchLabels: {app: api}}, ingress: [{from: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: default}}, podSelector: {matchExpressions: [{key: app, operator: In, values: [web]}]}}]}]}}' | kubectl apply -f -
- goal: dns
  wrong: |
    echo '{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: a}, spec: {podSelector: {matchLabels: {app: web}}, policyTypes: [Egress], egress: [{ports: [{port: 53, protocol: UDP}]}]}}' | kubectl apply -f -
  says: needs TCP as well
