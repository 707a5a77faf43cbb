import { browserActors, browserLines } from "./browser.ts"
import { evidenceLines } from "./evidence.ts"
import { explanationLines } from "./explanations.ts"
import { faultLines } from "./fault-lines.ts"
import { requestLines } from "./requests.ts"
import { solutionLines } from "./solution.ts"

/** The attributions of those `objectLines` that have one. The event log shows this name before the line. */
const objectActors = {
  "http/request": "{{client}}",
  "http/request_unnamed": "An API client",
  "terminal/line": "You",
  "terminal/type": "You",
  "terminal/eof": "You",
  "terminal/interrupt": "You",
  "terminal/edited": "You",
  "terminal/downloaded": "You",
  "pod/scheduled": "Scheduler",
  "pod/running": "kubelet",
  "pod/ready": "kubelet",
  "pod/completed": "kubelet",
  "pod/failed": "kubelet",
  "pod/restarted": "kubelet",
  "pod/waiting": "kubelet",
  "pod/not-ready": "kubelet",
  "pod/not-ready_node": "Node lifecycle controller",
  "replicaset/too-few": "ReplicaSet controller",
  "replicaset/too-many": "ReplicaSet controller",
  "replicaset/scaled": "Deployment controller",
  "taint-eviction/not-tolerated": "Taint eviction controller",
  "workload/released": "API server",
  "deployment/complete": "Deployment controller",
  "deployment/stuck": "Deployment controller",
  "deployment/unavailable": "Deployment controller",
  "service/endpoints": "EndpointSlice controller",
  "namespace/gone": "Namespace controller",
  "etcd/leaderless": "etcd",
  "etcd/led": "etcd",
  "etcd/candidate": "etcd",
  "etcd/elected": "etcd",
} as const

/** Event log lines about API objects and etcd, and about commands and requests from the learner's laptop. */
const objectLines = {
  "http/request": "sent {{method}} {{path}}",
  "http/request_unnamed": "sent {{method}} {{path}}",
  "terminal/line": "ran {{line}}",
  "terminal/type": "sent input to the command running on {{host}}.",
  "terminal/eof": "pressed Ctrl-D (end of input) on {{host}}.",
  "terminal/interrupt": "pressed Ctrl-C on {{host}}.",
  "terminal/edited": "saved in or closed the editor opened by a command on {{host}}.",
  "terminal/downloaded": "downloaded a file for a command on {{host}}.",
  "pod/created": "Pod {{name}} created.",
  "pod/scheduled": "Pod {{name}} assigned to {{node}}.",
  "pod/running": "Pod {{name}} is running on {{node}}.",
  "pod/ready": "Pod {{name}} is ready.",
  "pod/not-ready": "Pod {{name}} is no longer ready.",
  "pod/not-ready_node": "Pod {{name}} is marked not ready because its node is unreachable.",
  "pod/completed": "Pod {{name}} completed.",
  "pod/failed": "Pod {{name}} failed: {{reason}}. {{message}}",
  "pod/restarted": "Container {{container}} in Pod {{name}} restarted (restart {{count}}).",
  "pod/waiting": "Container {{container}} in Pod {{name}} is waiting: {{reason}}. {{message}}",
  "pod/deleting": "Pod {{name}} is terminating, with a grace period of {{seconds}} s.",
  "pod/gone": "Pod {{name}} deleted.",
  "replicaset/too-few_first_one": "{{name}} has 0 of {{count}} desired Pod, so the controller creates {{missing}}.",
  "replicaset/too-few_first_other": "{{name}} has 0 of {{count}} desired Pods, so the controller creates {{missing}}.",
  "replicaset/too-few_one":
    "{{name}} has {{present}} of {{count}} desired Pods, so the controller reconciles it by creating one.",
  "replicaset/too-few_more":
    "{{name}} has {{present}} of {{count}} desired Pods, so the controller reconciles it by creating {{missing}}.",
  "replicaset/too-few": "{{name}} is below its desired replica count, so the controller creates {{missing}} more.",
  "replicaset/too-many_one": "{{name}} has more than its {{count}} desired Pod, so the controller deletes {{surplus}}.",
  "replicaset/too-many_other":
    "{{name}} has more than its {{count}} desired Pods, so the controller deletes {{surplus}}.",
  "replicaset/scaled_one": "ReplicaSet {{name}} scaled from {{from}} to {{count}} replica.",
  "replicaset/scaled_other": "ReplicaSet {{name}} scaled from {{from}} to {{count}} replicas.",
  "taint-eviction/not-tolerated":
    "Pod {{name}} is evicted: its toleration for a NoExecute taint on {{node}} is missing or has expired.",
  "taint-eviction/not-tolerated_time":
    "Pod {{name}} is evicted: its {{seconds}} s toleration for {{taint}} on {{node}} has expired.",
  "workload/released": "{{kind}} {{name}} has a new Pod template.",
  "workload/released_images": "{{kind}} {{name}} has a new Pod template, with {{images}}.",
  "deployment/complete": "Deployment {{name}} is available: {{ready}}/{{replicas}} replicas ready.",
  "deployment/stuck": "Deployment {{name}} is not progressing: {{reason}}.",
  "deployment/unavailable": "Deployment {{name}} does not have minimum availability.",
  "service/endpoints_one": "Service {{service}} has {{count}} ready endpoint.",
  "service/endpoints_other": "Service {{service}} has {{count}} ready endpoints.",
  "service/endpoints_none": "Service {{service}} has no ready endpoints.",
  "etcd/leaderless":
    "Quorum lost: the member on {{host}} cannot reach {{silent}}. Raft needs {{needed}} of {{count}} members to commit a write, so Nodes and Pods keep their last recorded status.",
  "etcd/candidate": "The member on {{host}} started a Raft election for term {{term}}.",
  "etcd/elected": "The member on {{host}} was elected leader for term {{term}} with {{votes}} of {{size}} votes.",
  "etcd/led": "Quorum restored: the member on {{leader}} is the Raft leader, and writes can be committed again.",
  "namespace/terminating": "Namespace {{name}} is terminating. All objects in it will be deleted.",
  "namespace/gone": "Namespace {{name}} and all its objects deleted.",
} as const

