import { seconds } from "../../../core/base/time.ts"
import type { NotSimulated, MarkAction, Stall, KnownDeviation, Range, TraceScenario, ClusterSetup } from "./scenario.ts"
import { delayedKubelet, kubectlMark, workload } from "./workloads.ts"

/**
 * The real cluster that these scenarios were recorded on also ran other Pods. These fill node-2, so that the scenario's
 * Pods go to the other nodes as recorded.
 */
const crowded: ClusterSetup["others"] = [{ node: "node-2", cpu: "2" }]
/** Fills every node, so that the scenario's Pods must preempt as recorded. */
const full: ClusterSetup["others"] = ["node-1", "node-2", "node-3"].map((node) => ({ node, cpu: "2" }))

/**
 * The recorded machine's runtime and control groups were fake, so the resource requests that they report are not
 * compared.
 */
const fakeRuntimeFields = (...pods: readonly string[]): readonly NotSimulated[] => [
  ...pods.map((pod) => ({
    name: `status.containerStatuses[${pod}].resources.requests.memory`,
    why: "the recording used a fake runtime, which reported a memory request of 0 for each container that requests CPU",
  })),
  {
    name: "status.resources.requests",
    why: "the recording used fake cgroups, so a Pod's resources could not be read after it terminated",
  },
]

const startOf = (count: number): string => `the container starts for time number ${count}`

/**
 * The expected timing of a failing container's restarts. It restarts at the first kubelet sync after its back-off, and
 * syncs happen every 10 to 15 s. Each entry of `starts` has the start's number, its recorded time in seconds, and the
 * preceding run time plus back-off.
 */
function restarts(
  pod: string,
  starts: readonly (readonly [count: number, at: number, seconds: number])[],
): { readonly actions: readonly MarkAction[]; readonly ranges: readonly Range[] } {
  return {
    actions: starts.map(([count]) => ({
      mark: startOf(count),
      row: ({ object, text }) =>
        object.startsWith(`Pod/${pod}`) && text === `Normal x${count} [kubelet] Container created`,
    })),
    ranges: starts.slice(1).map(([count, at, seconds]) => ({
      rows: ({ who, t }) => who.startsWith("kubelet") && Math.abs(t / 1_000 - at) < 0.3,
      since: startOf(count - 1),
      secondsMin: seconds,
      secondsMax: seconds + 17,
    })),
  }
}

const tokens: NotSimulated = {
  rows: ({ subresource }) => subresource === "token",
  why: "a token request does not name its Pod, which may be one that is not simulated",
}
const notSimulated: readonly NotSimulated[] = [
  {
    rows: ({ text }) => text.startsWith("Normal x2 [persistentvolume-controller]"),
    why: "the recorded volume binder repeated its event for an unchanged claim, and the simulated one does not",
  },
  tokens,
  {
    rows: ({ text }) => text.includes("no relationship found between node"),
    why: "the recorded Node authorizer refused a token for a Pod that it did not associate with the node yet",
  },
]

const spread = "case spread: node-1 and node-2 cordoned"
const spreadStalls: readonly Stall[] = [
  {
    mark: spread,
    host: "control-plane",
    process: "kube-scheduler",
    fromMillis: 140,
    toMillis: 165,
    why: "the first of three Pods was bound 20 ms after the last was created",
  },
  {
    mark: spread,
    host: "node-3",
    process: "kubelet",
    fromMillis: 2_113,
    toMillis: 2_150,
    why: "the kubelet had not processed the other two Pods when they were deleted",
  },
]

/**
 * In the recording, binding a Pod took longer than reporting an unschedulable one. The scheduler tried the third Pod
 * before an earlier Pod's binding had finished, and that binding then requeued it. The third Pod thus had one more
 * scheduling attempt than in the simulation.
 */
const slowBinding: KnownDeviation = {
  rows: ({ object, t }) =>
    object.startsWith("Pod/spread-2 FailedScheduling") || (t > 23_940 && t < 23_960 && /spread-[01]$/.test(object)),
  why: "in the recording, one Pod's binding followed the third Pod's scheduling attempt and requeued it, which adds a duplicate event and affects later counts",
}

/** In the recording, the Pod `existing-2` is deleted 20 ms after it was bound. */
const boundLate: KnownDeviation = {
  rows: ({ who, object, subresource }) =>
    who === "kubelet" && subresource === "status" && object.endsWith("/existing-2"),
  why: "it depends on timing whether the kubelet reports a Pod's status before the Pod is deleted",
}

