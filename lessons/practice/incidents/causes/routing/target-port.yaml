title: A Service forwards to a port number on which nothing listens
level: 1
stage: route
symptoms: [site-down]
needs: [probes, standard]
commit:
  message: |
    Shorten the manifests of <<name>>

    Leave out the fields that Kubernetes fills in.
  patch:
    Service/<<name>>: {spec: {ports: [{port: <<servicePort>>, targetPort: null}]}}
evidence:
- {run: kubectl describe service <<name>> -n <<namespace>>, shows: "TargetPort:               <<servicePort>>/TCP"}
fix: {undo: true}
allow: [ConfigMap/<<name>>-config data:PORT, <<kind>>/<<name>> env:PORT]
why: port <<servicePort>>\b
hints:
- The Pods of <<name>> are ready and its Service has endpoints, yet connections are refused. Read `kubectl describe service`.
- Set the Service's `targetPort` to the port that the containers listen on.
explanation: >-
  A commit removed `targetPort` from the Service `<<name>>`. Its default is the Service's own port, <<servicePort>>, but the
  Pods listen on <<port>>. Probes go straight to the Pods, so they stayed ready.
culprits:
- {type: commit, subject: Shorten the manifests of}
change: A commit removed targetPort from the Service <<name>>
prevention: >-
  Run `kubectl diff` on a change that should only remove defaults: it must show no difference. After each deployment,
  send a request through the Service, which probes never do.
lesson: services
docs: https://kubernetes.io/docs/tasks/debug/debug-application/debug-service/#is-the-service-defined-correctly
