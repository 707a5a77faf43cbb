import { describe, expect, it } from "vitest"
import type { JsonObject } from "../core/base/json.ts"
import { seconds, type Micros } from "../core/base/time.ts"
import type { DecisionRecord } from "../kubernetes/scheduler/decisions.ts"
import { blockersOf } from "../teaching/diagnosis/blockers.ts"
import type { Reason } from "../teaching/diagnosis/cause.ts"
import type { ClusterSnapshot, MachineState, ProcessState } from "../teaching/diagnosis/facts/snapshot.ts"
import { keyOf } from "../teaching/diagnosis/rule.ts"
import { openCatalogue } from "./catalogue.ts"
import { formatLine } from "./format.ts"

openCatalogue()

const epochMicros = Date.parse("2026-01-01T12:00:00Z") * 1000
/** Every case is evaluated ten minutes after the start. */
const now = seconds(600)
const at = (clock: string): string => `2026-01-01T12:${clock}Z`

const process = (name: string, rest: Partial<ProcessState> = {}): ProcessState => ({
  name,
  condition: "running",
  ...rest,
})
const controlPlane = (change: Readonly<Record<string, Partial<ProcessState>>> = {}): MachineState => ({
  name: "control-plane",
  condition: "up",
  cut: false,
  processes: ["etcd", "kube-apiserver"]
    .map((name) => process(name, change[name]))
    .concat(
      ["kube-controller-manager", "kube-scheduler"].map((name) => process(name, { leads: true, ...change[name] })),
    ),
})
const worker = (rest: Partial<MachineState> = {}): MachineState => ({
  name: "node-1",
  condition: "up",
  cut: false,
  processes: [process("kubelet")],
  ...rest,
})

interface Scene {
  readonly objects: readonly JsonObject[]
  readonly machines?: readonly MachineState[]
  readonly decision?: Partial<DecisionRecord>
}

function snapshotOf({ objects, machines = [controlPlane(), worker()], decision }: Scene): ClusterSnapshot {
  const all = new Map([...world, ...objects].map((object) => [keyOf(object), object]))
  return {
    now,
    epochMicros,
    machines,
    object: (key) => all.get(key),
    list: (plural, namespace) =>
      [...all]
        .filter(([key]) => key.startsWith(namespace === undefined ? `${plural}/` : `${plural}/${namespace}/`))
        .map(([, object]) => object),
    refusal: () => undefined,
    decision: () =>
      decision &&
      ({
        number: 0,
        at: seconds(30),
        pod: "",
        node: "",
        message: "",
        nominated: "",
        victims: [],
        feasible: [],
        scores: [],
        totals: [],
        rejections: {},
        ...decision,
      } as DecisionRecord),
  }
}

/** Formats a tree of reasons as indented lines, each with its start time and sentence. */
function formatReasons(reasons: readonly Reason[], depth = 0): readonly string[] {
  return reasons.flatMap((reason) => {
    const { who, what } = formatLine(reason)
    return [
      `${"  ".repeat(depth)}${reason.since === undefined ? "" : `${reason.since / 1_000_000} s: `}${who}${what}`,
      ...formatReasons(reason.reasons, depth + 1),
    ]
  })
}

const why = (key: string, scene: Scene): readonly string[] => formatReasons(blockersOf(key, snapshotOf(scene)))

const lease = (namespace: string, name: string, renewTime: string, holderIdentity = name): JsonObject => ({
  apiVersion: "coordination.k8s.io/v1",
  kind: "Lease",
  metadata: { namespace, name },
  spec: { holderIdentity, renewTime, leaseDurationSeconds: 40 },
})
const node = (rest: JsonObject = {}, ready: JsonObject = { status: "True" }): JsonObject => ({
  apiVersion: "v1",
  kind: "Node",
  metadata: { name: "node-1" },
  spec: {},
  status: { conditions: [{ type: "Ready", lastTransitionTime: at("09:00"), ...ready }] },
  ...rest,
})
const world: readonly JsonObject[] = [
  lease("kube-node-lease", "node-1", at("09:55.500000")),
  lease("kube-system", "kube-scheduler", at("08:00.000000"), "control-plane_1"),
  lease("kube-system", "kube-controller-manager", at("08:20.000000"), "control-plane_2"),
  node(),
]

