title: A NetworkPolicy blocks uploads, so segments stay on the disk
level: 3
symptoms: [disk-filling]
needs: [recorder]
commit:
  message: |
    Close finding 12 of the security review

    Any Pod in the cluster could read old events.
  add: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: <<archive>>, namespace: <<namespace>>}
    spec:
      podSelector: {matchLabels: {app: <<archive>>}}
      ingress:
      - from:
        - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: monitoring}}
        - podSelector: {matchLabels: {app: <<viewer>>}}
evidence:
- {run: kubectl exec <<name>>-0 -n <<namespace>> -- du -h /data, shows: /data/pending}
- {run: "kubectl exec <<name>>-0 -n <<namespace>> -- curl -sS -m 2 http://<<archive>>", shows: timed out}
- {run: kubectl describe networkpolicy <<archive>> -n <<namespace>>, shows: app=<<viewer>>}
mitigate: |
  kubectl patch pvc data-<<name>>-0 -n <<namespace>> -p 'spec: {resources: {requests: {storage: 2Gi}}}'
fix:
  patch:
    NetworkPolicy/<<archive>>:
      spec:
        ingress:
        - from:
          - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: monitoring}}
          - podSelector: {matchLabels: {app: <<viewer>>}}
          - podSelector: {matchLabels: {app: <<name>>}}
allow: [NetworkPolicy/<<archive>>]
let:
  position: file('<<name>>-0', '/data/position', '<<namespace>>').text.trim().split(' ')
keep:
- expect: int(position[0]) - int(position[1]) <= 2
  say: There is room now, but segments still pile up on the disk.
test:
- {expect: "reaches('app=<<viewer>>', '<<archive>>:80', '<<namespace>>')", say: <<viewer>> must still reach <<archive>>.}
- pod: {namespace: <<namespace>>, labels: {app: other}}
  expect: "!reaches('new', '<<archive>>:80')"
  say: Any Pod can read <<archive>> again, which the security review ruled out. Admit only those that need it.
why: NetworkPolicy
hints:
- The directory `/data/pending` grows, and the log no longer reports uploads. Try to reach <<archive>> from that Pod.
- Add <<name>> to the NetworkPolicy `<<archive>>`. Do not delete pending segments.
explanation: >-
  The new NetworkPolicy admitted the reader of `<<archive>>` and forgot its writer. `<<name>>` keeps each segment until it
  is uploaded, so a network fault showed as a filling disk. Its log had no error; only the lines about uploads had stopped.
culprits:
- {type: commit, subject: Close finding 12}
change: A commit added a NetworkPolicy that blocks the uploads of <<name>>
prevention: >-
  List a workload's real clients from its access log before you isolate it. Log failed uploads, and alert on the age of
  the oldest segment that is waiting.
lesson: network-policy
docs: https://kubernetes.io/docs/concepts/services-networking/network-policies/
postMortem: {title: A stalled PostgreSQL archive fills its disk, url: "https://opensource-db.com/lvrr"}
