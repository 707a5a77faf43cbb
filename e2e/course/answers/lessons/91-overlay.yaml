- goal: policy
  wrong: |
    echo '{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: default-deny}, spec: {podSelector: {matchLabels: {app: none}}}}' | kubectl apply -f -
  says: denies ingress to every Pod
