title: A canary behind the same Service runs a broken version
level: 2
symptoms: [one-path]
needs: [standard, backend]
variables:
  path: [/search, /account]
images:
- name: <<nextImage>>
  from: orrery.dev/server:2
  user: "1000"
  entrypoint: [/app/start.sh]
  env: {HEALTH_PATH: /healthz, PATHS: / /search /account, CPU_MS: "<<cpuMillis>>"}
  files:
    /usr/lib/server/handlers.json: '[{"path": "<<path>>", "error": "unexpected end of JSON input"}]'
    /app/start.sh: |
      #!/bin/sh
      echo "starting <<name>>"
      export TEXT="<<name>> on $HOSTNAME"
      exec /server
manifest: |
  apiVersion: apps/v1
  kind: Deployment
  metadata: {name: <<name>>-next, namespace: <<namespace>>, labels: {app: <<name>>}}
  spec:
    replicas: 1
    selector: {matchLabels: {app: <<name>>, track: canary}}
    template:
      metadata: {labels: {app: <<name>>, track: canary}, annotations: {prometheus.io/scrape: "true"}}
      spec:
        terminationGracePeriodSeconds: 10
        containers:
        - name: <<name>>
          image: <<image>>
          ports: [{name: http, containerPort: <<port>>}]
          envFrom: [{configMapRef: {name: <<name>>-config}}]
          env: [{name: API_TOKEN, valueFrom: {secretKeyRef: {name: <<name>>-token, key: token}}}]
          resources: {requests: {cpu: <<cpuRequest>>, memory: 64Mi}, limits: {memory: 256Mi}}
          readinessProbe: {httpGet: {path: /healthz, port: <<port>>}, periodSeconds: 5}
          lifecycle: {preStop: {sleep: {seconds: 2}}}
commit:
  message: Prepare the next release of <<name>>
  patch:
    Deployment/<<name>>-next: {spec: {template: {spec: {containers: [{name: <<name>>, image: <<nextImage>>}]}}}}
stable: 30s
evidence:
- {run: kubectl logs -n <<namespace>> -l app=<<name>> --prefix, shows: unexpected end of JSON input}
- {run: kubectl get deployments -n <<namespace>> -o wide, shows: <<nextImage>>}
mitigate: kubectl rollout undo deployment/<<name>>-next -n <<namespace>>
fix: {undo: true}
allow: [Deployment/<<name>>-next, "Service/<<name>> backends:*"]
test:
- expect: >-
    promql('sum(rate(http_requests_total{pod=~"<<name>>-next-.*", code="500"}[4m])) > 0').size() == 0
  within: 0s
  say: One Pod of <<name>> still fails the requests for <<path>> that reach it.
why: <<name>>-next.* fails every request
hints:
- About a third of the requests for <<path>> fail. Compare the Pods behind the Service <<name>>, and their images.
- The Deployment <<name>>-next runs <<nextVersion>>, which is broken. Revert its image in Git, or scale it to zero there.
explanation: >-
  The canary `<<name>>-next` has the label that the Service `<<name>>` selects, so it received a third of the requests.
  Its new version failed those for `<<path>>`. The main Deployment's graphs and rollout history showed nothing of it.
  A canary limits the damage, but only if its errors are watched.
culprits:
- {type: commit, subject: Prepare the next release of}
change: A commit gave the canary of <<name>> a broken version
prevention: >-
  Graph a canary's error rate beside the stable version's, for each path, and roll it back automatically if it is worse.
  Weights in an HTTPRoute can give it a smaller share than its number of Pods would.
lesson: rollouts
docs: https://kubernetes.io/docs/concepts/workloads/management/#canary-deployments