interface PodParts {
  readonly name?: string
  readonly metadata?: JsonObject
  readonly spec?: JsonObject
  readonly status?: JsonObject
}
const pod = ({ name = "web-1", metadata = {}, spec = {}, status = {} }: PodParts = {}): JsonObject => ({
  apiVersion: "v1",
  kind: "Pod",
  metadata: {
    name,
    namespace: "default",
    uid: `uid-${name}`,
    labels: { app: "web" },
    creationTimestamp: at("00:20"),
    ...metadata,
  },
  spec: { nodeName: "node-1", containers: [{ name: "nginx", image: "ngnix" }], ...spec },
  status: { phase: "Pending", ...status },
})
const notReady = (...containerStatuses: readonly JsonObject[]): JsonObject => ({
  phase: "Running",
  conditions: [
    { type: "PodScheduled", status: "True", lastTransitionTime: at("00:21") },
    { type: "Ready", status: "False", lastTransitionTime: at("00:22") },
  ],
  containerStatuses,
})
const waiting = (reason: string, message = "", rest: JsonObject = {}): JsonObject =>
  notReady({
    name: "nginx",
    image: "ngnix",
    ready: false,
    restartCount: 0,
    state: { waiting: { reason, message } },
    ...rest,
  })
const event = (about: string, reason: string, message: string, lastTimestamp: string, count = 1): JsonObject => ({
  apiVersion: "v1",
  kind: "Event",
  metadata: { namespace: "default", name: `${about}.${reason}` },
  involvedObject: { uid: `uid-${about}` },
  reason,
  message,
  firstTimestamp: count > 1 ? at("00:40") : lastTimestamp,
  lastTimestamp,
  count,
})
const unbound = (rest: JsonObject = {}, status: JsonObject = {}): JsonObject =>
  pod({ spec: { nodeName: "", ...rest }, status })
const readyPod = (name = "web-1"): JsonObject =>
  pod({ name, status: { phase: "Running", conditions: [{ type: "Ready", status: "True" }] } })
const owner = (uid: string): JsonObject => ({ ownerReferences: [{ uid, controller: true, blockOwnerDeletion: true }] })
const deleting = (clock: string, rest: JsonObject = {}): JsonObject => ({ deletionTimestamp: at(clock), ...rest })

type Case = readonly [what: string, key: string, scene: Scene, lines: readonly string[]]
const webPod = "pods/default/web-1"

const pending: readonly Case[] = [
  [
    "a scheduling gate",
    webPod,
    { objects: [unbound({ schedulingGates: [{ name: "example.com/quota" }] })] },
    ["20 s: web-1 cannot be scheduled until its scheduling gates are removed: example.com/quota."],
  ],
  [
    "another scheduler",
    webPod,
    { objects: [unbound({ schedulerName: "mine" })] },
    ["20 s: web-1 sets schedulerName to mine, but no such scheduler is running."],
  ],
  [
    "each node's rejection, with its plugin",
    webPod,
    {
      objects: [
        unbound({}, { conditions: [{ type: "PodScheduled", status: "False", lastTransitionTime: at("00:21") }] }),
      ],
      decision: {
        message: "0/2 nodes are available: 1 Insufficient cpu, 1 node(s) were unschedulable.",
        rejections: {
          "node-1": { code: "Unschedulable", plugin: "NodeResourcesFit", reasons: ["Insufficient cpu"] },
          "node-2": {
            code: "UnschedulableAndUnresolvable",
            plugin: "NodeUnschedulable",
            reasons: ["node(s) were unschedulable"],
          },
        },
      },
    },
    [
      "21 s: The scheduler found no node for web-1: 0/2 nodes are available: 1 Insufficient cpu, 1 node(s) were unschedulable.",
      "  node-1: Insufficient cpu (NodeResourcesFit)",
      "  node-2: node(s) were unschedulable (NodeUnschedulable)",
    ],
  ],
  [
    "a preemption in progress",
    webPod,
    {
      objects: [unbound()],
      decision: { message: "0/1 nodes are available.", nominated: "node-1", victims: ["default/low"] },
    },
    [
      "30 s: The scheduler found no node for web-1: 0/1 nodes are available.",
      "  The scheduler is preempting a Pod on node-1: default/low must terminate first.",
    ],
  ],
  [
    "the PodScheduled condition after a scheduler restart",
    webPod,
    {
      objects: [
        unbound(
          {},
          {
            conditions: [
              {
                type: "PodScheduled",
                status: "False",
                message: "0/1 nodes are available.",
                lastTransitionTime: at("00:21"),
              },
            ],
          },
        ),
      ],
    },
    ["21 s: The scheduler found no node for web-1: 0/1 nodes are available."],
  ],
  [
    "a decision that is not written yet",
    webPod,
    { objects: [unbound()], decision: { node: "node-1" } },
    ["30 s: The scheduler selected node-1 for web-1 and is waiting for the API server to confirm the binding."],
  ],
  ["its turn", webPod, { objects: [unbound()] }, ["20 s: web-1 is waiting in the scheduling queue."]],
  [
    "a scheduler that is stopped",
    webPod,
    { objects: [unbound()], machines: [controlPlane({ "kube-scheduler": { condition: "stopped", leads: false } })] },
    [
      "480 s: web-1 cannot be scheduled because the scheduler is unavailable.",
      "  480 s: kube-scheduler on control-plane is stopped.",
    ],
  ],
  [
    "a scheduler that does not lead yet",
    webPod,
    { objects: [unbound()], machines: [controlPlane({ "kube-scheduler": { leads: false } })] },
    [
      "480 s: web-1 cannot be scheduled because the scheduler is unavailable.",
      "  480 s: kube-scheduler on control-plane is on standby until the leader Lease expires. control-plane holds it and last renewed it at 12:08:00.",
    ],
  ],
  [
    "an API server that is frozen",
    webPod,
    { objects: [unbound()], machines: [controlPlane({ "kube-apiserver": { condition: "hung" } })] },
    ["web-1 cannot be scheduled because the scheduler is unavailable.", "  kube-apiserver on control-plane is frozen."],
  ],
]

