- goal: report
  wrong: |
    kubectl config set-context --current --namespace=production
    echo 'kubectl get pods --no-headers -o custom-columns=POD:.metadata.name,NODE:.spec.nodeName' > nodes.sh
  says: does not list those of production
- goal: report
  wrong: |
    printf 'kubectl config set-context --current --namespace=production > /dev/null\nkubectl get pods --no-headers -o custom-columns=POD:.metadata.name,NODE:.spec.nodeName\n' > nodes.sh
  says: changes your current context
- goal: report
  wrong: echo 'kubectl get pods -n production --field-selector status.phase=Running --no-headers -o custom-columns=POD:.metadata.name,NODE:.spec.nodeName' > nodes.sh
  says: did not print exactly one line
- goal: manifest
  wrong: |
    kubectl create deployment cache --image=redis:7 --dry-run=client -o json | jq '.spec.template.spec.terminationGracePeriodSeconds = 60' > c; kubectl apply -n production -f c; mv c cache.yaml
  says: for staging, but now runs in production
- goal: report
  wrong: |
    echo "kubectl get pods -n production -o wide --no-headers | awk '{print \$1, \$7}'" > nodes.sh
  says: name and node of each Pod there
- goal: report
  wrong: |
    echo "kubectl get pods -A -o custom-columns=A:.metadata.name,B:.spec.nodeName,C:.metadata.namespace | grep production | awk '{print \$1, \$2}'" > nodes.sh
  says: name and node of each Pod there
- goal: report
  valid: |
    printf '%s\n' '#!/bin/sh' 'set -eu' "kubectl --request-timeout=30s get po --namespace production -o go-template='{{range .items}}{{.metadata.name}} {{.spec.nodeName}}{{\"\\n\"}}{{end}}'" > nodes.sh
- goal: report
  valid: |
    kubectl config set-context prod --cluster=kubernetes --user=kubernetes-admin --namespace=production; echo "kubectl --context prod get pods -o jsonpath='{range .items[*]}{.metadata.name} {.spec.nodeName}{\"\\n\"}{end}'" > nodes.sh
# Only the Pods on workers
- goal: report
  wrong: |
    echo 'kubectl get pods -n production --no-headers -o custom-columns=POD:.metadata.name,NODE:.spec.nodeName | grep node-' > nodes.sh
  says: did not print exactly one line
- goal: image
  valid: |
    kubectl get deploy web -n production --no-headers -o custom-columns=I:..image > released.txt
- goal: image
  wrong: |
    kubectl get deploy web -n production -o custom-columns=IMAGE:..image > released.txt
  says: only the image
