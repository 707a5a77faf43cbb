title: A sidecar listens on the application's port
level: 1
stage: ready
symptoms: [release-stuck, site-down]
needs: [server]
release:
  pod:
    initContainers:
    - name: metrics
      image: orrery.dev/server:1
      restartPolicy: Always
      env: [{name: PORT, value: "<<port>>"}, {name: HEALTH_PATH, value: /metrics}]
evidence:
- {run: kubectl get pods -n <<namespace>>, shows: /2}
- {run: "kubectl logs -n <<namespace>> -l app=<<name>> -c <<name>> --tail=3", shows: in use}
repair: |
  kubectl patch deployment/<<name>> -n <<namespace>> -p 'spec: {template: {spec: {initContainers: [{name: metrics, env: [{name: PORT, value: "9102"}]}]}}}'
allow: [<<kind>>/<<name>> env:PORT settings:restartPolicy, ConfigMap/<<name>>-config data:PORT]
why: in use|same port
hints:
- One of the two containers in the new Pods of <<name>> keeps exiting. Read its log with `kubectl logs POD -c NAME`.
- The containers of a Pod share its ports. Give the sidecar another one.
explanation: >-
  The release added a metrics sidecar that listens on port <<port>>. The containers of a Pod share one network
  namespace, and the sidecar starts first, so the application could not bind its port.
lesson: pods
docs: https://kubernetes.io/docs/concepts/workloads/pods/sidecar-containers/
