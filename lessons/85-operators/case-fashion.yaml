apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: fashion}
spec:
  cluster: {profile: 7, nodes: 2}
  manifests:
  - name: app.yaml
    text: |
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: caches.example.com}
      spec:
        group: example.com
        scope: Namespaced
        names: {kind: Cache, plural: caches}
        versions:
        - name: v1
          served: true
          storage: true
          schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
  timeline:
  - name: set-up
    at: 1s
    reveal: Never
    do:
      run: |-
        kubectl apply -f - <<'END'
        apiVersion: example.com/v1
        kind: Cache
        metadata: {name: autumn}
        spec: {replicas: 2, memory: 64Mi, eviction: least-recently-used}
        ---
        apiVersion: example.com/v1
        kind: Cache
        metadata: {name: winter}
        spec: {replicas: 2, memory: 64Mi, eviction: least-recently-used}
        END
        for name in autumn winter; do
          uid=$(kubectl get cache $name -o jsonpath='{.metadata.uid}')
          kubectl create deployment $name --image=orrery.dev/server:1 --replicas=2
          kubectl patch deployment $name -p "metadata: {ownerReferences: [{apiVersion: example.com/v1, kind: Cache, name: $name, uid: $uid, controller: true}]}"
        done
  - name: change
    title: The change is applied
    at: 16s
    do:
      run: |-
        kubectl delete cache autumn
  experiment:
    duration: 28s
    window: {from: 11s}
    rows:
    - label: The Cache autumn
      value: >-
        exists('Cache', 'autumn') ? 'Exists' : 'Deleted'
      colors: {Exists: green, Deleted: grey}
    - {label: Pods of autumn, pods: autumn}
    - {label: Pods of winter, pods: winter}
  goals:
  - name: key
    expect: >-
      !exists('Cache', 'autumn') && pods('app=autumn').size() == 0 && deployment('winter').ready == 2
