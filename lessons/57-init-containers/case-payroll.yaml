apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: payroll}
spec:
  cluster: {profile: 7, nodes: 1}
  manifests:
  - name: app.yaml
    text: |
      apiVersion: batch/v1
      kind: CronJob
      metadata: {name: export}
      spec:
        schedule: "30 3 1 * *"
        jobTemplate:
          spec:
            template:
              spec:
                restartPolicy: Never
                containers:
                - name: export
                  image: busybox:1.37
                  command: [sh, -c, "sleep 5; wget -qO- localhost:8080"]
                - name: proxy
                  image: orrery.dev/server:1
  timeline:
  - name: change
    title: The change is applied
    at: 1s
    do:
      apply:
        name: change.yaml
        text: |
          apiVersion: batch/v1
          kind: CronJob
          metadata: {name: export}
          spec:
            schedule: "30 3 1 * *"
            jobTemplate:
              spec:
                template:
                  spec:
                    restartPolicy: Never
                    initContainers:
                    - name: proxy
                      image: orrery.dev/server:1
                      restartPolicy: Always
                    containers:
                    - name: export
                      image: busybox:1.37
                      command: [sh, -c, "sleep 5; wget -qO- localhost:8080"]
  - name: job
    title: A Job starts
    at: 3s
    do:
      run: |-
        kubectl create job export --from=cronjob/export
  experiment:
    duration: 25s
    rows:
    - label: The sidecar proxy
      value: >-
        pods().size() == 0 ? '' : has(pods()[0].object.status.initContainerStatuses[0].state.running) ? 'Running' : has(pods()[0].object.status.initContainerStatuses[0].state.terminated) ? 'Stopped' : 'Waiting'
      colors: {Running: green, Stopped: grey, Waiting: amber}
    - label: The export
      value: >-
        pods().size() == 0 ? '' : has(pods()[0].object.status.containerStatuses[0].state.running) ? 'Running' : has(pods()[0].object.status.containerStatuses[0].state.terminated) ? 'Finished' : 'Waiting'
      colors: {Running: green, Finished: grey, Waiting: amber}
    - label: The Job
      value: >-
        hasCondition(get('Job', 'export'), 'Complete') ? 'Complete' : 'Active'
      colors: {Complete: green, Active: blue}
  goals:
  - name: key
    expect: >-
      hasCondition(get('Job', 'export'), 'Complete') && get('Job', 'export').status.failed == 0
