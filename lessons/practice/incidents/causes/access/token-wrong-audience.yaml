title: The Pods' token is for another audience
level: 2
stage: ready
symptoms: [backlog]
needs: [worker]
variables:
  audience: [vault, sts.example.com, kubernetes]
inject: |
  kubectl patch deployment/<<name>> -n <<namespace>> -p '
  spec:
    template:
      spec:
        containers:
        - name: <<name>>
          volumeMounts: [{name: identity, mountPath: /var/run/secrets/kubernetes.io/serviceaccount}]
        volumes:
        - name: identity
          projected:
            sources:
            - serviceAccountToken: {path: token, audience: <<audience>>, expirationSeconds: 600}
            - configMap: {name: kube-root-ca.crt}'
  kubectl rollout restart deployment/<<name>> -n <<namespace>>
evidence:
- {run: kubectl logs -n <<namespace>> -l app=<<name>> --tail=2, shows: Unauthorized}
- {run: kubectl logs -n kube-system -l component=kube-apiserver --tail=5, shows: is invalid for the target audiences}
repair: |
  kubectl patch deployment/<<name>> -n <<namespace>> --type=json -p '[{op: remove, path: /spec/template/spec/volumes/0/projected/sources/0/serviceAccountToken/audience}]'
test:
- run: |
    token=$(kubectl create token <<name>> -n <<namespace>> --audience=<<audience>>)
    curl -sk -H "Authorization: Bearer $token" https://10.0.0.10:6443/api
  expect: output.contains('Unauthorized')
  within: 0s
  say: The API server now accepts tokens for the audience `<<audience>>`, so a service that receives one can use it against the cluster.
why: audience <<audience>>
hints:
- The workers get `Unauthorized`, not `Forbidden`, so RBAC is not the cause. The API server logs why it refuses a token.
- Remove `audience` from the token at the default path, or mount that token somewhere else.
explanation: >-
  A token with the audience `<<audience>>` was mounted over the default one. The API server accepts only tokens for its
  own audiences, so that a service cannot use the tokens that it receives against the cluster.
lesson: tokens
docs: https://kubernetes.io/docs/tasks/configure-pod-container/configure-service-account/#serviceaccount-token-volume-projection