const pull = 'Back-off pulling image "ngnix": ErrImagePull: docker.io/library/ngnix:latest: not found.'
const bound: readonly Case[] = [
  ["nothing if it is ready", webPod, { objects: [readyPod()] }, []],
  [
    "a machine that is off",
    webPod,
    {
      objects: [readyPod(), lease("kube-node-lease", "node-1", at("09:30.000000"))],
      machines: [controlPlane(), worker({ condition: "down" })],
    },
    [
      "570 s: The status of web-1 is stale: the kubelet on node-1 is not reporting.",
      "  570 s: The kubelet on node-1 has not renewed its Lease since 12:09:30.",
      "    The machine node-1 is off. The control plane sees only missed heartbeats.",
    ],
  ],
  [
    "a machine that was re-imaged",
    webPod,
    { objects: [pod()], machines: [controlPlane(), worker({ joining: true })] },
    [
      "595.5 s: The status of web-1 is stale: the kubelet on node-1 is not reporting.",
      "  595.5 s: The kubelet on node-1 has not renewed its Lease since 12:09:55.",
      "    node-1 was re-imaged and has not joined again. kubeadm join is refused until the old Node is NotReady, which takes about a minute. Each attempt is in /var/log/cloud-init-output.log on the machine.",
    ],
  ],
  [
    "a kubelet that is stopped",
    webPod,
    {
      objects: [pod()],
      machines: [controlPlane(), worker({ processes: [process("kubelet", { condition: "stopped" })] })],
    },
    [
      "595.5 s: The status of web-1 is stale: the kubelet on node-1 is not reporting.",
      "  595.5 s: The kubelet on node-1 has not renewed its Lease since 12:09:55.",
      "    The kubelet on node-1 is stopped.",
    ],
  ],
  [
    "a missing node",
    webPod,
    { objects: [pod({ spec: { nodeName: "node-9" } })] },
    ["web-1 is bound to Node node-9, which does not exist."],
  ],
  [
    "a missing image, with the error, the attempts and the next retry",
    webPod,
    {
      objects: [
        pod({ status: waiting("ImagePullBackOff", pull) }),
        event("web-1", "Failed", 'Failed to pull image "ngnix": not found', at("09:20"), 3),
      ],
    },
    [
      "560 s: Image ngnix for container nginx could not be pulled. The kubelet tried 3 times, most recently at 12:09:20, and is backing off until 12:10:00. Error: docker.io/library/ngnix:latest: not found.",
    ],
  ],
  [
    "a corrected image, whose status still has the old error",
    webPod,
    {
      objects: [
        pod({
          spec: { containers: [{ name: "nginx", image: "nginx" }] },
          status: waiting("ImagePullBackOff", pull, { image: "nginx" }),
        }),
      ],
    },
    [expect.stringContaining("starting")],
  ],
  [
    "an invalid image name",
    webPod,
    { objects: [pod({ status: waiting("InvalidImageName", "couldn't parse") })] },
    ["Image ngnix for container nginx is unavailable, and the kubelet will not pull it: couldn't parse"],
  ],
  [
    "a missing ConfigMap",
    webPod,
    {
      objects: [
        pod({ status: waiting("CreateContainerConfigError", 'configmap "settings" not found') }),
        event("web-1", "Failed", 'Error: configmap "settings" not found', at("09:00"), 9),
      ],
    },
    ['540 s: The kubelet cannot start nginx: CreateContainerConfigError. configmap "settings" not found'],
  ],
  [
    "a crash loop: exit code, and when it is started again",
    webPod,
    {
      objects: [
        pod({
          status: waiting("CrashLoopBackOff", "back-off 1m20s restarting failed container=nginx pod=web-1", {
            restartCount: 4,
            lastState: { terminated: { exitCode: 137, reason: "OOMKilled", finishedAt: at("09:10") } },
          }),
        }),
      ],
    },
    [
      "550 s: Container nginx in web-1 exited with code 137 (OOMKilled). Restart count: 4. The kubelet is backing off for 80 s and will restart it at 12:10:30.",
    ],
  ],
  [
    "a kill after a failed liveness probe",
    webPod,
    {
      objects: [
        pod({
          status: waiting("CrashLoopBackOff", "", {
            lastState: { terminated: { exitCode: 0, reason: "Completed", finishedAt: at("09:10") } },
          }),
        }),
        event("web-1", "Killing", "Container nginx failed liveness probe, will be restarted", at("09:09")),
        event("web-1", "Unhealthy", "Liveness probe failed: HTTP probe failed with statuscode: 500", at("09:08"), 3),
      ],
    },
    [
      "550 s: Container nginx in web-1 exited with code 0 (Completed). Restart count: 0.",
      "  549 s: The kubelet killed container nginx because its liveness probe failed: Liveness probe failed: HTTP probe failed with statuscode: 500",
    ],
  ],
  [
    "a readiness probe, and how often it has failed",
    webPod,
    {
      objects: [
        pod({
          spec: { containers: [{ name: "nginx", readinessProbe: {} }] },
          status: notReady({
            name: "nginx",
            ready: false,
            started: true,
            state: { running: { startedAt: at("00:30") } },
          }),
        }),
        event("web-1", "Unhealthy", "Readiness probe failed: HTTP probe failed with statuscode: 404", at("09:58"), 57),
      ],
    },
    [
      "40 s: Container nginx is running, but its readiness probe has failed 57 times: Readiness probe failed: HTTP probe failed with statuscode: 404",
    ],
  ],
  [
    "a startup probe that has not passed",
    webPod,
    {
      objects: [
        pod({
          spec: { containers: [{ name: "nginx", startupProbe: {}, readinessProbe: {} }] },
          status: notReady({
            name: "nginx",
            ready: false,
            started: false,
            state: { running: { startedAt: at("09:30") } },
          }),
        }),
      ],
    },
    ["570 s: Container nginx is running, but its startup probe has not succeeded yet."],
  ],
  [
    "an init container, and what blocks it",
    webPod,
    {
      objects: [
        pod({
          spec: { initContainers: [{ name: "wait", image: "busybox" }] },
          status: {
            ...waiting("PodInitializing"),
            initContainerStatuses: [
              {
                name: "wait",
                image: "busybox",
                state: { waiting: { reason: "CrashLoopBackOff" } },
                lastState: { terminated: { exitCode: 1, reason: "Error", finishedAt: at("09:00") } },
                restartCount: 2,
              },
            ],
          },
        }),
      ],
    },
    [
      "web-1 is waiting for init container wait before its other containers can start.",
      "  540 s: Container wait in web-1 exited with code 1 (Error). Restart count: 2.",
    ],
  ],
  [
    "a volume that can't be mounted",
    webPod,
    {
      objects: [
        pod({ status: waiting("ContainerCreating") }),
        event(
          "web-1",
          "FailedMount",
          'MountVolume.SetUp failed for volume "settings" : configmap "settings" not found',
          at("09:50"),
          6,
        ),
      ],
    },
    [
      '40 s: The kubelet on node-1 cannot start web-1 after 6 attempts: MountVolume.SetUp failed for volume "settings" : configmap "settings" not found',
    ],
  ],
  [
    "an image that is being pulled",
    webPod,
    {
      objects: [
        pod({ status: waiting("ContainerCreating") }),
        event("web-1", "Pulling", 'Pulling image "nginx"', at("09:50")),
      ],
    },
    ['590 s: The kubelet on node-1 is pulling an image for web-1: Pulling image "nginx"'],
  ],
  [
    "a readiness gate",
    webPod,
    {
      objects: [
        pod({
          spec: { readinessGates: [{ conditionType: "example.com/ready" }] },
          status: notReady({ name: "nginx", ready: true, state: { running: {} } }),
        }),
      ],
    },
    ["web-1 has a readiness gate, and its condition example.com/ready is not True."],
  ],
  [
    "a permanent failure",
    webPod,
    { objects: [pod({ status: { phase: "Failed", reason: "Evicted", message: "The node was low on memory." } })] },
    ["web-1 has failed and will not be restarted: Evicted. The node was low on memory."],
  ],
]