/** Who each of the `faultLines` is attributed to. Lines about goals have no attribution. */
const faultActors = Object.fromEntries(
  Object.keys(faultLines)
    .filter((say) => !say.startsWith("play/goal"))
    .map((say) => [say, "The scenario"]),
) as { readonly [K in keyof typeof faultLines]?: "The scenario" }

/** The attributions and, below them, the event log lines for the user's inputs to a scenario. */
const scenarioActors = {
  "play/start": "You",
  "play/mark": "You",
  "play/answer": "You",
  "play/answer_doneFor": "You",
  "play/check": "You",
  "play/hint": "You",
  "play/submit": "You",
  "play/reveal": "You",
  "play/update": "You",
  "play/fault": "You",
  "play/recover": "You",
  "play/recovered_user": "You",
  "play/end": "You",
} as const

const scenarioLines = {
  "play/start": "started a lesson or scenario.",
  "play/mark": "reached a checkpoint.",
  "play/answer": "submitted an answer.",
  "play/answer_doneFor": "asked Orrery to do a task.",
  "play/check": "asked for a check.",
  "play/hint": "used a hint.",
  "play/submit": "submitted the tasks for grading.",
  "play/reveal": "revealed the hidden faults.",
  "play/update": "continued with an updated version of the lesson.",
  "play/fault": "injected a fault.",
  "play/recover": "ended a fault.",
  "play/recovered_user": 'ended the fault "$t(scenario>fault>{{kind}})" on {{on}}.',
  "play/end": "ended the run.",
} as const

/** The attributions and, below them, the event log lines for simulated user traffic. */
const trafficActors = { "traffic/start": "You", "traffic/stop": "You", "traffic/rate": "You" } as const

const trafficLines = {
  "traffic/start": "started sending {{rate}} req/s to {{target}}.",
  "traffic/stop": "stopped traffic flow {{id}}.",
  "traffic/rate": "set traffic flow {{id}} to {{rate}} req/s.",
} as const

/** The attributions and, below them, the event log lines for adding and removing machines. */
const topologyActors = {
  "topology/add-node": "You",
  "topology/remove-node": "You",
  "topology/remove-zone": "You",
} as const

const topologyLines = {
  "topology/add-node": "added a machine in {{zone}}. After it boots, its kubelet registers a Node.",
  "topology/remove-node":
    "removed the machine {{node}}. Its Node object remains until you or a cloud controller manager deletes it.",
  "topology/remove-zone":
    "removed all machines in {{zone}}. Their Node objects remain until you or a cloud controller manager deletes them.",
} as const

/**
 * The component, user or scenario that an event log line is attributed to, by the line's key. Some lines have no
 * attribution.
 */
