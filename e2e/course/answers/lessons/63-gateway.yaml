- goal: attached
  wrong: |
    kubectl -n infra patch gateway public --type=json -p '[{"op": "add", "path": "/spec/listeners/0/allowedRoutes", "value": {"namespaces": {"from": "Selector", "selector": {}}}}]'
  says: Any new namespace
- goal: split
  wrong: |
    kubectl -n shop patch httproute shop --type=merge -p 'spec: {rules: [{matches: [{path: {type: Exact, value: /}}], backendRefs: [{name: shop-v1, port: 80, weight: 9}, {name: shop-v2, port: 80}]}]}'
  says: for every path
- goal: granted
  wrong: |
    kubectl -n shop patch httproute shop --type=json -p '[{"op": "add", "path": "/spec/rules/-", "value": {"matches": [{"path": {"value": "/checkout"}}], "backendRefs": [{"name": "checkout", "namespace": "payments", "port": 80}]}}]'
    echo '{apiVersion: gateway.networking.k8s.io/v1, kind: ReferenceGrant, metadata: {name: a}, spec: {from: [{group: gateway.networking.k8s.io, kind: HTTPRoute, namespace: shop}], to: [{group: "", kind: Service}]}}' | kubectl -n payments apply -f -
  says: allows more than this needs
