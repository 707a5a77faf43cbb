- goal: everywhere
  wrong: |
    kubectl label nodes node-1 node-2 agent=yes
    echo '{"apiVersion": "apps/v1", "kind": "DaemonSet", "metadata": {"name": "agent"}, "spec": {"selector": {"matchLabels": {"app": "agent"}}, "template": {"metadata": {"labels": {"app": "agent"}}, "spec": {"nodeSelector": {"agent": "yes"}, "containers": [{"name": "a", "image": "busybox:1.37", "command": ["sleep", "86400"]}]}}}}' | kubectl create -f -
  says: a new worker would get none
- goal: once
  wrong: kubectl delete deployment migrate --cascade=orphan; kubectl create job migrate --image=busybox:1.37 -- echo migration done
  says: its Pod still repeats
- goal: schedule
  wrong: |
    kubectl create cronjob report --image=busybox:1.37 --schedule='* * * * *' -- true; kubectl create job report-now --image=busybox:1.37 -- echo report sent
  says: did not send the report
- goal: once
  wrong: |
    kubectl delete deployment migrate; kubectl create job migrate --image=nginx:1.27 -- echo migration done
  says: The migration's image is busybox:1.37
- goal: schedule
  wrong: |
    kubectl create cronjob report --image=nginx:1.27 --schedule='* * * * *' -- echo report sent
  says: The report's image is busybox:1.37
- goal: schedule
  wrong: |
    echo '{apiVersion: batch/v1, kind: CronJob, metadata: {name: report}, spec: {schedule: "* * * * *", jobTemplate: {spec: {completions: 3, template: {spec: {restartPolicy: Never, containers: [{name: r, image: "busybox:1.37", command: [echo, report sent]}]}}}}}}' | kubectl apply -f -
  says: Job sends the report more than once
- goal: named
  wrong: |
    kubectl create deployment queue --image=redis:7 --replicas=2; echo '{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: queue}, spec: {replicas: 2, selector: {matchLabels: {app: queue}}, template: {metadata: {labels: {app: queue}}, spec: {containers: [{name: a, image: "redis:7"}]}}}}' | kubectl apply -f -
  says: the queue has more than two members
- goal: named
  wrong: |
    echo '{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: queue}, spec: {replicas: 2, selector: {matchLabels: {app: agent}}, template: {metadata: {labels: {app: agent}}, spec: {containers: [{name: a, image: "redis:7"}]}}}}' | kubectl apply -f -
  says: The queue's Pods match the agent's selector
- goal: everywhere
  valid: |
    echo '{apiVersion: apps/v1, kind: DaemonSet, metadata: {name: agent}, spec: {selector: {matchLabels: {app: agent}}, template: {metadata: {labels: {app: agent}}, spec: {containers: [{name: a, image: "busybox:1.37", command: [sh, -c, "while true; do sleep 3600; done"]}]}}}}' | kubectl apply -f -
- goal: everywhere
  wrong: |
    echo '{apiVersion: apps/v1, kind: DaemonSet, metadata: {name: agent}, spec: {selector: {matchLabels: {app: agent}}, template: {metadata: {labels: {app: agent}}, spec: {affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [{key: topology.kubernetes.io/zone, operator: NotIn, values: [zone-c]}]}]}}}, containers: [{name: a, image: "busybox:1.37", command: [sleep, "86400"]}]}}}}' | kubectl apply -f -
  says: but a new worker would get none
- goal: everywhere
  valid: |
    echo '{apiVersion: apps/v1, kind: DaemonSet, metadata: {name: agent}, spec: {selector: {matchLabels: {app: agent}}, template: {metadata: {labels: {app: agent}}, spec: {tolerations: [{operator: Exists}], containers: [{name: agent, image: "busybox:1.37", command: [sleep, "31536000"]}]}}}}' | kubectl apply -f -
- goal: everywhere
  wrong: |
    echo '{apiVersion: apps/v1, kind: DaemonSet, metadata: {name: agent}, spec: {selector: {matchLabels: {app: agent}}, template: {metadata: {labels: {app: agent}}, spec: {affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [{key: topology.kubernetes.io/zone, operator: In, values: [zone-a, zone-b, zone-c]}]}]}}}, containers: [{name: agent, image: "busybox:1.37", command: [sleep, "86400"]}]}}}}' | kubectl apply -f -
  says: Today's workers have an agent, but a new worker would get none
- goal: everywhere
  valid: |
    echo '{apiVersion: apps/v1, kind: DaemonSet, metadata: {name: agent}, spec: {selector: {matchLabels: {app: agent}}, template: {metadata: {labels: {app: agent}}, spec: {affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [{key: node-role.kubernetes.io/control-plane, operator: DoesNotExist}]}]}}}, containers: [{name: agent, image: "busybox:1.37", command: [tail, -f, /dev/null]}]}}}}' | kubectl apply -f -
