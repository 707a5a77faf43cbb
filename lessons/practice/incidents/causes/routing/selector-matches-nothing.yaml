title: A Service's selector matches no Pod
level: 1
stage: route
symptoms: [site-down]
needs: [server]
variables:
  label: [{key: track, value: stable}, {key: variant, value: baseline}, {key: channel, value: main}]
commit:
  message: |
    Prepare <<name>> for preview deployments

    A preview will run beside it, and must get no requests from users.
  patch:
    <<kind>>/<<name>>: {metadata: {labels: {<<label.key>>: <<label.value>>}}}
    Service/<<name>>: {spec: {selector: {<<label.key>>: <<label.value>>}}}
evidence:
- {run: kubectl get endpointslices -n <<namespace>>, shows: <unset>}
- {run: kubectl get services -n <<namespace>> -o wide, shows: <<label.key>>=<<label.value>>}
mitigate: kubectl label pods -n <<namespace>> -l app=<<name>> <<label.key>>=<<label.value>>
fix:
  spec: {template: {metadata: {labels: {<<label.key>>: <<label.value>>}}}}
keep:
- expect: "'<<label.key>>' in get('Service', '<<name>>', '<<namespace>>').spec.selector"
  say: Users are served again, but the Service needs `<<label.key>>=<<label.value>>` in its selector to leave previews out. Make its own Pods match first.
why: selector
hints:
- All Pods are ready. Compare the selector of each Service with `kubectl get pods --show-labels -n <<namespace>>`.
- Add the label `<<label.key>>=<<label.value>>` to the Pod template of <<name>>.
explanation: >-
  A commit added `<<label.key>>=<<label.value>>` to the Service's selector and to the Deployment's own labels. Pods get only the
  labels of the template, so none matched, and the Service had no endpoints.
culprits:
- {type: commit, subject: Prepare <<name>> for}
change: A commit added a label to the selector of the Service <<name>> that no Pod has
prevention: >-
  Add a label to the Pod template first, and to the Service's selector only after that rollout. Try the new selector
  with `kubectl get pods -l`.
lesson: services
docs: https://kubernetes.io/docs/tasks/debug/debug-application/debug-service/#does-the-service-have-any-endpointslices
