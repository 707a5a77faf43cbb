- goal: prod
  wrong: |
    mkdir ~/prod; echo '{resources: [../base], namespace: prod, replicas: [{name: web, count: 3}], images: [{name: nginx, newTag: "1.28"}]}' > ~/prod/kustomization.yaml
    kubectl -n prod create deployment web --image=nginx:1.28 --replicas=3 -- sleep 9999
  says: was not created from it
- goal: prod
  valid: |
    mkdir ~/prod; cat > ~/prod/Kustomization <<EOF
    bases: [../base]
    namespace: prod
    patches:
    - target: {kind: Deployment}
      patch: '[{"op": "add", "path": "/spec/replicas", "value": 3}, {"op": "replace", "path": "/spec/template/spec/containers/0/image", "value": "docker.io/library/nginx:1.28"}]'
    EOF
    kubectl kustomize ~/prod | kubectl apply -f -
- goal: dev
  wrong: |
    sleep 1; cp -r ~/base ~/dev; echo 'namePrefix: dev-' >> ~/dev/kustomization.yaml; kubectl apply -k ~/dev
  says: does not build them from the base