const service: JsonObject = {
  apiVersion: "v1",
  kind: "Service",
  metadata: { name: "web", namespace: "default" },
  spec: { selector: { app: "web" } },
}
const slice = (ready: boolean): JsonObject => ({
  apiVersion: "discovery.k8s.io/v1",
  kind: "EndpointSlice",
  metadata: { name: "web-x", namespace: "default", labels: { "kubernetes.io/service-name": "web" } },
  endpoints: [{ targetRef: { kind: "Pod", name: "web-1" }, conditions: { ready } }],
})
const replicaSet = (uid: string, replicas: number, status: JsonObject = {}, metadata: JsonObject = {}): JsonObject => ({
  apiVersion: "apps/v1",
  kind: "ReplicaSet",
  metadata: { name: uid, namespace: "default", uid, ...metadata },
  spec: { replicas },
  status,
})
const deployment = (spec: JsonObject, status: JsonObject, metadata: JsonObject = {}): JsonObject => ({
  apiVersion: "apps/v1",
  kind: "Deployment",
  metadata: { name: "web", namespace: "default", uid: "web", generation: 2, ...metadata },
  spec: {
    replicas: 3,
    strategy: { type: "RollingUpdate", rollingUpdate: { maxUnavailable: "25%", maxSurge: 1 } },
    ...spec,
  },
  status: { observedGeneration: 2, ...status },
})
const revision = (number: number): JsonObject => ({
  annotations: { "deployment.kubernetes.io/revision": String(number) },
  ...owner("web"),
})
const imagePod = pod({ metadata: owner("web-b"), status: waiting("ErrImagePull", "not found.") })

