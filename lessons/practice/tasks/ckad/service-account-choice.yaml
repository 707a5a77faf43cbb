title: Run as the least privileged account
competencies: [D4.7, S2.2]
track: security
minutes: 5
variables:
  account:
  - {right: scout, wide: ranger, useless: guide}
  - {right: ranger, wide: guide, useless: scout}
  - {right: guide, wide: scout, useless: ranger}
deployments: [{name: <<app>>}]
setup: |
  grant() {
    kubectl create serviceaccount $1
    kubectl create role $1 --verb=$2 --resource=$3
    kubectl create rolebinding $1 --role=$1 --serviceaccount=<<ns>>:$1
  }
  grant <<account.right>> get,list pods
  grant <<account.wide>> get,list,delete pods,secrets
  grant <<account.useless>> get,list services
text: The Deployment `<<app>>` needs to list the Pods of its namespace. Make it run as the existing ServiceAccount that allows this with the fewest other permissions. Do not change any permissions.
docs: [https://kubernetes.io/docs/tasks/configure-pod-container/configure-service-account/]
allow: [Deployment/<<app>> account]
guard:
- expect: >-
    <<workload>>.rolledOut && <<workload>>.pods.exists(p, p.object.spec.serviceAccountName == '<<account.right>>'
    && file(p.name, '/var/run/secrets/kubernetes.io/serviceaccount/token', '<<ns>>').exists)
  say: The Pod does not run as the account with the fewest permissions that can list Pods, or has no token.
checks:
- text: Its Pod runs as that account, whose permissions are unchanged, and has its token.
  test:
  - run: |
      token=$(kubectl -n <<ns>> exec deployment/<<app>> -- cat /var/run/secrets/kubernetes.io/serviceaccount/token)
      server=$(kubectl config view --minify -o jsonpath='{.clusters[0].cluster.server}')
      curl -fsk -H "Authorization: Bearer $token" $server/api/v1/namespaces/<<ns>>/pods > /dev/null
    say: With the token in the Pod, the API server does not list the Pods.
hint: Compare the accounts with `kubectl auth can-i --list --as=system:serviceaccount:<<ns>>:NAME`.
explanation: "`kubectl auth can-i --list --as=system:serviceaccount:<<ns>>:NAME` shows what an account may do. A Pod's account cannot change, so the Deployment replaces the Pod."
solution: kubectl set serviceaccount deployment <<app>> <<account.right>>
wrong:
- {why: Takes the most powerful account, edit: {<<account.right>>: <<account.wide>>}}
- why: Also grants more
  edit: {"kubectl set": "kubectl create rolebinding more --clusterrole=view --serviceaccount=<<ns>>:<<account.right>> && kubectl set"}
- why: Takes the token away
  edit: {"kubectl set": "kubectl patch serviceaccount <<account.right>> -p 'automountServiceAccountToken: false' && kubectl set"}
right:
- why: The deprecated field serviceAccount
  run: |
    kubectl patch deployment <<app>> -p 'spec: {template: {spec: {serviceAccount: <<account.right>>}}}'
    kubectl rollout status deployment <<app>>
- why: Creates the Deployment again with another container name
  edit:
    "<<account.right>>": |-
      <<account.right>>
      kubectl get deployment <<app>> -o yaml | sed 's/name: main$/name: app/' | kubectl replace --force -f -
