# What all incidents share. <<name>>, <<namespace>> and <<node>> are picked without regard to the cause.
objective:
  responseTime: 500 ms
  # A percentile is rounded up to its slot of the histogram, and 500 ms is in the slot that ends at 524 ms.
  fast: p99 < duration('525ms')
  slow: Some responses take more than 500 ms.
  stable: 15s
runbook: >-
  Argo CD deploys each commit of the repository in `~/<<product>>`. Read `git log` there to see what changed. Each new
  commit overwrites what kubectl has changed in the fields that Git sets. You can `ssh` to each node by its name.
fixRules:
- Then fix the cause; kubectl is enough. Lose no data, remove no safeguard, and cause no outage of your own.
- &committed Then fix the cause, so that the cluster matches Git. Lose no data, remove no safeguard, and cause no outage of your own.
- *committed
readme: |
  # <<product>>

  The manifests of <<title>>, with a folder for each namespace. Argo CD deploys the branch main.
  Namespaces, Secrets and the cluster's own components are not kept here.

  To see what changed, what was deployed, and how the cluster differs from Git:

      git log --stat
      argocd app history <<product>>
      argocd app diff <<product>>

  To go back quickly, use `kubectl rollout undo`. The next commit overwrites that, so follow it with a commit.
  If a release's code is at fault, revert it. If only its settings are, correct them and keep the new version.
  If you revert a commit that proves harmless, restore it.
manifest: |
  apiVersion: argoproj.io/v1alpha1
  kind: Application
  metadata: {name: <<product>>, namespace: argocd}
  spec:
    project: default
    source: {repoURL: "https://git.example.com/<<product>>.git", path: ., targetRevision: main, directory: {recurse: true}}
    destination: {server: "https://kubernetes.default.svc"}
    syncPolicy:
      automated: {prune: true}
      retry: {limit: 5, refresh: true}
