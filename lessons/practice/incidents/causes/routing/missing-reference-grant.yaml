title: A route refers to a Service in another namespace without permission
level: 1
stage: route
alone: true
symptoms: [site-down]
needs: [gateway]
prepare: kubectl label namespace <<edge>> gateway-access=public
commit:
  message: |
    Keep all public routes in one folder

    The network team has to review whatever is published.
  delete: [HTTPRoute/<<name>>]
  add: |
    apiVersion: gateway.networking.k8s.io/v1
    kind: HTTPRoute
    metadata: {name: <<name>>, namespace: <<edge>>}
    spec:
      parentRefs: [{group: gateway.networking.k8s.io, kind: Gateway, name: public}]
      rules:
      - matches: [{path: {type: PathPrefix, value: /}}]
        backendRefs: [{group: "", kind: Service, name: <<name>>, namespace: <<namespace>>, port: 80, weight: 1}]
evidence:
- {run: kubectl describe httproutes -A, shows: RefNotPermitted}
fix:
  add: |
    apiVersion: gateway.networking.k8s.io/v1
    kind: ReferenceGrant
    metadata: {name: routes-from-<<edge>>, namespace: <<namespace>>}
    spec:
      from: [{group: gateway.networking.k8s.io, kind: HTTPRoute, namespace: <<edge>>}]
      to: [{group: "", kind: Service, name: <<name>>}]
allow: [HTTPRoute/<<name>>]
keep:
- expect: objects('HTTPRoute', '', '*').all(route, route.metadata.namespace == '<<edge>>')
  say: Users are served again, but the network team needs all public routes in <<edge>>. Make the route work from there.
why: ReferenceGrant
hints:
- The 500 comes from the Gateway's proxy. Read the conditions in `kubectl describe httproutes -A`.
- The Service's namespace must allow the reference with a ReferenceGrant.
explanation: >-
  The route was moved to `<<edge>>`, while its Service stayed in `<<namespace>>`. A backend in another namespace needs a
  ReferenceGrant in that namespace. Without one, the proxy answers 500.
culprits:
- {type: commit, subject: Keep all public routes in one folder}
- {type: object, key: httproutes.gateway.networking.k8s.io/<<namespace>>/<<name>>}
change: A commit moved the HTTPRoute to another namespace without a ReferenceGrant
prevention: >-
  Create the ReferenceGrant and the new route first. Delete the old route only when the new one's conditions `Accepted`
  and `ResolvedRefs` are true.
lesson: gateway
docs: https://gateway-api.sigs.k8s.io/reference/api-types/referencegrant/
