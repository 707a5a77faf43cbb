apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: ckad}
spec:
  title: Practice exam in the style of the CKAD
  description: |-
    You look after the applications of a ferry company. The 16 tasks are independent, so take them in any order. Run commands on the laptop, and use the namespace that each task names. `k` is short for `kubectl`, and `vi` opens a file in the editor. `kubectl explain` and `--help` work.

    These are Orrery's own tasks, weighted like the domains of the CKAD curriculum. This exam is not affiliated with or endorsed by the CNCF or the Linux Foundation, and its score does not predict yours.
  minutes: 120
  passPercent: 66
  exam: {allow: [solutions]}
  cluster: {profile: 3, zones: 1, nodes: 2}
  manifests: [ckad-cluster.yaml]
  timeline:
  - {name: broken, at: 0s, reveal: Never, do: {apply: ckad-broken.yaml}}
  - {name: ingress, at: 0s, reveal: Never, do: {kubectl: apply -f /opt/addons/ingress-nginx.yaml}}
  - name: releases
    at: 0s
    reveal: Never
    do:
      run: |
        set -e
        helm repo add demo https://charts.orrery.example
        helm install portal demo/nginx --version 1.0.0 -n portal --create-namespace --set service.type=NodePort
        helm install sessions demo/redis -n sandbox-7 --create-namespace
  - name: revisions
    at: 0s
    reveal: Never
    do:
      run:
        shell: revisions
        line: |
          kubectl -n booking set env deployment/booking TEXT='Booking 2'
          kubectl -n booking rollout status deployment/booking
          kubectl -n booking set image deployment/booking booking=ferry-booking:3
          sleep 1
          kubectl -n booking set env deployment/booking TEXT='Booking 3'
  - name: files
    at: 0s
    reveal: Never
    do:
      run:
        shell: files
        line: |
          mkdir -p ~/kiosk/base ~/answers
          kubectl create deployment kiosk --image=nginx:1.27 --dry-run=client -o yaml > ~/kiosk/base/deployment.yaml
          echo 'resources: [deployment.yaml]' > ~/kiosk/base/kustomization.yaml
          cat > ~/lost-property.yaml <<'EOF'
          apiVersion: extensions/v1beta1
          kind: Deployment
          metadata:
            name: desk
            namespace: lost-property
          spec:
            replicas: 2
            template:
              metadata:
                labels: {app: desk}
              spec:
                containers:
                - {name: desk, image: "nginx:1.27"}
          ---
          apiVersion: policy/v1beta1
          kind: PodDisruptionBudget
          metadata:
            name: desk
            namespace: lost-property
          spec:
            minAvailable: 1
            selector:
              matchLabels: {app: desk}
          EOF
  tasks:
  - name: cronjob
    title: Schedule a report
    domain: &design Application design and build
    text: |-
      In the namespace `reports`, create a CronJob `tide-table` that runs `echo tide table ready` in the image `busybox:1.37`.
      - It runs every day at 04:45, and skips a run if the previous one has not finished.
      - Kubernetes stops each Job that is still active after 90 seconds.
      Then start a Job `tide-table-now` from the CronJob, and let it complete.
    checks:
    - text: The CronJob runs daily at 04:45 and forbids concurrent runs.
      points: 2
      expect: >-
        [get('CronJob', 'tide-table', 'reports').spec].all(s, !s.suspend && s.concurrencyPolicy == 'Forbid'
        && s.schedule.matches('^ *45 +0?4 +[*?] +[*] +([*?]|0-6) *$'))
    - text: Its Jobs have a deadline of 90 seconds.
      points: 2
      expect: get('CronJob', 'tide-table', 'reports').spec.jobTemplate.spec.activeDeadlineSeconds == 90
    - text: The Job `tide-table-now` was started from the CronJob, has completed and printed the message.
      points: 2
      expect: >-
        exists('CronJob', 'tide-table', 'reports') && [get('Job', 'tide-table-now', 'reports')].all(j, j.status.succeeded >= 1
        && 'cronjob.kubernetes.io/instantiate' in j.metadata.annotations)
        && logs('job-name=tide-table-now', 'reports').contains('tide table ready')
    explanation: >-
      `activeDeadlineSeconds` belongs in the Job's spec. In the Pod's spec it would limit each Pod, and the Job would
      try again. `startingDeadlineSeconds` only limits how late a Job may start.
    solution:
    - kubectl -n reports create cronjob tide-table --image=busybox:1.37 --schedule='45 4 * * *' -- echo tide table ready
    - |
      kubectl -n reports patch cronjob tide-table -p '
      spec:
        concurrencyPolicy: Forbid
        jobTemplate:
          spec: {activeDeadlineSeconds: 90}'
    - kubectl -n reports create job tide-table-now --from=cronjob/tide-table

  - name: sidecar
    title: Stream a log file
    domain: *design
    text: |-
      The Deployment `radio` in the namespace `bridge` writes its log to `/var/log/radio/radio.log`, where `kubectl logs` cannot see it.
      Add a container `log-reader` with the image `busybox:1.37` that streams this file to its standard output. It must start before the container `radio` and keep running beside it. Do not change the command of `radio`.
    checks:
    - text: The logs of `log-reader` show the lines that `radio` writes.
      points: 4
      expect: >-
        pods('app=radio', 'bridge').exists(p, p.ready && !p.terminating
        && p.object.spec.containers.exists(c, c.name == 'radio' && c.command[2].contains('>> /var/log/radio/radio.log')))
        && logs('app=radio:log-reader', 'bridge').contains('listening on channel 16')
    - text: "`log-reader` is a sidecar: an init container with `restartPolicy: Always`."
      points: 3
      expect: >-
        get('Deployment', 'radio', 'bridge').spec.template.spec.initContainers.exists(c,
        c.name == 'log-reader' && c.restartPolicy == 'Always')
    explanation: >-
      Containers share files only through a volume that both mount. The sidecar starts first, so it must cope with a
      file that does not exist yet: `tail -F` waits for it.
    solution:
    - |
      kubectl -n bridge patch deployment radio -p '
      spec:
        template:
          spec:
            volumes: [{name: log, emptyDir: {}}]
            initContainers:
            - name: log-reader
              image: busybox:1.37
              restartPolicy: Always
              command: [tail, -F, /var/log/radio/radio.log]
              volumeMounts: [{name: log, mountPath: /var/log/radio}]
            containers:
            - name: radio
              volumeMounts: [{name: log, mountPath: /var/log/radio}]'

  - name: volume
    title: Keep data across Pods
    domain: *design
    text: |-
      The Deployment `logbook` in the namespace `archive` loses the files in `/data` whenever its Pod is replaced.
      - Store `/data` on a new PersistentVolumeClaim `logbook` of 2Gi, with the default StorageClass and the access mode `ReadWriteOnce`.
      - Two versions must never write at the same time. Make rollouts stop the old Pod before they start the new one.
    checks:
    - text: The claim is bound, with the requested size, class and access mode.
      points: 2
      expect: >-
        [get('pvc', 'logbook', 'archive')].all(c, c.status.phase == 'Bound' && c.spec.storageClassName == 'standard'
        && c.spec.accessModes == ['ReadWriteOnce'] && c.spec.resources.requests.storage == '2Gi')
    - text: A ready Pod of the Deployment mounts it at `/data`.
      points: 3
      expect: >-
        pods('app=logbook', 'archive').exists(p, p.ready && p.object.spec.volumes.exists(v,
        v.persistentVolumeClaim.claimName == 'logbook' && p.object.spec.containers[0].volumeMounts.exists(m,
        m.name == v.name && m.mountPath in ['/data', '/data/'])))
    - text: The Deployment uses the `Recreate` strategy.
      points: 2
      expect: get('Deployment', 'logbook', 'archive').spec.strategy.type == 'Recreate'
    explanation: >-
      `ReadWriteOnce` allows several Pods on one node. A rolling update, even with `maxSurge: 0`, starts the new Pod
      while the old one is still terminating; only `Recreate` waits.
    solution:
    - |
      kubectl -n archive apply -f - <<EOF
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: logbook}
      spec:
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: 2Gi}}
      EOF
    - |
      kubectl -n archive patch deployment logbook -p '
      spec:
        strategy: {type: Recreate, rollingUpdate: null}
        template:
          spec:
            volumes:
            - name: data
              emptyDir: null
              persistentVolumeClaim: {claimName: logbook}'

  - name: rollback
    title: Recover from a stuck rollout
    domain: &deployment Application deployment
    text: |-
      The rollout of the Deployment `booking` in the namespace `booking` does not finish.
      - Return it to the most recent revision that worked.
      - Make future rolling updates add at most 2 extra Pods, and never reduce the number of available ones.
    checks:
    - text: Both replicas run the last working revision, which answers "Booking 2".
      points: 3
      expect: >-
        [get('Deployment', 'booking', 'booking').status].all(s, s.replicas == 2 && s.updatedReplicas == 2 && s.readyReplicas == 2)
        && http('app=booking', 'http://booking', 'booking').body.contains('Booking 2')
    - text: "`maxSurge` is 2 and `maxUnavailable` is 0."
      points: 2
      expect: >-
        [get('Deployment', 'booking', 'booking').spec.strategy.rollingUpdate].all(r,
        string(r.maxSurge) in ['2', '100%'] && string(r.maxUnavailable) in ['0', '0%'])
    explanation: >-
      Revisions 3 and 4 both use an image that does not exist, so a plain `rollout undo` is not enough.
      `kubectl rollout history --revision=N` shows each template.
    solution:
    - kubectl -n booking rollout undo deployment/booking --to-revision=2
    - |
      kubectl -n booking patch deployment booking -p '
      spec:
        strategy:
          rollingUpdate: {maxSurge: 2, maxUnavailable: 0}'

  - name: canary
    title: Release a canary
    domain: *deployment
    text: |-
      The Service `fares` in the namespace `fares` sends all traffic to the Deployment `fares`.
      Create a Deployment `fares-canary` with the same image, and with the environment variable `TEXT` set to `Fares 2`. The Service must send about 20% of connections to it and the rest to `fares`, with 5 Pods in total.
    checks:
    - text: "`fares-canary` has a ready Pod with the new setting."
      points: 2
      expect: >-
        get('Deployment', 'fares-canary', 'fares').status.readyReplicas >= 1
        && pods('', 'fares').exists(p, p.name.startsWith('fares-canary-') && p.ready
        && http('laptop', 'http://' + p.ip + ':8080').body.contains('Fares 2'))
    - text: The Service's endpoints are 4 stable Pods and 1 canary.
      points: 3
      expect: >-
        endpoints('fares', 'fares').ready == 5 && get('Deployment', 'fares', 'fares').status.readyReplicas == 4
        && pods('', 'fares').filter(p, p.name.startsWith('fares-canary-') && p.ip in endpoints('fares', 'fares').addresses).size() == 1
    explanation: >-
      A Service spreads connections evenly over its endpoints, so the share follows from the number of Pods. Its
      selector must match both Deployments, and here it also required `track: stable`.
    solution:
    - |
      kubectl -n fares get deployment fares -o yaml |
        sed 's/^  name: fares$/  name: fares-canary/; s/track: stable/track: canary/; s/Fares 1/Fares 2/; s/replicas: 5/replicas: 1/' |
        kubectl create -f -
    - kubectl -n fares scale deployment fares --replicas=4
    - kubectl -n fares set selector service fares app=fares

  - name: helm
    title: Maintain Helm releases
    domain: *deployment
    text: |-
      - Upgrade the release `portal` in the namespace `portal` to version 1.1.0 of its chart in the repository `demo`, with 2 replicas. Keep the other values that it was installed with.
      - A release of the chart `redis` was left behind in some namespace. Uninstall it.
    checks:
    - text: Helm has upgraded `portal` to chart 1.1.0 with 2 ready replicas, and its Service is still a NodePort.
      points: 3
      expect: >-
        objects('Secret', 'owner=helm,name=portal,status=deployed', 'portal').size() == 1
        && [get('Deployment', 'portal-nginx', 'portal')].all(d, d.metadata.labels['helm.sh/chart'] == 'nginx-1.1.0'
        && d.spec.replicas == 2 && d.status.readyReplicas >= 2) && get('Service', 'portal-nginx', 'portal').spec.type == 'NodePort'
    - text: The release `sessions` is uninstalled.
      points: 2
      expect: >-
        objects('Secret', 'owner=helm,name=sessions,status=deployed', '*').size() == 0
        && ['Service', 'Deployment', 'StatefulSet'].all(kind, objects(kind, 'app.kubernetes.io/instance=sessions', '*').size() == 0)
    explanation: >-
      An upgrade with `--set` drops the earlier values unless you add `--reuse-values`. `helm get values` shows them,
      and `helm list -A` finds releases in every namespace.
    solution:
    - helm upgrade portal demo/nginx -n portal --version 1.1.0 --reuse-values --set replicaCount=2
    - helm uninstall sessions -n sandbox-7

  - name: kustomize
    title: Write a Kustomize overlay
    domain: *deployment
    text: |-
      `~/kiosk/base` is a Kustomize base. Without changing it, write an overlay in `~/kiosk/staging/kustomization.yaml` that:
      - puts its objects in the namespace `staging`, with the name prefix `test-`;
      - runs 2 replicas of `nginx:1.28`.
      Apply the overlay.
    checks:
    - text: The Deployment `test-kiosk` in `staging` has 2 ready replicas of `nginx:1.28`.
      points: 3
      expect: >-
        [get('Deployment', 'test-kiosk', 'staging')].all(d, d.spec.replicas == 2 && d.status.readyReplicas >= 2
        && d.spec.template.spec.containers[0].image == 'nginx:1.28')
    - text: The overlay builds on the base, which is unchanged.
      points: 2
      expect: >-
        ['../base', 'test-', 'staging'].all(word, file('laptop', 'kiosk/staging/kustomization.yaml').text.contains(word))
        && ['nginx:1.27', 'replicas: 1'].all(line, file('laptop', 'kiosk/base/deployment.yaml').text.contains(line))
        && file('laptop', 'kiosk/base/kustomization.yaml').text.trim() == 'resources: [deployment.yaml]'
    explanation: "`replicas` refers to the Deployment by its name in the base. Quote the tag, or YAML reads it as a number."
    solution:
    - |
      mkdir -p ~/kiosk/staging
      cat > ~/kiosk/staging/kustomization.yaml <<EOF
      resources: [../base]
      namespace: staging
      namePrefix: test-
      replicas: [{name: kiosk, count: 2}]
      images: [{name: nginx, newTag: "1.28"}]
      EOF
    - kubectl apply -k ~/kiosk/staging

  - name: probes
    title: Add health checks
    domain: &observability Application observability and maintenance
    text: |-
      The Deployment `forecast` in the namespace `weather` takes 15 seconds to start. Its log shows the port that it then listens on. Add two HTTP probes for the path `/`:
      - One runs every 5 seconds and keeps traffic away from a Pod that does not answer.
      - One restarts the container after 2 failures in a row. It must not restart a container that is starting normally.
    checks:
    - text: A ready Pod has an HTTP readiness probe that runs every 5 seconds.
      points: 2
      expect: >-
        pods('app=forecast', 'weather').exists(p, p.ready && [p.object.spec.containers[0].readinessProbe].all(r,
        r.httpGet.path == '/' && r.periodSeconds == 5))
    - text: It has an HTTP liveness probe with a threshold of 2, and has started without a restart.
      points: 3
      expect: >-
        pods('app=forecast', 'weather').exists(p, p.ready && p.restarts == 0 && [p.object.spec.containers[0]].all(c,
        c.livenessProbe.httpGet.path == '/' && c.livenessProbe.failureThreshold == 2
        && (c.livenessProbe.httpGet.port == 9090 || c.ports.exists(n, n.name == c.livenessProbe.httpGet.port && n.containerPort == 9090))
        && (has(c.startupProbe) || c.livenessProbe.?initialDelaySeconds.orValue(0) + c.livenessProbe.periodSeconds >= 15)))
    explanation: A startup probe holds the other probes back until the server answers. `initialDelaySeconds` also works.
    solution:
    - |
      kubectl -n weather patch deployment forecast -p '
      spec:
        template:
          spec:
            containers:
            - name: forecast
              startupProbe:
                httpGet: {path: /, port: 9090}
                periodSeconds: 2
                failureThreshold: 30
              readinessProbe:
                httpGet: {path: /, port: 9090}
                periodSeconds: 5
              livenessProbe:
                httpGet: {path: /, port: 9090}
                failureThreshold: 2'

  - name: crash
    title: Debug a crashing container
    domain: *observability
    text: |-
      The Pod of the Deployment `declarations` in the namespace `customs` keeps restarting.
      - Save the log line that gives the reason, and no other line, to `~/answers/declarations.txt`.
      - Fix the Deployment. What it needs is already in the namespace: refer to it instead of copying its value.
    checks:
    - text: The file holds the FATAL line only.
      points: 2
      expect: "[file('laptop', 'answers/declarations.txt').text].all(t, t.contains('E4417') && !t.contains('INFO'))"
    - text: The container runs with the harbor code from the ConfigMap.
      points: 3
      expect: >-
        logs('app=declarations', 'customs').contains('serving harbor NB-204')
        && get('Deployment', 'declarations', 'customs').spec.template.spec.containers[0].env.exists(e,
        e.valueFrom.configMapKeyRef.name == 'customs-settings')
    explanation: Save the log first, because the fix replaces the Pod. The key `harbor-code` is not the variable's name, so `envFrom` does not help.
    solution:
    - kubectl -n customs logs deployment/declarations | grep FATAL > ~/answers/declarations.txt
    - |
      kubectl -n customs patch deployment declarations -p '
      spec:
        template:
          spec:
            containers:
            - name: declarations
              env:
              - name: HARBOR_CODE
                valueFrom:
                  configMapKeyRef: {name: customs-settings, key: harbor-code}'

  - name: old-api
    title: Update an old manifest
    domain: *observability
    text: The file `~/lost-property.yaml` was written for an old version of Kubernetes. Update the file so that this cluster accepts both of its objects with the same meaning, and apply it.
    checks:
    - text: The Deployment `desk` has 2 ready replicas, and its PodDisruptionBudget covers them.
      points: 3
      expect: >-
        get('Deployment', 'desk', 'lost-property').status.readyReplicas == 2
        && [get('pdb', 'desk', 'lost-property')].all(b, b.spec.minAvailable == 1 && b.status.currentHealthy == 2)
    - text: The file uses the current API versions, and the Deployment in it has a selector.
      points: 2
      expect: >-
        [file('laptop', 'lost-property.yaml').text].all(t, t.contains('apps/v1') && t.contains('policy/v1')
        && !t.matches('(?m)^apiVersion:.*beta') && t.findAll('selector').size() >= 2)
    explanation: "`kubectl api-resources` shows the version of each kind. `apps/v1` also requires the selector that the old API filled in."
    solution:
    - |
      sed -i 's#extensions/v1beta1#apps/v1#; s#policy/v1beta1#policy/v1#' ~/lost-property.yaml
      sed -i 's#^  replicas: 2#&\n  selector: {matchLabels: {app: desk}}#' ~/lost-property.yaml
    - kubectl apply -f ~/lost-property.yaml

  - name: config
    title: Provide settings and a credential
    domain: &environment Application environment, configuration and security
    text: |-
      Configure the Deployment `checkout` in the namespace `payments`.
      - Create a ConfigMap `checkout` with `CURRENCY=EUR` and `RETRIES=4`. The container gets both as environment variables from it.
      - Create a Secret `terminal` whose key `token` has the value `blue-anchor-71`. The container reads it from the file `/etc/terminal/token`.
    checks:
    - text: A ready Pod gets both variables from the ConfigMap.
      points: 3
      expect: >-
        [get('ConfigMap', 'checkout', 'payments').data].all(d, d.CURRENCY == 'EUR' && d.RETRIES == '4')
        && pods('app=checkout', 'payments').exists(p, p.ready && [p.object.spec.containers[0]].all(c,
        c.envFrom.exists(e, e.configMapRef.name == 'checkout' && !has(e.prefix))
        || ['CURRENCY', 'RETRIES'].all(key, c.env.exists(e, e.name == key
        && e.valueFrom.configMapKeyRef.name == 'checkout' && e.valueFrom.configMapKeyRef.key == key))))
    - text: "`/etc/terminal/token` has its value from the Secret."
      points: 4
      expect: >-
        get('Secret', 'terminal', 'payments').data.token == 'Ymx1ZS1hbmNob3ItNzE='
        && get('Deployment', 'checkout', 'payments').spec.template.spec.volumes.exists(v,
        v.secret.secretName == 'terminal' || v.projected.sources.exists(s, s.secret.name == 'terminal'))
        && file('app=checkout', '/etc/terminal/token', 'payments').text == 'blue-anchor-71'
    explanation: Each key of a mounted Secret becomes a file, so mount it at the directory. `echo VALUE | base64` would add a newline to the value.
    solution:
    - kubectl -n payments create configmap checkout --from-literal=CURRENCY=EUR --from-literal=RETRIES=4
    - kubectl -n payments create secret generic terminal --from-literal=token=blue-anchor-71
    - |
      kubectl -n payments patch deployment checkout -p '
      spec:
        template:
          spec:
            volumes: [{name: terminal, secret: {secretName: terminal}}]
            containers:
            - name: checkout
              envFrom: [{configMapRef: {name: checkout}}]
              volumeMounts: [{name: terminal, mountPath: /etc/terminal}]'

  - name: security
    title: Restrict a workload
    domain: *environment
    text: |-
      Make the namespace `crew` enforce the `restricted` Pod Security Standard.
      Change its Deployment `roster` to comply, to run as user 10001, and to have a read-only root filesystem. Both replicas must run with these settings.
    checks:
    - text: The namespace enforces `restricted`.
      points: 1
      expect: get('Namespace', 'crew').metadata.labels['pod-security.kubernetes.io/enforce'] == 'restricted'
    - text: Two ready Pods meet the standard.
      points: 3
      expect: >-
        pods('app=roster', 'crew').filter(p, p.ready && p.object.spec.containers.all(c,
        c.?securityContext.?allowPrivilegeEscalation.orValue(true) == false
        && 'ALL' in c.?securityContext.?capabilities.?drop.orValue([])
        && c.?securityContext.?runAsNonRoot.orValue(p.object.spec.?securityContext.?runAsNonRoot.orValue(false))
        && c.?securityContext.?seccompProfile.?type.orValue(p.object.spec.?securityContext.?seccompProfile.?type.orValue(''))
        in ['RuntimeDefault', 'Localhost'])).size() >= 2
    - text: Two ready Pods run as user 10001 with a read-only root filesystem.
      points: 2
      expect: >-
        pods('app=roster', 'crew').filter(p, p.ready && p.object.spec.containers.all(c,
        c.?securityContext.?readOnlyRootFilesystem.orValue(false)
        && c.?securityContext.?runAsUser.orValue(p.object.spec.?securityContext.?runAsUser.orValue(0)) == 10001)).size() >= 2
    explanation: >-
      The label does not affect running Pods, but its warning lists what they lack. If a setting is missing, the old
      Pods keep running and the new ReplicaSet reports why in its events.
    solution:
    - kubectl label namespace crew pod-security.kubernetes.io/enforce=restricted
    - |
      kubectl -n crew patch deployment roster -p '
      spec:
        template:
          spec:
            containers:
            - name: roster
              securityContext:
                runAsNonRoot: true
                runAsUser: 10001
                readOnlyRootFilesystem: true
                allowPrivilegeEscalation: false
                capabilities: {drop: [ALL]}
                seccompProfile: {type: RuntimeDefault}'

  - name: account
    title: Give an application API access
    domain: *environment
    text: |-
      The Deployment `dispatcher` in the namespace `dispatch` must list and create Jobs, and read the logs of Pods, in its own namespace.
      Run it with a new ServiceAccount `dispatcher` that has `list` and `create` on Jobs, `get` on Pods and on their logs, and nothing more.
    checks:
    - text: A ready Pod runs as the ServiceAccount.
      points: 2
      expect: pods('app=dispatcher', 'dispatch').exists(p, p.ready && p.object.spec.serviceAccountName == 'dispatcher')
    - text: The ServiceAccount has exactly these four permissions, in `dispatch` only.
      points: 4
      expect: >-
        sets.equivalent(permissions('system:serviceaccount:dispatch:dispatcher', '*'),
        ['list jobs.batch', 'create jobs.batch', 'get pods', 'get pods/log'])
        && ['list jobs.batch', 'create jobs.batch', 'get pods', 'get pods/log'].all(each,
        each in permissions('system:serviceaccount:dispatch:dispatcher', 'dispatch'))
        && permissions('system:serviceaccount:dispatch:dispatcher', 'default').size() == 0
    explanation: A rule grants every listed verb on every listed resource, so Jobs and Pods need separate rules. Test with `kubectl auth can-i --list --as`.
    solution:
    - kubectl -n dispatch create serviceaccount dispatcher
    - |
      kubectl -n dispatch apply -f - <<EOF
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata: {name: dispatcher}
      rules:
      - {apiGroups: [batch], resources: [jobs], verbs: [list, create]}
      - {apiGroups: [""], resources: [pods, pods/log], verbs: [get]}
      EOF
    - kubectl -n dispatch create rolebinding dispatcher --role=dispatcher --serviceaccount=dispatch:dispatcher
    - kubectl -n dispatch set serviceaccount deployment dispatcher dispatcher

  - name: quota
    title: Fit into a quota
    domain: *environment
    text: |-
      The Deployment `loader` in the namespace `cargo` has no Pods. Get all 3 replicas running, without changing the namespace's ResourceQuota.
      Each Pod must request at least 100m of CPU and 64Mi of memory. Leave room in the quota for the extra Pod of a rolling update.
    checks:
    - text: Three replicas are ready with at least these requests, and the quota is unchanged.
      points: 4
      expect: >-
        get('quota', 'cargo', 'cargo').spec == {'hard': {'requests.cpu': '600m', 'requests.memory': '384Mi', 'limits.memory': '768Mi'}}
        && get('Deployment', 'loader', 'cargo').status.readyReplicas == 3
        && pods('app=loader', 'cargo').all(p, [p.object.spec.containers[0].resources.requests].all(r,
        amount(r.cpu) >= amount('100m') && amount(r.memory) >= amount('64Mi')))
    - text: A fourth Pod would fit into the quota.
      points: 2
      expect: >-
        pods('app=loader', 'cargo').exists(p, p.ready && [p.object.spec.containers[0].resources].all(r,
        amount(r.requests.cpu) <= amount('150m') && amount(r.requests.memory) <= amount('96Mi')
        && amount(r.limits.memory) <= amount('192Mi')))
    explanation: >-
      The ReplicaSet's events show that the quota rejects Pods that do not state every resource it limits. Divide each
      limit by 4. A LimitRange with defaults would also work.
    solution:
    - kubectl -n cargo set resources deployment loader --requests=cpu=100m,memory=64Mi --limits=memory=128Mi

  - name: ingress
    title: Publish two Services
    domain: &networking Services and networking
    text: |-
      The Services `departures` and `arrivals` in the namespace `timetable` do not answer on port 80. Repair them without changing their Deployments.
      Then create an Ingress `timetable` of the class `nginx` for the host `ferry.example` only. It sends `/arrivals` and the paths below it to `arrivals`, and all other paths to `departures`.
      Test it with `curl -H 'Host: ferry.example' http://node-1/arrivals/today`.
    checks:
    - text: The Service `departures` answers, through the port that its Pod had.
      points: 3
      expect: >-
        get('Service', 'departures', 'timetable').spec.ports.exists(p, p.targetPort == 8080)
        && http('app=arrivals', 'http://departures', 'timetable').body.contains('Departures')
    - text: The Service `arrivals` answers, and selects the labels that its Pod had.
      points: 3
      expect: >-
        get('Service', 'arrivals', 'timetable').spec.selector == {'app': 'arrivals'}
        && endpoints('arrivals', 'timetable').ready == get('Deployment', 'arrivals', 'timetable').status.readyReplicas
        && http('app=departures', 'http://arrivals', 'timetable').body.contains('Arrivals')
    - text: The Ingress routes both paths, for this host only.
      points: 5
      expect: >-
        exists('Ingress', 'timetable', 'timetable')
        && http('laptop', 'http://node-1/arrivals/today', '', 'ferry.example').body.contains('Arrivals')
        && http('laptop', 'http://node-1/piers', '', 'ferry.example').body.contains('Departures')
        && http('laptop', 'http://node-1/arrivals', '', 'other.example').status == 404
    explanation: >-
      `departures` has endpoints but the wrong target port. `arrivals` has no endpoints, because its selector matches no
      Pod. In `--rule`, a trailing `*` makes a path a prefix.
    solution:
    - |
      kubectl -n timetable patch service departures -p '
      spec:
        ports: [{port: 80, targetPort: 8080}]'
    - kubectl -n timetable set selector service arrivals app=arrivals
    - kubectl -n timetable create ingress timetable --class=nginx --rule='ferry.example/arrivals*=arrivals:80' --rule='ferry.example/*=departures:80'

  - name: policy
    title: Limit access to a Pod
    domain: *networking
    text: |-
      The Pods labelled `app=register` in the namespace `passengers` hold personal data. Allow connections to them only from:
      - Pods labelled `app=purser` in `passengers`;
      - Pods labelled `app=scanner` in the namespace `gates`.
      All other traffic in the cluster must keep working.
    checks:
    - text: "In `passengers`, only `purser` reaches the register, and other Pods are still reachable."
      points: 4
      expect: >-
        reaches('app=purser', 'register:80', 'passengers') && !reaches('app=cafe', 'register:80', 'passengers')
        && !reaches('app=scanner', 'register:80', 'passengers')
        && reaches('app=signage', pods('app=cafe', 'passengers')[0].ip + ':8080', 'gates')
    - text: In `gates`, only `scanner` reaches the register.
      points: 5
      expect: reaches('app=scanner', 'register.passengers:80', 'gates') && !reaches('app=signage', 'register.passengers:80', 'gates')
    explanation: >-
      A `namespaceSelector` and a `podSelector` in one item must both match. As two items, they would admit all of
      `gates`, and the scanner in `passengers` too.
    solution:
    - |
      kubectl -n passengers apply -f - <<EOF
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: register}
      spec:
        podSelector: {matchLabels: {app: register}}
        ingress:
        - from:
          - podSelector: {matchLabels: {app: purser}}
          - podSelector: {matchLabels: {app: scanner}}
            namespaceSelector:
              matchLabels: {kubernetes.io/metadata.name: gates}
      EOF
