title: The Pods use the node's resolver instead of the cluster's
level: 1
stage: connect
symptoms: [site-down]
needs: [server, client, open]
commit:
  message: |
    spell out the Pod's defaults

    The new linter asks for explicit values.
release:
  container: {imagePullPolicy: IfNotPresent}
  pod: {restartPolicy: Always, dnsPolicy: Default, schedulerName: default-scheduler}
evidence:
- {run: kubectl logs -n <<namespace>> -l app=<<name>> --tail=5, shows: <<upstream.name>>}
- {run: kubectl exec deployment/<<name>> -n <<namespace>> -- cat /etc/resolv.conf, shows: nameserver 10.0.0.2}
- {run: kubectl get deployment/<<name>> -n <<namespace>> -o yaml, shows: "dnsPolicy: Default"}
fix:
  pod: {dnsPolicy: ClusterFirst}
allow: [<<kind>>/<<name>> settings:dnsPolicy]
test:
- expect: file('app=<<name>>:<<name>>', '/etc/resolv.conf', '<<namespace>>').text.contains('nameserver 10.96.0.10')
  say: The Pods of <<name>> must ask the Service `kube-dns`, whose address does not change.
- expect: reaches('app=<<name>>', 'kubernetes.default:443', '<<namespace>>')
  say: The Pods of <<name>> cannot resolve a Service of another namespace, such as `kubernetes.default`.
why: dnsPolicy
hints:
- <<name>> cannot resolve a Service's name, although CoreDNS is healthy. Read `/etc/resolv.conf` in one of its Pods.
- Set the Pod template's `dnsPolicy` to `ClusterFirst`.
explanation: >-
  The release set `dnsPolicy: Default`. Despite its name, that is not the default: it gives a Pod its node's resolver,
  which knows no Services. The default is `ClusterFirst`.
culprits:
- {type: commit, subject: Release <<name>> <<nextVersion>>}
change: "A release set dnsPolicy: Default on <<name>>"
prevention: >-
  Run `kubectl diff` on a change that should only spell out defaults: it must show no difference in those fields. Try
  each release on a canary that gets real requests.
lesson: services
docs: https://kubernetes.io/docs/concepts/services-networking/dns-pod-service/#pod-s-dns-policy
