title: The Pods' token is for another audience
level: 2
stage: ready
symptoms: [backlog]
needs: [worker]
variables:
  audience: [vault, sts.example.com]
commit:
  message: |
    prepare to log in to <<audience>>

    It accepts short-lived tokens, so we will need no stored password.
release:
  container: {volumeMounts: [{name: identity, mountPath: /var/run/secrets/kubernetes.io/serviceaccount}]}
  pod:
    volumes:
    - name: identity
      projected:
        sources:
        - serviceAccountToken: {path: token, audience: <<audience>>, expirationSeconds: 600}
        - configMap: {name: kube-root-ca.crt}
evidence:
- {run: kubectl logs -n <<namespace>> -l app=<<name>> --tail=2, shows: Unauthorized}
- {run: git -C ~/<<product>> log -p -- <<namespace>>/<<name>>-deployment.yaml, shows: "audience: <<audience>>"}
fix:
  container:
    volumeMounts:
    - {mountPath: /var/run/secrets/kubernetes.io/serviceaccount, $patch: delete}
    - {name: identity, mountPath: /var/run/secrets/identity}
allow: [<<kind>>/<<name>> volumes]
keep:
- expect: >-
    workload('<<kind>>', '<<name>>', '<<namespace>>').podSpec.?volumes.orValue([]).exists(v,
    v.?projected.?sources.orValue([]).exists(s, s.?serviceAccountToken.?audience.orValue('') == '<<audience>>'))
  say: The workers run again, but the release also needs a token for `<<audience>>`. Give them both tokens.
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
- Mount the token for `<<audience>>` at another path, so that the Pods get the default one too.
explanation: >-
  A token with the audience `<<audience>>` was mounted over the default one. The API server accepts only tokens for its
  own audiences, so that a service cannot use the tokens that it receives against the cluster.
culprits:
- {type: commit, subject: Release <<name>> <<nextVersion>>}
change: A release mounted a token for another audience over the default one
prevention: >-
  Mount each additional token at a path of its own, and leave `/var/run/secrets/kubernetes.io/serviceaccount` to the
  token for the API server.
lesson: tokens
docs: https://kubernetes.io/docs/tasks/configure-pod-container/configure-service-account/#serviceaccount-token-volume-projection
