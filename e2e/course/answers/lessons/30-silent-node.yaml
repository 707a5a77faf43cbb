- goal: recovered
  before: "rewind before\n"
  wrong: |
    for pod in $(kubectl get pods -o name); do kubectl get $pod -o json | jq '.spec.tolerations[].tolerationSeconds = 5' | kubectl replace -f -; done
    sleep 50
  says: changed by hand