const hpa = (...conditions: readonly JsonObject[]): JsonObject => ({
  apiVersion: "autoscaling/v2",
  kind: "HorizontalPodAutoscaler",
  metadata: { name: "web", namespace: "default" },
  spec: { maxReplicas: 6 },
  status: { conditions },
})
const workloads: readonly Case[] = [
  [
    "a Service without a Pod: the nearest labels",
    "services/default/web",
    { objects: [service, pod({ metadata: { labels: { app: "wbe" } } })] },
    ["No Pod in default matches the selector of web: app=web. The closest match is web-1 with app=wbe."],
  ],
  [
    "a Service without a Pod: a name is a better clue than a shared key",
    "services/default/web",
    {
      objects: [
        service,
        pod({ metadata: { name: "api-1", labels: { app: "api" } } }),
        pod({ metadata: { labels: { component: "shop" } } }),
      ],
    },
    ["No Pod in default matches the selector of web: app=web. The closest match is web-1 with component=shop."],
  ],
  [
    "a Service without a Pod: no guess between unrelated Pods",
    "services/default/web",
    { objects: [service, ...["api", "db"].map((name) => pod({ metadata: { name, labels: { app: name } } }))] },
    ["No Pod in default matches the selector of web: app=web."],
  ],
  [
    "a Service without any Pod",
    "services/default/web",
    { objects: [service] },
    ["No Pod in default matches the selector of web: app=web."],
  ],
  [
    "a Service whose Pods have ended",
    "services/default/web",
    { objects: [service, pod({ status: { phase: "Succeeded" } })] },
    ["1 Pod matches the selector of web, but it has terminated."],
  ],
  [
    "a Service: the Pod behind it, and its reason",
    "services/default/web",
    { objects: [service, slice(false), pod({ status: waiting("ErrImagePull", "not found.") })] },
    ["22 s: web-1 is not ready.", "  Image ngnix for container nginx could not be pulled: not found."],
  ],
  [
    "a Service whose ready Pod is not in an EndpointSlice yet",
    "services/default/web",
    {
      objects: [service, slice(false), readyPod()],
      machines: [controlPlane({ "kube-controller-manager": { condition: "stopped" } }), worker()],
    },
    [
      "The EndpointSlice controller has not yet listed web-1 as ready.",
      "  500 s: kube-controller-manager on control-plane is stopped.",
    ],
  ],
  ["nothing for a healthy Service", "services/default/web", { objects: [service, slice(true), readyPod()] }, []],
  [
    "a stuck rollout: the new Pod, and why old Pods remain",
    "deployments/default/web",
    {
      objects: [
        deployment(
          { progressDeadlineSeconds: 600 },
          {
            replicas: 4,
            updatedReplicas: 1,
            readyReplicas: 3,
            conditions: [{ type: "Progressing", status: "True", lastUpdateTime: at("09:00") }],
          },
        ),
        replicaSet("web-a", 3, {}, revision(1)),
        replicaSet("web-b", 1, { readyReplicas: 0 }, revision(2)),
        imagePod,
      ],
    },
    [
      "540 s: The newest ReplicaSet, web-b, has 0 of 3 Pods ready.",
      "  22 s: web-1 is not ready.",
      "    Image ngnix for container nginx could not be pulled: not found.",
      "540 s: Old Pods remaining: 3. With replicas 3, maxUnavailable 25% and maxSurge 1, the rollout must wait for new Pods to become available.",
    ],
  ],
  [
    "a rollout past its deadline",
    "deployments/default/web",
    {
      objects: [
        deployment(
          { progressDeadlineSeconds: 30 },
          {
            conditions: [
              {
                type: "Progressing",
                status: "False",
                reason: "ProgressDeadlineExceeded",
                lastTransitionTime: at("09:00"),
              },
            ],
          },
        ),
      ],
    },
    [
      "540 s: The rollout of web exceeded its progress deadline of 30 s (ProgressDeadlineExceeded). The controller keeps trying.",
    ],
  ],
  [
    "a rollout by Recreate",
    "deployments/default/web",
    {
      objects: [
        deployment({ strategy: { type: "Recreate" } }, {}),
        replicaSet("web-a", 1, {}, revision(1)),
        replicaSet("web-b", 0, { readyReplicas: 0 }, revision(2)),
      ],
    },
    [
      "The newest ReplicaSet, web-b, has 0 of 3 Pods ready.",
      "web uses the Recreate strategy, so 1 old Pod must terminate first.",
    ],
  ],
  [
    "a rollout that is paused",
    "deployments/default/web",
    { objects: [deployment({ paused: true }, {})] },
    ["The rollout of web is paused. Continue it with kubectl rollout resume."],
  ],
  [
    "an autoscaler that cannot scale its target",
    "horizontalpodautoscalers/default/web",
    {
      objects: [
        hpa(
          { type: "AbleToScale", status: "True" },
          { type: "ScalingActive", status: "False", message: "no metrics", lastTransitionTime: at("09:00") },
        ),
      ],
    },
    ["540 s: web cannot scale its target: no metrics."],
  ],
  [
    "an autoscaler that waits before it takes replicas away",
    "horizontalpodautoscalers/default/web",
    { objects: [hpa({ type: "AbleToScale", status: "True", reason: "ScaleDownStabilized" })] },
    ["web is waiting for its stabilization window (five minutes by default) before scaling down."],
  ],
  [
    "an autoscaler at its limit",
    "horizontalpodautoscalers/default/web",
    { objects: [hpa({ type: "ScalingLimited", status: "True", reason: "TooManyReplicas" })] },
    ["More replicas are needed, but web is limited by maxReplicas: 6."],
  ],
  [
    "nothing for a healthy autoscaler",
    "horizontalpodautoscalers/default/web",
    { objects: [hpa({ type: "ScalingLimited", status: "True", reason: "TooFewReplicas" })] },
    [],
  ],
  [
    "a change that no controller has seen",
    "deployments/default/web",
    {
      objects: [deployment({}, { observedGeneration: 1 })],
      machines: [controlPlane({ "kube-controller-manager": { condition: "hung" } })],
    },
    [
      "500 s: The Deployment controller has not yet observed the latest spec of web.",
      "  500 s: kube-controller-manager on control-plane is frozen.",
    ],
  ],
  [
    "nothing for a Deployment in its desired state",
    "deployments/default/web",
    { objects: [deployment({}, { replicas: 3, updatedReplicas: 3, readyReplicas: 3, availableReplicas: 3 })] },
    [],
  ],
  [
    "Pods that the server refuses",
    "replicasets/default/web-b",
    {
      objects: [
        replicaSet("web-b", 2, {
          conditions: [
            {
              type: "ReplicaFailure",
              status: "True",
              reason: "FailedCreate",
              message: 'pods "web" is forbidden: exceeded quota',
              lastTransitionTime: at("05:00"),
            },
          ],
        }),
      ],
    },
    [
      "web-b has 0 of 2 desired Pods: 2 have not been created.",
      '  300 s: The API server rejected the new Pods: pods "web" is forbidden: exceeded quota',
    ],
  ],
  [
    "a StatefulSet whose first Pod keeps the others waiting",
    "statefulsets/default/db",
    {
      objects: [
        { ...replicaSet("db", 3), kind: "StatefulSet", spec: { replicas: 3, podManagementPolicy: "OrderedReady" } },
        pod({ metadata: owner("db"), status: waiting("ErrImagePull", "not found.") }),
      ],
    },
    [
      "db has 1 of 3 desired Pods: 2 have not been created.",
      "  Pods are created in order. The next one is created when web-1 is ready.",
      "22 s: web-1 is not ready.",
      "  Image ngnix for container nginx could not be pulled: not found.",
    ],
  ],
  [
    "a node that a DaemonSet excludes",
    "daemonsets/default/agent",
    {
      objects: [
        {
          apiVersion: "apps/v1",
          kind: "DaemonSet",
          metadata: { name: "agent", namespace: "default", uid: "agent" },
          spec: { template: { spec: { containers: [], nodeSelector: { disk: "ssd" } } } },
        },
      ],
    },
    ["agent runs no Pod on node-1: its Pod template does not select that node."],
  ],
  [
    "a tainted node, and one that has none yet",
    "daemonsets/default/agent",
    {
      objects: [
        {
          apiVersion: "apps/v1",
          kind: "DaemonSet",
          metadata: { name: "agent", namespace: "default", uid: "agent" },
          spec: { template: { spec: { containers: [] } } },
        },
        { ...node({ spec: { taints: [{ key: "gpu", effect: "NoSchedule" }] } }), metadata: { name: "node-2" } },
      ],
    },
    [
      "agent has 0 of 1 desired Pods: 1 has not been created.",
      "agent runs no Pod on node-2: it does not tolerate gpu:NoSchedule.",
    ],
  ],
]