prepare: |
  rm -f ~/*.yaml
  argocd login argocd-server.argocd --insecure --username admin --password "$(argocd admin initial-password -n argocd | head -n 1)"
  # Every machine has a shell history and package logs, so that having them gives no cause away.
  for machine in $(kubectl get nodes -o jsonpath='{.items[*].metadata.name}'); do
    ssh $machine 'mkdir -p /var/log/apt; touch /var/log/apt/history.log /var/log/dpkg.log; cat > ~/.bash_history' <<'END'
  uptime
  df -h
  systemctl status kubelet
  less /var/lib/kubelet/config.yaml
  exit
  apt-get update
  apt-mark showhold
  crictl images
  crictl rmi --prune
  exit
  cat /etc/fstab
  iptables -S | wc -l
  ls /etc/kubernetes/manifests
  systemctl restart kubelet
  journalctl -u kubelet -n 20
  exit
  END
  done
alerts:
- name: UserRequestsFailing
  expr: sum(rate(user_requests_total{code!~"[23].."}[45s])) / sum(rate(user_requests_total[45s])) > 0.05
  for: 30s
  severity: critical
  summary: "{{ $value | humanizePercentage }} of users' requests fail."
- name: UserRequestsSlow
  expr: >-
    1 - sum(rate(user_request_duration_seconds_bucket{le="0.5"}[45s]))
    / sum(rate(user_request_duration_seconds_count[45s])) > 0.1
  for: 30s
  severity: critical
  summary: "{{ $value | humanizePercentage }} of users' requests take more than 500 ms."
- name: MemoryHigh
  expr: >-
    max by (namespace, pod) (container_memory_working_set_bytes{namespace!~"kube-system|monitoring|argocd"})
    / max by (namespace, pod) (kube_pod_container_resource_limits{resource="memory"}) > 0.6
  severity: warning
  summary: "{{ $labels.namespace }}/{{ $labels.pod }} uses {{ $value | humanizePercentage }} of its memory limit."
- name: RolloutStuck
  expr: >-
    max by (namespace, workload) (label_replace(kube_deployment_status_replicas - kube_deployment_status_replicas_updated,
    "workload", "$1", "deployment", "(.*)") or label_replace(kube_statefulset_replicas
    - kube_statefulset_status_replicas_updated, "workload", "$1", "statefulset", "(.*)")) > 0
  for: 1m
  severity: warning
  summary: "The rollout of {{ $labels.namespace }}/{{ $labels.workload }} has not finished. Pods still to replace: {{ $value }}."
- name: ReplicasMissing
  expr: >-
    max by (namespace, deployment) (kube_deployment_spec_replicas{namespace!~"experiments|staging|tools|kube-system"}
    - kube_deployment_status_replicas_available) > 0
  for: 1m
  severity: warning
  summary: "{{ $labels.namespace }}/{{ $labels.deployment }} lacks {{ $value }} of its replicas."
- name: NodeUnhealthy
  expr: >-
    max by (node) (kube_node_status_condition{condition="Ready", status!="true"}
    or kube_node_status_condition{condition=~".+Pressure", status="true"}) > 0
  for: 15s
  severity: critical
  summary: "{{ $labels.node }} is unhealthy, and takes no new Pods."
- name: DrainStuck
  expr: >-
    count by (node) (kube_pod_info{created_by_kind=~"ReplicaSet|StatefulSet"}
    and on (node) kube_node_spec_unschedulable == 1) > 0
  for: 1m
  severity: warning
  summary: "{{ $labels.node }} is cordoned, but not drained. Pods still to move: {{ $value }}."
- name: APIRequestsFailing
  expr: >-
    max(absent(up{job="apiserver"} == 1) and on () count_over_time(up{job="apiserver"}[1h])
    or (sum(irate(apiserver_request_total{code=~"5.."}[3m])) or vector(0)) / sum(irate(apiserver_request_total[3m]))) > 0.05
  severity: critical
  summary: "{{ $value | humanizePercentage }} of requests to the Kubernetes API fail."
# If one of these alerts paged the learner, service counts as restored once both have resolved.
userAlerts:
  firing:
    UserRequestsFailing: Users' requests are failing.
    UserRequestsSlow: More than 10% of users' requests take over 500 ms.
  waiting: No alert about users' requests is firing now. That must last for about a minute.
mitigations:
- Deployment|StatefulSet|DaemonSet|CronJob|Pod|Service|Ingress|HTTPRoute|ConfigMap|HorizontalPodAutoscaler|Node/*
- Application|ResourceQuota|LimitRange|PodDisruptionBudget|ValidatingWebhookConfiguration|MutatingWebhookConfiguration/*
- ValidatingAdmissionPolicyBinding/*
- Pod/* handmade
committed:
- expect: >-
    objects('Application', '', 'argocd').exists(a, a.metadata.name == '<<product>>'
    && a.spec.?syncPolicy.?automated.hasValue() && a.spec.syncPolicy.automated.?enabled.orValue(true))
  say: Argo CD must deploy each commit again. Run `argocd app set <<product>> --sync-policy automated --auto-prune`.
- expect: >-
    objects('Application', '', 'argocd').exists(a, a.?status.?sync.?status.orValue('') == 'Synced'
    && a.status.sync.revision == gitHead('<<product>>').id)
  say: >-
    The cluster differs from Git, as `argocd app diff <<product>>` shows. Push your fix. If Git is already right,
    run `argocd app sync <<product>>`; if it is not, a sync brings the fault back.
# These come before any other feedback.
warnings:
- when: >-
    !gitHead('<<product>>').author.endsWith(' Team') && objects('Application', '', 'argocd').exists(a,
    a.status.?conditions.orValue([]).exists(c, c.type.endsWith('Error'))
    || a.status.operationState.phase != 'Succeeded' && a.status.operationState.?retryCount.orValue(0) > 0)
  say: Argo CD has not been able to deploy your commit. `argocd app get <<product>>` says why.
authors:
- Product Team <product@example.com>
- Backend Team <backend@example.com>
- Platform Team <platform@example.com>
- Reliability Team <reliability@example.com>
features:
- update the HTTP library
- rebuild on the patched base image
- remove a deprecated setting
- handle empty input
- tidy up the startup code
- correct the rounding of dates
- upgrade the JSON parser
- drop unused dependencies
- support longer identifiers
- fix a rare race at shutdown
- validate settings earlier
- use the new logging library
notes:
- "Platform team: the inventory scan of <<node>> has finished."
- "Platform team: we renewed the SSH keys for the bastion host."
- "Platform team: the staging cluster is being upgraded."
- "Platform team: the registry's cleanup of untagged images is running."
- "Platform team: <<node>> will get new firmware next week."
- "Security team: the monthly scan of all images has started."
- "Security team: we removed the accounts of former contractors."
- "Network team: the office VPN moves to a new gateway today."
- "Network team: we lowered the TTL of the public DNS records."
- "Data team: the warehouse is rebuilding its indexes."
- "Marketing: the newsletter goes out this afternoon."
- "Marketing: our new video is online."
- "Marketing: a discount code went out to returning customers."
- "Marketing: we present at a conference today."
- "Marketing: the search ads are running again."
- "Support: one customer could not log in. It was a wrong password."
- "Backend team: a load test of <<name>> is running in staging."
- "Product team: the next release of <<name>> is in review."
- "Cloud provider: the billing console is unavailable for some customers."
- "Reliability team: the dashboards have moved to a new folder."
- "Platform team: <<node>> now sends its logs to the new collector."
- "Platform team: the workers use other time servers from today."
- "Platform team: we took a snapshot of etcd for the restore test."
- "Platform team: the new machine image is ready, for nodes that join from now on."
- "Platform team: we cleaned up old container images on <<node>>."
- "Security team: we are comparing <<node>> with the hardening benchmark."
- "Security team: the certificate of the internal wiki was replaced."
- "Security team: we are reviewing the roles in <<namespace>>."
- "Security team: the penetration test begins this week."
- "Network team: flow logs are now on for the cluster's subnet."
- "Network team: we deleted firewall rules that had no traffic for a year."
- "Network team: the link to the old data centre is being shut down."
- "Data team: the quarterly export has started."
- "Data team: we moved the reporting database to a larger machine."
- "Support: a large customer starts their trial today."
- "Support: someone asked whether <<title>> has a rate limit."
- "Backend team: we are profiling <<name>> this afternoon."
- "Backend team: the build servers have a new compiler version."
- "Product team: the new mobile app is in the stores."
- "Cloud provider: maintenance of load balancers in this region is complete."
- "Cloud provider: new disks in another region take longer than usual to create."
- "Cloud provider: your quota of addresses has been raised."
- "Reliability team: next month's on-call schedule is out."
- "Reliability team: we are trying a new uptime checker."
