apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: pharmacy}
spec:
  cluster: {profile: 7, nodes: 1}
  manifests:
  - name: app.yaml
    text: |
      apiVersion: batch/v1
      kind: CronJob
      metadata: {name: stock}
      spec:
        schedule: "* * * * *"
        jobTemplate:
          spec:
            template:
              spec:
                restartPolicy: Never
                terminationGracePeriodSeconds: 1
                containers:
                - name: count
                  image: busybox:1.37
                  command: [sleep, "80"]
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
          metadata: {name: stock}
          spec:
            schedule: "* * * * *"
            concurrencyPolicy: Replace
            startingDeadlineSeconds: 30
            jobTemplate:
              spec:
                template:
                  spec:
                    restartPolicy: Never
                    terminationGracePeriodSeconds: 1
                    containers:
                    - name: count
                      image: busybox:1.37
                      command: [sleep, "80"]
  experiment:
    duration: 240s
    rows:
    - label: Seconds that the current count has run
      value: >-
        pods().filter(p, !p.terminating).size() == 0 ? 0 : events('Started').filter(e, pods().exists(p, !p.terminating && e.regarding == 'Pod/' + p.name)).map(e, e.age.getSeconds())[0]
      threshold: {label: Needed to finish, value: 80}
    - label: Finished counts
      value: >-
        string(objects('Job').filter(j, hasCondition(j, 'Complete')).size()) + ' finished'
  goals:
  - name: key
    mode: Never
    expect: >-
      objects('Job').exists(j, hasCondition(j, 'Complete'))
  - name: replaced
    expect: >-
      events('SuccessfulDelete').size() >= 2