const shop = (rest: JsonObject = {}): JsonObject => ({
  apiVersion: "v1",
  kind: "Namespace",
  metadata: { name: "shop", ...deleting("09:00") },
  ...rest,
})
const others: readonly Case[] = [
  [
    "a third-party finalizer",
    "configmaps/default/a",
    {
      objects: [
        {
          apiVersion: "v1",
          kind: "ConfigMap",
          metadata: { name: "a", namespace: "default", ...deleting("09:00", { finalizers: ["example.com/keep"] }) },
        },
      ],
    },
    [
      "540 s: Deletion of a is blocked until the finalizer example.com/keep is removed, normally by the controller that added it.",
    ],
  ],
  [
    "dependents that are deleted first",
    "replicasets/default/web-b",
    {
      objects: [
        replicaSet("web-b", 2, {}, deleting("09:00", { finalizers: ["foregroundDeletion"] })),
        pod({ metadata: { ...owner("web-b"), ...deleting("10:05", { deletionGracePeriodSeconds: 30 }) } }),
      ],
    },
    [
      "540 s: web-b is in foreground deletion: the garbage collector must delete 1 dependent first.",
      "  Pod web-1 still exists.",
      "    575 s: web-1 is terminating. Its grace period of 30 s ends at 12:10:05.",
    ],
  ],
  [
    "a Pod whose grace period is over",
    webPod,
    { objects: [pod({ metadata: deleting("09:59", { deletionGracePeriodSeconds: 30 }) })] },
    ["569 s: The grace period of web-1 has expired. The kubelet on node-1 is killing its containers."],
  ],
  [
    "a Pod whose kubelet does not answer",
    webPod,
    {
      objects: [pod({ metadata: deleting("09:40", { deletionGracePeriodSeconds: 30 }) })],
      machines: [controlPlane(), worker({ cut: true })],
    },
    [
      "550 s: web-1 stays Terminating until the kubelet on node-1 confirms that its containers have stopped. That kubelet is not reporting.",
      "  595.5 s: The kubelet on node-1 has not renewed its Lease since 12:09:55.",
      "    The machine node-1 is disconnected from the network. The control plane sees only missed heartbeats.",
    ],
  ],
  [
    "a namespace: what is in it, and what holds that",
    "namespaces/shop",
    {
      objects: [
        shop(),
        {
          apiVersion: "v1",
          kind: "ConfigMap",
          metadata: { name: "a", namespace: "shop", ...deleting("09:00", { finalizers: ["example.com/keep"] }) },
        },
      ],
    },
    [
      "540 s: 1 object is still in shop.",
      "  ConfigMap a still exists.",
      "    540 s: Deletion of a is blocked until the finalizer example.com/keep is removed, normally by the controller that added it.",
    ],
  ],
  [
    "a namespace whose contents can't be deleted, by its condition",
    "namespaces/shop",
    {
      objects: [
        shop({
          status: {
            conditions: [
              {
                type: "NamespaceDeletionContentFailure",
                status: "True",
                message: "Failed to delete all resource types",
                lastTransitionTime: at("09:30"),
              },
            ],
          },
        }),
      ],
    },
    [
      "570 s: The namespace controller could not delete the contents of shop: Failed to delete all resource types",
      "540 s: shop is empty. The namespace controller will finalize it when it next reconciles.",
    ],
  ],
  [
    "a namespace while no controller manager leads",
    "namespaces/shop",
    { objects: [shop()], machines: [controlPlane({ "kube-controller-manager": { leads: false } })] },
    [
      "500 s: kube-controller-manager on control-plane is on standby until the leader Lease expires. control-plane holds it and last renewed it at 12:08:20.",
    ],
  ],
  [
    "a Node without heartbeats",
    "nodes/node-1",
    {
      objects: [node({}, { status: "Unknown" }), lease("kube-node-lease", "node-1", at("08:00.000000"))],
      machines: [controlPlane(), worker({ condition: "hung" })],
    },
    [
      "480 s: The kubelet on node-1 has not renewed its Lease since 12:08:00.",
      "  The machine node-1 is frozen. The control plane sees only missed heartbeats.",
    ],
  ],
  [
    "a Node that its kubelet reports as not ready",
    "nodes/node-1",
    { objects: [node({}, { status: "False", reason: "KubeletNotReady", message: "no network yet" })] },
    ["540 s: The kubelet on node-1 reports that the node is not ready: KubeletNotReady. no network yet"],
  ],
  [
    "a Node that is back and still called Unknown",
    "nodes/node-1",
    { objects: [node({}, { status: "Unknown", message: "Kubelet stopped posting node status." })] },
    [
      "540 s: The node lifecycle controller set the Ready condition of node-1 to Unknown: Kubelet stopped posting node status.",
    ],
  ],
  [
    "an unsimulated kind",
    "podtemplates/default/db",
    {
      objects: [{ apiVersion: "v1", kind: "PodTemplate", metadata: { name: "db", namespace: "default" } }],
    },
    ["PodTemplate is not simulated: db is stored, but has no effect."],
  ],
  ["nothing for a missing object", "pods/default/nobody", { objects: [] }, []],
  ["nothing for an unknown kind", "hosts/laptop", { objects: [] }, []],
]

