- goal: everywhere
  wrong: |
    kubectl label nodes node-1 node-2 agent=yes
    echo '{"apiVersion": "apps/v1", "kind": "DaemonSet", "metadata": {"name": "agent"}, "spec": {"selector": {"matchLabels": {"app": "agent"}}, "template": {"metadata": {"labels": {"app": "agent"}}, "spec": {"nodeSelector": {"agent": "yes"}, "containers": [{"name": "a", "image": "busybox:1.37", "command": ["sleep", "9999"]}]}}}}' | kubectl create -f -
  says: a new worker would get none
- goal: once
  wrong: kubectl delete deployment migrate --cascade=orphan; kubectl create job migrate --image=busybox:1.37 -- echo migration done
  says: its Pod still repeats
- goal: schedule
  wrong: |
    kubectl create cronjob report --image=busybox:1.37 --schedule='* * * * *' -- true; kubectl create job report-now --image=busybox:1.37 -- echo report sent
  says: did not send the report
