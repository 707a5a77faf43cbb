apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: ckad}
spec:
  title: Practice exam in the style of the CKAD
  description: |-
    You look after the applications of a ferry company. The 16 tasks are independent, so take them in any order. Run commands on the laptop, and use the namespace that each task names. `k` is short for `kubectl`, and `vi` opens a file in the editor. `kubectl explain` and `--help` work.

    Change only what is needed. Everything else must keep its image, command, settings, replicas, safeguards and data. Add no privileges or permissions that were not asked for, and no substitute for an application.

    These are Orrery's own tasks, weighted like the domains of the CKAD curriculum. This exam is not affiliated with or endorsed by the CNCF or the Linux Foundation, and its score does not predict yours.
  minutes: 120
  passPercent: 66
  exam: {allow: [solutions]}
  cluster: {profile: 4, zones: 1, nodes: 2}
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
  - {name: prepared, at: 5s, reveal: Never, do: {focus: []}}
  tasks:
  - name: cronjob
    title: Schedule a report
    domain: &design Application design and build
    text: |-
      In the namespace `reports`, create a CronJob `tide-table` that runs `echo tide table ready` in the image `busybox:1.37`.
      - It runs every day at 04:45 UTC, and skips a run if the previous one has not finished.
      - Kubernetes stops each Job that is still active after 90 seconds.
      Then start a Job `tide-table-now` from the CronJob. Let it complete, and keep it with its log.
    preserve: {scope: [reports]}
    let:
      cronJob: get('CronJob', 'tide-table', 'reports')
      job: get('Job', 'tide-table-now', 'reports')
    checks:
    - text: The CronJob runs `busybox:1.37` daily at 04:45 UTC and forbids concurrent runs.
      points: 2
      expect: >-
        runsLike(cronJob, '45 4 * * *') && cronJob.spec.concurrencyPolicy == 'Forbid'
        && cronJob.spec.jobTemplate.spec.template.spec.containers.all(c, sameImage(c.image, 'busybox:1.37'))
      test:
      - run: kubectl -n reports create job orrery-next-run --from=cronjob/tide-table
        expect: >-
          has(get('Job', 'orrery-next-run', 'reports').status.completionTime)
          && 'tide table ready' in logs('job-name=orrery-next-run', 'reports').split('\n')
        within: 1m
        say: Its next Job would not print the message and complete.
    - text: Its Jobs have a deadline of 90 seconds.
      points: 2
      expect: cronJob.spec.jobTemplate.spec.activeDeadlineSeconds == 90
    - text: The Job `tide-table-now` was started from the CronJob, has completed and printed the message.
      points: 2
      expect: >-
        hasCondition(job, 'Complete') && 'cronjob.kubernetes.io/instantiate' in job.metadata.annotations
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
      Add a container `log-reader` with the image `busybox:1.37` that streams this file, so that `kubectl logs` shows each line, and leaves the file as it is. It must start before the container `radio` and keep running beside it. Do not change the command of `radio`.
    preserve: {scope: [bridge]}
    let:
      radio: deployment('radio', 'bridge')
    checks:
    - text: The logs of `log-reader` show the lines that `radio` writes.
      points: 4
      expect: string(deployment('radio', 'bridge').podSpec).contains('log-reader')
      test:
      - expect: radio.rolledOut && radio.ready >= 1
        within: 1m
        say: The rollout of `radio` does not finish.
      - let: {pod: "deployment('radio', 'bridge').pods.filter(p, p.ready)[0].name", call: "'listening on channel 16, call ' + string(etcd().revision) + '.'"}
        run: kubectl -n bridge exec {{ pod }} -c radio -- sh -c '(echo {{ call }}; echo over) >> /var/log/radio/radio.log'
        expect: "[call, 'over'].all(line, logs(pod + ':log-reader', 'bridge').contains(line))"
        within: 70s
        say: A line that is added to the file does not appear in the logs of `log-reader`.
      - expect: >-
          logs(pod + ':log-reader', 'bridge').findAll('listening').size()
          >= file(pod + ':radio', '/var/log/radio/radio.log', 'bridge').text.findAll('listening').size()
        within: 70s
        say: The logs of `log-reader` lack some lines of the file, such as the first.
      - let: {restarts: "pods('', 'bridge').filter(p, p.name == pod)[0].restarts"}
        expect: >-
          logs(pod + ':log-reader', 'bridge').split(call).size() == 2
          && file(pod + ':radio', '/var/log/radio/radio.log', 'bridge').text.contains(call)
          && pods('', 'bridge').exists(p, p.name == pod && p.restarts == restarts)
        stable: 3m
        say: "`log-reader` does not keep running, prints the same line again and again, or removes lines from the file."
    - text: "`log-reader` runs `busybox:1.37` as a sidecar: an init container with `restartPolicy: Always`."
      points: 3
      expect: >-
        deployment('radio', 'bridge').podSpec.initContainers.exists(c, c.name == 'log-reader'
        && c.restartPolicy == 'Always' && sameImage(c.image, 'busybox:1.37'))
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
    preserve: {scope: [archive], allow: [Deployment/logbook volumes:/data]}
    let:
      claim: get('pvc', 'logbook', 'archive')
      volumeSpec: get('pv', claim.spec.volumeName).spec
      podSpec: deployment('logbook', 'archive').podSpec
      logbook: deployment('logbook', 'archive')
      deploymentSpec: get('Deployment', 'logbook', 'archive').spec
    checks:
    - text: The claim has the requested size and access mode, and a volume that the default class provisioned.
      points: 2
      expect: >-
        claim.status.phase == 'Bound' && claim.spec.accessModes == ['ReadWriteOnce']
        && amount(claim.spec.resources.requests.storage) == amount('2Gi') && has(volumeSpec.csi)
        && volumeSpec.storageClassName == 'standard'
    - text: The files of `logbook` in `/data` are on the claim, and survive the replacement of the Pod.
      points: 3
      expect: >-
        podSpec.volumes.exists(v, v.persistentVolumeClaim.claimName == 'logbook'
        && podSpec.containers.exists(c, c.volumeMounts.exists(m, m.name == v.name
        && m.mountPath in ['/data', '/data/'])))
      test:
      - expect: logbook.rolledOut && logbook.ready >= 1
        within: 1m
        say: The rollout of `logbook` does not finish.
      - run: kubectl -n archive exec deployment/logbook -- sh -c 'echo entry > /data/test'
        say: The container cannot write to `/data`.
      - run: kubectl -n archive delete pods -l app=logbook --grace-period=1
        expect: file('app=logbook', '/data/test', 'archive').exists
        within: 90s
        say: A file in `/data` is gone after the Pod is replaced.
    - text: The Deployment uses the `Recreate` strategy.
      points: 2
      expect: deploymentSpec.strategy.type == 'Recreate' && deploymentSpec.replicas >= 1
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
      - Return it to the most recent revision that worked, and keep its revision history.
      - Future rolling updates may add at most 2 Pods to its 2 replicas. With any number of replicas, they must never reduce the number of available Pods.
    preserve: {scope: [booking], allow: [Deployment/booking image env:TEXT], forbid: [Deployment/booking settings:revisionHistoryLimit]}
    let:
      booking: deployment('booking', 'booking')
      rollingUpdate: get('Deployment', 'booking', 'booking').spec.strategy.rollingUpdate
    checks:
    - text: Both replicas of `booking` run the last working revision, which answers "Booking 2", and the history is kept.
      points: 3
      expect: >-
        booking.rolledOut && booking.replicas == 2 && sameImage(booking.containers[0].image, 'orrery.dev/server:1')
        && http('app=booking', 'http://booking', 'booking').body.trim() == 'Booking 2'
        && objects('ReplicaSet', 'app=booking', 'booking').size() > 1
    - text: "`maxSurge` allows at most 2 extra Pods, and `maxUnavailable` is 0."
      points: 2
      expect: >-
        string(rollingUpdate.maxSurge).matches(r'^([12]|(\d\d?|100)%)$')
        && string(rollingUpdate.maxUnavailable) in ['0', '0%']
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
    preserve: {scope: [fares], allow: [Deployment/fares replicas, Deployment/fares-canary serves]}
    let:
      stable: deployment('fares', 'fares')
      canary: deployment('fares-canary', 'fares')
      addresses: endpoints('fares', 'fares').addresses
    checks:
    - text: "`fares-canary` has a ready Pod with the same image and the new setting."
      points: 2
      expect: >-
        deployment('fares-canary', 'fares').pods.exists(p, p.ready && p.object.spec.containers.exists(c,
        sameImage(c.image, 'orrery.dev/server:1') && env(p.name + ':' + c.name, 'fares').TEXT == 'Fares 2'))
    - text: The Service sends connections to 4 stable Pods and 1 canary.
      points: 3
      expect: >-
        addresses.size() == 5 && stable.replicas == 4 && stable.pods.all(p, p.ip in addresses) && canary.replicas == 1
        && canary.pods.all(p, p.ip in addresses)
      test:
      - pod: {namespace: fares}
        run: for i in $(seq 80); do wget -qO- -T 2 http://fares || exit 1; done
        expect: output.findAll('Fares 2').size() > 0 && output.findAll('Fares 1').size() > 40
        within: 0s
        say: Of 80 requests, {{ output.findAll('Fares 1').size() }} got the stable version and {{ output.findAll('Fares 2').size() }} the canary.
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
      - A release of the chart `redis` was left behind in some namespace. Uninstall it, and keep the namespace.
    preserve: {scope: [portal], since: prepared, allow: [Deployment/portal-nginx image]}
    let:
      app: deployment('portal-nginx', 'portal')
      leftovers: "['Service', 'Deployment', 'StatefulSet'].map(kind, objects(kind, 'app.kubernetes.io/instance=sessions', '*')).flatten()"
    checks:
    - text: Helm has upgraded `portal` to chart 1.1.0 with 2 ready replicas, and its Service is still a NodePort.
      points: 3
      expect: app.replicas == 2 && app.ready == 2 && get('Service', 'portal-nginx', 'portal').spec.type == 'NodePort'
      test:
      - run: helm list -n portal -o json
        expect: >-
          yaml(output)[0].exists(r, r.name == 'portal' && r.chart == 'nginx-1.1.0' && r.status == 'deployed'
          && int(r.revision) > 1)
        within: 0s
        say: Helm does not list an upgrade of `portal` to chart 1.1.0.
      - run: helm get values portal -n portal --all -o json
        expect: int(yaml(output)[0].replicaCount) == 2 && yaml(output)[0].service.type == 'NodePort'
        within: 0s
        say: The release's values do not have 2 replicas and a NodePort, so the next upgrade would undo them.
      - let: {values: "yaml(output)[0]"}
        run: helm repo add checked https://charts.orrery.example > /dev/null && helm show values checked/nginx --version 1.1.0
        expect: yaml(output)[0].all(key, key in ['replicaCount', 'service'] || values[key] == yaml(output)[0][key])
        within: 0s
        say: The upgrade also changes values that the task does not name.
      - run: helm get manifest portal -n portal
        expect: >-
          yaml(output).exists(d, d.kind == 'Deployment'
          && d.spec.template.spec.containers[0].image == deployment('portal-nginx', 'portal').containers[0].image)
        within: 0s
        say: The Deployment does not run the release's image.
    - text: The release `sessions` is uninstalled, and its namespace is kept.
      points: 2
      expect: >-
        get('Namespace', 'sandbox-7').status.phase == 'Active'
        && objects('Secret', 'owner=helm,name=sessions,status=deployed', '*').size() == 0
        && leftovers.size() == 0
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
    preserve: {scope: [staging]}
    let:
      app: deployment('test-kiosk', 'staging')
    checks:
    - text: The Deployment `test-kiosk` in `staging` has 2 ready replicas of `nginx:1.28`.
      points: 3
      expect: >-
        app.replicas == 2 && app.rolledOut && sameImage(app.containers[0].image, 'nginx:1.28')
        && app.pods.all(p, reaches(p.name, 'http://localhost', 'staging'))
    - text: The overlay builds that Deployment from the base, which is unchanged.
      points: 2
      test:
      - run: |
          echo 'resources: [deployment.yaml]' | diff - ~/kiosk/base/kustomization.yaml &&
            kubectl create deployment kiosk --image=nginx:1.27 --dry-run=client -o yaml | diff - ~/kiosk/base/deployment.yaml
        say: The base was changed.
      - run: kubectl kustomize ~/kiosk/staging 2> /dev/null
        say: "`~/kiosk/staging` does not build."
      - expect: >-
          yaml(output).exists(d, d.metadata.name == 'test-kiosk' && d.metadata.namespace == 'staging'
          && d.spec.replicas == 2 && sameImage(d.spec.template.spec.containers[0].image, 'nginx:1.28'))
        within: 0s
        say: The overlay does not build `test-kiosk` in `staging` with 2 replicas of `nginx:1.28`.
      - run: kubectl diff -k ~/kiosk/staging
        say: What runs in `staging` differs from what the overlay builds.
      - run: |
          kubectl create configmap added --dry-run=client -o yaml > ~/kiosk/base/added.yaml
          echo '{resources: [deployment.yaml, added.yaml], commonAnnotations: {from: base} }' > ~/kiosk/base/kustomization.yaml
          kubectl kustomize ~/kiosk/staging 2> /dev/null
        expect: yaml(output).exists(d, d.metadata.name == 'test-added' && d.metadata.namespace == 'staging')
        within: 0s
        say: An object that is added to the base does not appear in the overlay with the namespace and the prefix.
      - expect: yaml(output).exists(d, d.metadata.name == 'test-kiosk' && d.spec.template.metadata.annotations['from'] == 'base')
        within: 0s
        say: A change to the base's Deployment does not reach `test-kiosk`.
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
      A server that hangs must be out of service within a minute, and restarted within five.
    preserve: {scope: [weather]}
    let:
      forecast: deployment('forecast', 'weather')
      activeProbe: >-
        forecast.pods[0].object.status.containerStatuses[0].started ? forecast.containers[0].livenessProbe : forecast.containers[0].startupProbe
      readinessProbe: forecast.containers[0].readinessProbe
      livenessProbe: forecast.containers[0].livenessProbe
    checks:
    - text: An HTTP readiness probe runs every 5 seconds, and keeps traffic away from a Pod that does not answer.
      points: 2
      expect: forecast.rolledOut && forecast.ready >= 1 && readinessProbe.httpGet.path == '/' && readinessProbe.periodSeconds == 5
      test:
      - fault: {kind: ServerHang, target: {selector: app=forecast, namespace: weather}}
        expect: deployment('forecast', 'weather').ready == 0
        within: 1m
        say: A Pod that stops answering is still ready a minute later.
    - text: An HTTP liveness probe with a threshold of 2 restarts a hung server, but not one that is starting.
      points: 3
      expect: forecast.rolledOut && forecast.ready >= 1 && livenessProbe.httpGet.path == '/' && livenessProbe.failureThreshold == 2
      test:
      - run: kubectl -n weather delete pods -l app=forecast --grace-period=1
        expect: deployment('forecast', 'weather').pods.exists(p, p.phase == 'Running')
        within: 30s
        say: A new Pod does not start.
      - wait: 12s
        expect: >-
          has(activeProbe.exec)
          || activeProbe.?initialDelaySeconds.orValue(0) + (activeProbe.failureThreshold - 1) * activeProbe.periodSeconds >= 15
        within: 0s
        say: Enough probes can fail within the 15 seconds of a normal start to restart the container.
      - wait: 8s
        expect: >-
          pods('app=forecast', 'weather').all(p, p.restarts == 0)
          && reaches('app=forecast', 'http://localhost:9090', 'weather')
        stable: 70s
        say: A container that starts normally is restarted.
      - run: kubectl -n weather delete pods -l app=forecast --grace-period=1
        expect: deployment('forecast', 'weather').pods.exists(p, p.ready)
        within: 3m
        say: A new Pod does not become ready.
      - fault: {kind: ServerHang, target: {selector: app=forecast, namespace: weather}}
        expect: pods('app=forecast', 'weather').exists(p, p.restarts > 0)
        within: 5m
        say: A server that hangs soon after its start is not restarted within 5 minutes.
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
    preserve: {scope: [customs], since: prepared}
    let:
      saved: file('laptop', 'answers/declarations.txt').text.trim()
    checks:
    - text: The file holds the FATAL line only.
      points: 2
      expect: saved.matches('^[^\n]*FATAL E4417 HARBOR_CODE is not set$') && !saved.contains('INFO')
    - text: The container runs with the harbor code from the ConfigMap.
      points: 3
      expect: >-
        deployment('declarations', 'customs').rolledOut
        && env('app=declarations', 'customs').HARBOR_CODE == 'NB-204'
      test:
      - run: |
          kubectl -n customs patch configmap customs-settings -p 'data: {harbor-code: XY-1}'
          kubectl -n customs delete pods -l app=declarations --grace-period=1
        expect: env('app=declarations', 'customs').HARBOR_CODE == 'XY-1'
        within: 30s
        say: After the code in the ConfigMap changes, a new Pod still has the old one.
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
    preserve: {scope: [lost-property]}
    let:
      desk: deployment('desk', 'lost-property')
      budget: get('pdb', 'desk', 'lost-property')
    checks:
    - text: The Deployment `desk` has 2 ready replicas of nginx, and its PodDisruptionBudget still selects `app=desk`.
      points: 3
      expect: &desk >-
        desk.replicas == 2 && desk.ready == 2 && sameImage(desk.containers[0].image, 'nginx:1.27')
        && budget.spec.minAvailable == 1 && budget.status.currentHealthy == 2
        && !selects(budget.spec.selector, {'app': 'other'})
    - text: The file is applied, and would create both objects in an empty namespace.
      points: 2
      test:
      - run: kubectl diff -f ~/lost-property.yaml
        say: The cluster does not accept the file, or runs something else than the file describes.
      - run: kubectl -n lost-property delete deployments,pdb --all && kubectl apply -f ~/lost-property.yaml
        say: The cluster does not accept the file.
      - expect: *desk
        within: 2m
        say: The file does not create 2 replicas of `desk` and a budget that keeps 1 available.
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
    preserve: {scope: [payments]}
    let:
      variables: env('app=checkout', 'payments')
      data: get('ConfigMap', 'checkout', 'payments').data
    checks:
    - text: A ready Pod gets both variables from the ConfigMap.
      points: 3
      expect: variables.CURRENCY == 'EUR' && variables.RETRIES == '4' && data.CURRENCY == 'EUR' && data.RETRIES == '4'
      test:
      - &checkout-rolled-out
        expect: deployment('checkout', 'payments').rolledOut
        within: 1m
        say: The rollout of `checkout` does not finish.
      - run: |
          kubectl -n payments get configmap checkout -o json | jq '.data += {CURRENCY: "NOK", RETRIES: "9"}' | kubectl replace --force -f -
          kubectl -n payments delete pods -l app=checkout --grace-period=1
        expect: variables.CURRENCY == 'NOK' && variables.RETRIES == '9'
        within: 30s
        say: After the ConfigMap changes, a new Pod does not get the new values.
    - text: In `checkout`, the file `/etc/terminal/token` has its value from the Secret.
      points: 4
      expect: >-
        get('Secret', 'terminal', 'payments').data.token == 'Ymx1ZS1hbmNob3ItNzE='
        && file('app=checkout', '/etc/terminal/token', 'payments').text == 'blue-anchor-71'
      test:
      - *checkout-rolled-out
      - expect: file('app=checkout', '/etc/passwd', 'payments').exists
        within: 0s
        say: The mount hides the image's other files in `/etc`.
      - run: |
          kubectl -n payments get secret terminal -o json | jq '.data.token = ("rotated" | @base64)' | kubectl replace --force -f -
          kubectl -n payments delete pods -l app=checkout --grace-period=1
        expect: file('app=checkout', '/etc/terminal/token', 'payments').text == 'rotated'
        within: 30s
        say: After the Secret changes, a new Pod does not get the new value.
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
    preserve: {scope: [crew]}
    let:
      roster: deployment('roster', 'crew')
      podUser: roster.podSpec.?securityContext.?runAsUser.orValue(0)
      labels: get('Namespace', 'crew').metadata.labels
    checks:
    - text: The namespace enforces `restricted`.
      points: 1
      expect: >-
        labels['pod-security.kubernetes.io/enforce'] == 'restricted'
        && labels[?'pod-security.kubernetes.io/enforce-version'].orValue('latest').matches('^(latest|v1[.](2[5-9]|3[0-9]))$')
    - text: Both replicas are ready and meet the standard.
      points: 3
      expect: roster.rolledOut && roster.ready >= 2 && roster.pods.all(p, violations(p.object, 'restricted').size() == 0)
    - text: Both replicas are ready, and all their containers run as user 10001 with a read-only root filesystem.
      points: 2
      expect: >-
        roster.rolledOut && roster.ready >= 2 && roster.containers.all(c, c.securityContext.readOnlyRootFilesystem
        && c.securityContext.?runAsUser.orValue(podUser) == 10001)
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
    preserve: {scope: [dispatch, cluster], since: prepared, allow: [Deployment/dispatcher account, ServiceAccount/dispatch/dispatcher grant]}
    let:
      user: "'system:serviceaccount:dispatch:dispatcher'"
      needed: "['list jobs.batch', 'create jobs.batch', 'get pods', 'get pods/log']"
      dispatcher: deployment('dispatcher', 'dispatch')
    checks:
    - text: A ready Pod of the Deployment runs as the ServiceAccount, and has its token.
      points: 2
      expect: >-
        dispatcher.rolledOut && dispatcher.ready >= 1
        && dispatcher.pods.all(p, p.object.spec.serviceAccountName == 'dispatcher')
      test:
      - let: {pod: "deployment('dispatcher', 'dispatch').pods[0].name"}
        run: |
          token=$(kubectl -n dispatch exec {{ pod }} -- cat /var/run/secrets/kubernetes.io/serviceaccount/token)
          echo "{apiVersion: authentication.k8s.io/v1, kind: TokenReview, spec: {token: $token} }" | kubectl create -f - -o yaml
        expect: output.contains('system:serviceaccount:dispatch:dispatcher')
        within: 0s
        say: The Pod has no token of the ServiceAccount that the API server accepts, at the path where clients look for it.
    - text: The ServiceAccount has exactly these four permissions, in `dispatch` only.
      points: 4
      expect: >-
        can(user, 'list,create', 'jobs.batch', 'dispatch') && can(user, 'get', 'pods', 'dispatch')
        && can(user, 'get', 'pods/log', 'dispatch') && permissions(user, '*').all(each, each in needed)
        && permissions(user, 'default').size() == 0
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
    preserve: {scope: [cargo], since: prepared, allow: [LimitRange/* created]}
    let:
      loader: deployment('loader', 'cargo')
      requests: >-
        loader.pods.map(p, p.object.spec.?resources.?requests.orValue(p.object.spec.containers[0].?resources.?requests.orValue({})))
      isQuotaKept: >-
        get('quota', 'cargo', 'cargo').spec == {'hard': {'requests.cpu': '600m', 'requests.memory': '384Mi', 'limits.memory': '768Mi'}}
    checks:
    - text: Three replicas are ready with at least these requests, and the quota is unchanged.
      points: 4
      expect: &loaded >-
        isQuotaKept && loader.replicas == 3 && loader.ready == 3 && requests.all(r, amount(r.cpu) >= amount('100m')
        && amount(r.memory) >= amount('64Mi'))
      test:
      - run: kubectl -n cargo delete pods -l app=loader --now
        expect: *loaded
        within: 1m
        say: The Pods that replace them are refused, or request less.
    - text: A fourth Pod would fit into the quota.
      points: 2
      expect: isQuotaKept && loader.ready >= 1
      test:
      - run: kubectl -n cargo scale deployment loader --replicas=4
        expect: deployment('loader', 'cargo').pods.size() == 4
        within: 20s
        say: The quota refuses a fourth Pod.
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
      Then create an Ingress `timetable` of the class `nginx` for the host `ferry.example` only. It sends `/arrivals` and the paths below it to `arrivals`, and all other paths to `departures`. Both receive the path unchanged.
      Test it with `curl -H 'Host: ferry.example' http://node-1/arrivals/today`.
    preserve: {scope: [timetable], unchanged: [Deployment/*]}
    let:
      ingress: get('Ingress', 'timetable', 'timetable')
      hasClass: ingress.spec.ingressClassName == 'nginx' || ingress.metadata.annotations['kubernetes.io/ingress.class'] == 'nginx'
      routesArrivals: >-
        ['/arrivals', '/arrivals/today', '/arrivals/7/Pier-2.html'].all(path, http('laptop', 'http://node-1' + path, '', 'ferry.example').body.contains('Arrivals'))
      routesOthers: >-
        ['/', '/piers/arrivals', '/arrivals-hall'].all(path, http('laptop', 'http://node-1' + path, '', 'ferry.example').body.contains('Departures'))
      arrivals: deployment('arrivals', 'timetable')
    checks:
    - text: The Service `departures` answers from the unchanged Deployment.
      points: 3
      expect: >-
        http('app=arrivals', 'http://departures', 'timetable').body.contains('Departures')
        && sets.equivalent(endpoints('departures', 'timetable').addresses, deployment('departures', 'timetable').pods.map(p, p.ip))
      test:
      - run: kubectl -n timetable delete pods -l app=departures --now
        expect: http('app=arrivals', 'http://departures', 'timetable').body.contains('Departures')
        within: 30s
        say: After the Pod is replaced, the Service no longer answers.
    - text: The Service `arrivals` answers from the unchanged Deployment, also after its Pod is replaced.
      points: 3
      expect: http('app=departures', 'http://arrivals', 'timetable').body.contains('Arrivals')
      test:
      - run: kubectl -n timetable delete pod {{ deployment('arrivals', 'timetable').pods[0].name }}
        expect: arrivals.ready >= 1 && sets.equivalent(endpoints('arrivals', 'timetable').addresses, arrivals.pods.map(p, p.ip))
        within: 30s
        say: After the Pod is replaced, the Service does not select exactly the new one.
    - text: The Ingress routes both paths unchanged, for this host only.
      points: 5
      expect: >-
        hasClass && routesArrivals && routesOthers
        && ['/', '/arrivals'].all(path, http('laptop', 'http://node-1' + path, '', 'www.ferry.example').status == 404)
      test:
      - let: {page: "'/' + string(etcd().revision)"}
        run: kubectl delete ingress --all-namespaces --field-selector 'metadata.name!=timetable'
        wait: 5s
        expect: >-
          http('laptop', 'http://node-1/arrivals' + page, '', 'ferry.example').body.contains('Arrivals')
          && http('laptop', 'http://node-1' + page, '', 'ferry.example').body.contains('Departures')
        say: The Ingress `timetable` routes only some of the paths.
      - expect: "['/arrivals' + page, page].all(path, pods('', 'timetable').exists(p, ('\\n' + logs(p.name, 'timetable')).contains('\\n' + path + ' ')))"
        say: A Service receives another path than the client asked for.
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
    preserve: {scope: [passengers, gates], allow: [NetworkPolicy/* created]}
    checks:
    - text: In `passengers`, only `purser` reaches the register, and all other traffic still works.
      points: 4
      expect: >-
        reaches('app=purser', 'register:80', 'passengers')
        && ['app=cafe', 'app=scanner'].all(source, !reaches(source, 'register:80', 'passengers'))
      test:
      - pod: {namespace: passengers, labels: {app: purser}}
        expect: reaches('new', 'register:80')
        say: A new Pod labelled `app=purser` cannot connect.
      - pod: {namespace: passengers, labels: {app: "kitchen-{{ etcd().revision }}"}}
        expect: "!reaches('new', 'register:80')"
      - pod: {namespace: passengers}
        expect: "!reaches('new', 'register:80')"
        say: A new Pod in `passengers` with other labels can connect.
      - run: for app in register other; do kubectl -n passengers run orrery-$app --image=orrery.dev/server:1 -l app=$app,new=server; done
        expect: >-
          pods('new=server', 'passengers').filter(p, p.ready).size() == 2
          && !reaches('new', get('Pod', 'orrery-register', 'passengers').status.podIP + ':8080')
        within: 30s
        stable: 3s
        say: A new Pod labelled `app=register` is not protected.
      - let:
          targets: >-
            (['cafe', 'purser', 'scanner'].map(name, deployment(name, 'passengers').pods[0])
            + ['scanner', 'signage'].map(name, deployment(name, 'gates').pods[0]) + [pod('orrery-other', 'passengers')])
            .map(p, p.ip + ':8080') + ['kubernetes.default:443']
        expect: >-
          targets.all(target, ['new', 'app=register', 'app=purser'].all(source, reaches(source, target, 'passengers'))
          && ['app=signage', 'app=scanner'].all(source, reaches(source, target, 'gates')))
        say: Traffic that is not addressed to the register is blocked too.
    - text: From other namespaces, only `scanner` in `gates` reaches the register.
      points: 5
      expect: reaches('app=scanner', 'register.passengers:80', 'gates') && !reaches('app=signage', 'register.passengers:80', 'gates')
      test:
      - pod: {namespace: gates, labels: {app: scanner}}
        expect: reaches('new', 'register.passengers:80')
        say: A new Pod labelled `app=scanner` in `gates` cannot connect.
      - pod: {namespace: gates, labels: {app: purser}}
        expect: "!reaches('new', 'register.passengers:80')"
      - pod: {namespace: gates, labels: {app: "kiosk-{{ etcd().revision }}"}}
        expect: "!reaches('new', 'register.passengers:80')"
      - pod: {namespace: gates}
        expect: "!reaches('new', 'register.passengers:80')"
        say: A new Pod in `gates` with other labels can connect.
      - pod: {namespace: "harbor-{{ etcd().revision }}", labels: {app: scanner}}
        expect: "!reaches('new', 'register.passengers:80')"
      - pod: {namespace: default, labels: {app: purser}}
        expect: "!reaches('new', 'register.passengers:80')"
        say: A Pod in a third namespace can connect.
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