export const noticed = {
  ...topologyActors,
  ...trafficActors,
  ...browserActors,
  ...objectActors,
  ...scenarioActors,
  ...faultActors,
  "node/unknown": "Node lifecycle controller",
  "node/not-ready": "kubelet",
  "node/ready": "kubelet",
  "node/registered": "kubelet",
  "node/taint-added_cloud": "Cloud controller manager",
  "node/taint-removed_cloud": "Cloud controller manager",
  "cloud-node-lifecycle/gone": "Cloud controller manager",
  "cloud-node-lifecycle/stopped": "Cloud controller manager",
  "node/taint-added_autoscaler": "Cluster autoscaler",
  "node/taint-removed_autoscaler": "Cluster autoscaler",
  "cluster-autoscaler/scale-up": "Cluster autoscaler",
  "cluster-autoscaler/unneeded": "Cluster autoscaler",
  "cluster-autoscaler/terminate": "Cluster autoscaler",
  "cloud-service/publish": "Cloud controller manager",
  "git/pushed": "Git server",
  "git/deleted": "Git server",
  "git/refused": "Git server",
  "git/ci-started": "Git server",
  "git/ci-succeeded": "Git server",
  "git/ci-failed": "Git server",
  "node/taint-added": "Node lifecycle controller",
  "node/taint-removed": "Node lifecycle controller",
  "lease/leader": "Leader election",
  "lease/released": "Leader election",
  "event/normal": "{{component}}",
  "event/warning": "{{component}}",
  "host/crash": "You",
  "host/hang": "You",
  "host/resume": "You",
  "host/restart": "You",
  "host/reimage": "You",
  "process/kill": "You",
  "process/stop": "You",
  "process/start": "You",
  "process/hang": "You",
  "process/resume": "You",
  "link/partition": "You",
  "link/heal": "You",
} as const

/**
 * All event log lines and the sentences of "Why?" explanations, by the key that the simulation emits for them. The
 * sentence of a cause is beside its rule, in `teaching/diagnosis/`.
 */
export const line = {
  ...topologyLines,
  ...trafficLines,
  ...browserLines,
  ...objectLines,
  ...scenarioLines,
  ...faultLines,
  "control-plane/up": "The control plane is up.",
  "host/crash": "crashed the machine {{host}}.",
  "host/hang": "froze the machine {{host}}.",
  "host/resume": "resumed the machine {{host}}.",
  "host/reimage": "re-imaged the machine {{host}}.",
  "host/restart": "restarted the machine {{host}}.",
  "process/kill": "killed {{process}} on {{host}}.",
  "process/stop": "stopped {{process}} on {{host}}.",
  "process/start": "started {{process}} on {{host}}.",
  "process/hang": "froze {{process}} on {{host}}.",
  "process/resume": "resumed {{process}} on {{host}}.",
  "link/partition": "disconnected {{host}} from the network.",
  "link/heal": "reconnected {{host}} to the network.",
  "node/registered": "Node {{name}} registered.",
  "node/ready": "Node {{name}} is Ready.",
  "node/not-ready": "Node {{name}} is NotReady: {{reason}}.",
  "node/unknown":
    "Node {{name}} did not renew its Lease within the grace period, so its Ready condition is Unknown. The control plane cannot tell a crash from a network partition.",
  "node/unknown_since":
    "Node {{name}} last renewed its Lease at {{renewed}} and the grace period has expired, so its Ready condition is Unknown. The control plane cannot tell a crash from a network partition.",
  "skip/nothing_busy": "No activity in {{minutes}} minutes of simulated time.",
  "skip/nothing": "No notable events in {{minutes}} minutes of simulated time.",
  "node/taint-added": "Taint {{taint}} added to {{name}}.",
  "node/taint-added_autoscaler": "Taint {{taint}} added to {{name}}.",
  "node/taint-removed_autoscaler": "Taint {{taint}} removed from {{name}}.",
  "node/taint-added_cloud": "Taint {{taint}} added to {{name}}.",
  "node/taint-removed_cloud": "Taint {{taint}} removed from {{name}}.",
  "node/taint-removed": "Taint {{taint}} removed from {{name}}.",
  "node/removed": "Node {{name}} deleted.",
  "lease/leader": "{{component}} on {{holder}} is now the leader.",
  "lease/released": "{{component}} released its leader Lease.",
  "event/normal": "{{message}} ({{kind}} {{name}}, {{reason}})",
  "event/warning": "{{message}} ({{kind}} {{name}}, {{reason}})",
  ...evidenceLines,
  ...solutionLines,
  ...requestLines,
  ...explanationLines,
} as const
