title: A Service names a port that its Pods do not declare
level: 1
stage: route
symptoms: [site-down]
needs: [server]
variables:
  portName: [http-web, http-api, http-main]
earlier:
  message: Keep the port number of <<name>> out of its Service
  patch:
    Service/<<name>>: {spec: {ports: [{port: <<servicePort>>, targetPort: http}]}}
commit: {message: follow the naming conventions of the service catalogue}
release:
  container: {ports: [{containerPort: <<port>>, name: <<portName>>}]}
evidence:
- {run: kubectl describe service <<name>> -n <<namespace>>, shows: http/TCP}
- {run: kubectl get <<resource>> -n <<namespace>> -o yaml, shows: "name: <<portName>>"}
fix:
  patch:
    Service/<<name>>: {spec: {ports: [{port: <<servicePort>>, targetPort: <<port>>}]}}
why: port[^]*http
hints:
- The Pods of <<name>> are ready and match its Service, yet nothing reaches them. Read `kubectl describe service`.
- The Service's `targetPort` is a name that the new Pods lack. The port's number works for both old and new Pods.
explanation: >-
  The release renamed the container's port to `<<portName>>`, while the Service's `targetPort` was still `http`. A name is
  looked up in each Pod, and a Pod without it gets no traffic. The new Pods were ready, so the rollout replaced them all.
culprits:
- {type: commit, subject: Release <<name>> <<nextVersion>>}
- {type: object, key: services/<<namespace>>/<<name>>}
change: A release renamed the port that the Service <<name>> refers to
prevention: >-
  Treat a port's name as an interface: search Services, probes and NetworkPolicies for it before you rename it. Alert
  when a Service has no ready endpoints.
lesson: services
docs: https://kubernetes.io/docs/concepts/services-networking/service/#field-spec-ports
