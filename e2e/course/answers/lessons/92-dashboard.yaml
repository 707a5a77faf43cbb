- goal: signed-in
  wrong: |
    kubectl create serviceaccount support; kubectl create clusterrolebinding a --clusterrole=view --serviceaccount=default:support
    curl -d token=$(kubectl create token support) http://localhost:8001/api/v1/namespaces/dashboard/services/dashboard/proxy/sign-in
  says: in the whole cluster