describe("why not: an unscheduled Pod reports", () => {
  it.each(pending)("%s", (_, key, scene, lines) => expect(why(key, scene)).toEqual(lines))
})

describe("why not: a scheduled Pod reports", () => {
  it.each(bound)("%s", (_, key, scene, lines) => expect(why(key, scene)).toEqual(lines))
})

describe("why not: a workload or Service reports", () => {
  it.each(workloads)("%s", (_, key, scene, lines) => expect(why(key, scene)).toEqual(lines))
})

describe("why not: terminating objects, Nodes and other kinds report", () => {
  it.each(others)("%s", (_, key, scene, lines) => expect(why(key, scene)).toEqual(lines))
})

it("lists a limited number of reasons and counts the rest", () => {
  const rejections = Object.fromEntries(
    Array.from({ length: 40 }, (_, i) => [
      `node-${i}`,
      { code: "Unschedulable" as const, plugin: "NodeResourcesFit", reasons: ["Insufficient cpu"] },
    ]),
  )
  const lines = why(webPod, { objects: [unbound()], decision: { rejections, message: "none" } })
  expect(lines).toHaveLength(27)
  expect(lines.at(-1)).toBe("  15 more.")
})

it("reports times in simulated time", () =>
  expect(blockersOf(webPod, snapshotOf({ objects: [unbound()] }))[0]?.since).toBe(seconds(20) satisfies Micros))