/**
 * To count an eviction in the PodDisruptionBudget, the real API server sends itself a request. The simulated one counts
 * it while it serves the eviction.
 */
const evictionCount: KnownDeviation = {
  rows: ({ who, subresource, t }) => t > 25_000 && (who === "apiserver" || subresource === "eviction"),
  why: "the simulated API server updates the PodDisruptionBudget within the eviction request",
}

/** It depends on timing which of three preempting Pods is tried while its victim still exists. */
const victimsApart: KnownDeviation = {
  rows: ({ who, object, t }) => who === "scheduler" && /low-hash#1-#3/.test(object) && t > 850 && t < 890,
  why: "in the recording, the victims on three nodes were removed 20 ms apart, and one Pod had a scheduling attempt in between",
}

/** The kubelet reports a container's back-off again if it syncs the Pod before the back-off is over. */
const repeatedBackOff: Range = {
  rows: ({ who, t }) => who.startsWith("kubelet") && Math.abs(t - 172_880) < 20,
  since: startOf(5),
  secondsMin: 1,
  secondsMax: 98,
}

/** A container that failed twice is backed off for ten seconds, and starts at the next kubelet sync. */
const thirdTry: Range = {
  rows: ({ t }) => t > 15_000 && t < 18_000,
  since: kubectlMark("job-failure", "apply -f -"),
  secondsMin: 13,
  secondsMax: 20,
}
const seesDeletion: KnownDeviation = {
  rows: ({ who, fields }) => who === "kubelet" && fields.join() === "status.observedGeneration",
  why: "it depends on timing whether the kubelet reports a Pod's deletion before or after the Job controller removes its finalizer",
}

const crashes = restarts("crash", [
  [2, 2.2, 0],
  [3, 17.9, 11],
  [4, 43, 21],
  [5, 92, 41],
  [6, 173.9, 81],
])

/** The scenarios about how the scheduler and the kubelet handle Pods. */
export const pods: readonly TraceScenario[] = [
  workload("pod-bare", {
    until: [kubectlMark("pod-bare", "delete pod forced --grace-period=0 --force"), 1],
    others: crowded,
  }),
  workload("unschedulable-texts", {
    present: [],
    until: [kubectlMark("unschedulable-texts", "delete pods,pvc --all --grace-period=0 --force --wait=false"), 21],
    absent: notSimulated,
    stalls: spreadStalls,
    deviations: [delayedKubelet, slowBinding, boundLate],
  }),
  workload("pending-then-scheduled", {
    until: [kubectlMark("pending-then-scheduled", "get events"), 1],
    absent: fakeRuntimeFields("big-1"),
  }),
  workload("preemption", {
    until: [kubectlMark("preemption", "get pdb -o yaml"), 1],
    others: full,
    absent: fakeRuntimeFields("low"),
    deviations: [victimsApart],
  }),
  workload("drain", {
    until: [kubectlMark("drain", "get pdb"), 3],
    standIns: { "agent:1": "nginx:1.28" },
    deviations: [evictionCount],
  }),
  workload("crash-loop", {
    until: [kubectlMark("crash-loop", "get pods"), 1],
    present: ["nginx:1.27", "busybox:1.37"],
    actions: crashes.actions,
    ranges: [...crashes.ranges, repeatedBackOff],
  }),
  workload("image-pull-backoff", { until: [kubectlMark("image-pull-backoff", "get events"), 1] }),
  workload("init-containers", {
    until: [kubectlMark("init-containers", "get pods"), 1],
    others: [...crowded, { node: "node-3", cpu: "50m" }],
    present: ["nginx:1.27", "busybox:1.37 on node-1"],
    ...restarts("retry", [
      [2, 11.2, 0],
      [3, 26.05, 11],
      [4, 49.1, 21],
    ]),
  }),
  workload("sidecars", {
    until: [kubectlMark("sidecars", "describe pod limp"), 1],
    others: [...crowded, { node: "node-3", cpu: "50m" }],
    present: ["nginx:1.27", "busybox:1.37 on node-1"],
    standIns: { "envoy:1.34": "redis:7.4" },
    absent: [tokens],
    ...restarts("limp", [
      [2, 29.3, 0],
      [3, 44.05, 14],
    ]),
  }),
  {
    ...workload("job-failure", {
      until: [kubectlMark("job-failure", "get events"), 1],
      present: ["busybox:1.37"],
      others: crowded,
      ranges: [thirdTry],
      deviations: [seesDeletion],
    }),
    startsAt: seconds(59.9),
  },
]
