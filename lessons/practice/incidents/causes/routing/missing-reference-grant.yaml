title: A route refers to a Service in another namespace without permission
level: 2
stage: route
alone: true
symptoms: [site-down]
needs: [gateway]
inject: |
  kubectl label namespace <<edge>> gateway-access=public
  kubectl delete httproute <<name>> -n <<namespace>>
  kubectl create -n <<edge>> -f - <<'END'
  apiVersion: gateway.networking.k8s.io/v1
  kind: HTTPRoute
  metadata: {name: <<name>>}
  spec:
    parentRefs: [{name: public}]
    rules: [{backendRefs: [{name: <<name>>, namespace: <<namespace>>, port: 80}]}]
  END
evidence:
- {run: kubectl describe httproutes -A, shows: RefNotPermitted}
repair: |
  kubectl create -n <<namespace>> -f - <<'END'
  apiVersion: gateway.networking.k8s.io/v1
  kind: ReferenceGrant
  metadata: {name: routes-from-<<edge>>}
  spec:
    from: [{group: gateway.networking.k8s.io, kind: HTTPRoute, namespace: <<edge>>}]
    to: [{group: "", kind: Service, name: <<name>>}]
  END
allow: [HTTPRoute/<<name>>]
why: ReferenceGrant
hints:
- The 500 comes from the Gateway's proxy. Read the conditions in `kubectl describe httproutes -A`.
- The Service's namespace must allow the reference with a ReferenceGrant.
explanation: >-
  The route was moved to `<<edge>>`, while its Service stayed in `<<namespace>>`. A backend in another namespace needs a
  ReferenceGrant in that namespace. Without one, the proxy answers 500.
lesson: gateway
docs: https://gateway-api.sigs.k8s.io/reference/api-types/referencegrant/
