- goal: resolved
  wrong: |
    sed -i 's/replicas: 2/replicas: 0/' web.yaml; kubectl apply --server-side --field-manager=pipeline --force-conflicts -f web.yaml
  says: at least two replicas
