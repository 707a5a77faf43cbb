import { isDeepStrictEqual } from "node:util"
import { describe, test } from "vitest"
import type { Container, ContainerStatus, Pod, PodSpec, PodStatus } from "../../core/api/kinds/core/pod/types.ts"
import { formatDuration, parseDuration } from "../../core/base/duration.ts"
import { podOf, runtimeOf, bareStatus, type TablePodStatus } from "../../dev/testing/kubelet-fixtures.ts"
import { expectKnownFailures } from "../../dev/testing/known-failures.ts"
import { readTable, type Case } from "../../dev/testing/tables.ts"
import { containerStatuses } from "./status/container-statuses.ts"
import { killGraceSeconds, podGraceSeconds } from "./lifecycle/grace-period.ts"
import { podActions } from "./kuberuntime/pod-actions.ts"
import { containersReady, initialized, podReady, readyToStart, type ConditionState } from "./status/pod-conditions.ts"
import type { Kill, PodActions } from "./kuberuntime/pod-plan.ts"
import { podPhase, type Phase } from "./status/pod-phase.ts"
import { terminalStatus, podStatus } from "./status/pod-status.ts"
import { portOf, urlOf } from "./prober/target.ts"
import { resyncWait } from "./pod-workers/resync.ts"
import { allContainersRestart, anyRegularStarted, sidecarsOf } from "./kuberuntime/restart-policy.ts"
import type { RuntimeContainer } from "../../machine/containers/runtime/records.ts"
import { pendingResizes } from "./kuberuntime/resize-actions.ts"
import { isCritical, whyPortTaken, whyRefused, whyWrongOs } from "./lifecycle/pod-admission.ts"
import { whyNotNonRoot } from "./kuberuntime/security-context.ts"
import type { Node } from "../../core/api/kinds/core/node.ts"
import { instanceOf } from "./server/container-logs.ts"

type Pair = { readonly actual: unknown; readonly expected: unknown }
/** Runs one row of an upstream table. Each runner handles the columns of its own table. */
type Runner = (value: Record<string, never>, item: Case) => Pair

const tables = [
  "kubelet-pod-actions",
  "kubelet-pod-phase",
  "kubelet-pod-status",
  "kubelet-probes",
  "kubelet-restart-and-backoff",
]

interface ActionCase {
  readonly arguments: {
    readonly pod: Partial<Pod>
    readonly podStatus: TablePodStatus
    readonly restartAllContainers?: boolean
  }
  readonly results: readonly [Record<string, unknown>]
}

/**
 * The hash of each container in upstream's test Pods, by container name. It is inferred as the most frequent hash among
 * the running containers in the rows.
 */
const inferredHashes = new Map<string, number>()

/**
 * Runs a row of upstream's `computePodActions` tables. The rows have no probe results, so failures are inferred from
 * the expected kill messages, and other results come from `defaultProbeResult`.
 */
function actionsCase(value: Record<string, never>): Pair {
  const { arguments: given, results } = value as unknown as ActionCase
  const [expected] = results
  const kills = (
    (
      expected["ContainersToKill"] as
        | { $map: [string, { message: string; reason: string; name: string }][] }
        | undefined
    )?.$map ?? []
  ).map(([id, kill]) => ({ id, ...kill }))
  const failed = (probe: string) => (id: string) =>
    kills.some((kill) => kill.id === id && kill.message.includes(`failed ${probe} probe`))
      ? ("failure" as const)
      : defaultProbeResult(expected, given, probe)
  const pod = podOf(given.pod)
  const facts = {
    liveness: failed("liveness"),
    startup: failed("startup"),
    changed: ({ name, image }: Container, { asked }: { asked: string }) =>
      image === "foo-image" || (inferredHashes.get(name) !== undefined && String(inferredHashes.get(name)) !== asked),
  }
  const actions = podActions(pod, runtimeOf(given.podStatus), facts, given.restartAllContainers ?? false)
  return { actual: comparable(actions), expected: comparable(fromTable(expected, kills)) }
}

/**
 * The result to assume for a probe that did not fail. It is "success", except that a startup probe has no result yet if
 * only sidecars exist and the row expects nothing to be started or killed.
 */
function defaultProbeResult(
  expected: Record<string, unknown>,
  given: ActionCase["arguments"],
  probe: string,
): "success" | undefined {
  const waits =
    probe === "startup" &&
    ((expected["InitContainersToStart"] as number[] | undefined) ?? []).length === 0 &&
    expected["ContainersToStart"] instanceof Array &&
    expected["ContainersToStart"].length === 0 &&
    expected["KillPod"] === false
  return waits && (given.podStatus.ContainerStatuses ?? []).every(({ Name }) => Name.startsWith("restartable"))
    ? undefined
    : "success"
}

function fromTable(
  expected: Record<string, unknown>,
  kills: readonly { id: string; message: string; reason: string }[],
): PodActions {
  const numbers = (key: string): number[] => (expected[key] as number[] | undefined) ?? []
  const resets = (expected["ContainersToReset"] as { containerID: string; kill: boolean }[] | undefined) ?? []
  return {
    killPod: expected["KillPod"] === true,
    createSandbox: expected["CreateSandbox"] === true,
    sandboxId: (expected["SandboxID"] as string | undefined) ?? "",
    attempt: Number(expected["Attempt"] ?? 0),
    initToStart: numbers("InitContainersToStart"),
    toStart: numbers("ContainersToStart"),
    ephemeralToStart: numbers("EphemeralContainersToStart"),
    toKill: kills as Kill[],
    toReset: resets.map(({ containerID, kill }) => ({ id: containerID, kill }) as never),
    ...(expected["UpdatePodResources"] === true ||
    expected["UpdatePodLevelResources"] === true ||
    Object.keys((expected["ContainersToUpdate"] as object | undefined) ?? {}).length > 0
      ? { resize: true }
      : {}),
  }
}

const comparable = (actions: PodActions): object => ({
  ...actions,
  toKill: actions.toKill.map(({ id, message, reason }) => ({ id, message, reason })),
  toReset: actions.toReset.map(({ id, kill }) => ({ id, kill })),
})

interface PhaseCase {
  readonly pod?: Partial<Pod>
  readonly spec?: PodSpec
  readonly statuses?: readonly ContainerStatus[]
  readonly status?: Phase
  readonly expectedPhase?: Phase
  readonly podIsTerminal?: boolean
  readonly podHasInitialized?: boolean
}

function phaseCase(value: Record<string, never>): Pair {
  const row = value as PhaseCase
  const pod = podOf(row.pod ?? (row.spec ? { spec: row.spec } : {}))
  const statuses = row.statuses ?? [
    ...(pod.status.initContainerStatuses ?? []),
    ...(pod.status.containerStatuses ?? []),
  ]
  return {
    actual: podPhase({
      spec: pod.spec,
      statuses,
      isTerminal: row.podIsTerminal ?? false,
      hasInitialized: row.podHasInitialized ?? false,
    }),
    expected: row.status ?? row.expectedPhase,
  }
}

interface ConditionCase {
  readonly containerStatuses?: readonly ContainerStatus[]
  readonly conditions?: readonly ConditionState[]
  readonly podPhase: Phase
  readonly spec: PodSpec
  readonly expectReady: ConditionState
  readonly expected: ConditionState
}

const conditionCase =
  (of: (row: ConditionCase, pod: Pod) => ConditionState): Runner =>
  (value) => {
    const row = value as unknown as ConditionCase
    const pod = podOf({ spec: row.spec })
    const expected = row.expectReady ?? row.expected
    const { message, ...actual } = of(row, pod)
    const known =
      expected.message === undefined && expected.type === ""
        ? actual
        : { ...actual, ...(message === undefined ? {} : { message }) }
    return { actual: { ...known, type: expected.type }, expected }
  }

function statusesCase(value: Record<string, never>): Pair {
  const row = value as unknown as {
    pod: Partial<Pod>
    containers: Container[]
    currentStatus: TablePodStatus
    previousStatus: ContainerStatus[]
    isInitContainer: boolean
    expected: ContainerStatus[]
  }
  const times: string[] = []
  const runtime = runtimeOf(row.currentStatus, times)
  const made = containerStatuses(
    { ...quiet, pod: podOf(row.pod), runtime, timeOf: (at) => times[at] ?? "" },
    row.containers,
    row.previousStatus ?? [],
    row.isInitContainer,
  )
  return { actual: made.map(bareStatus), expected: row.expected.map(bareStatus) }
}

const quiet = {
  isOverdue: false,
  timeOf: () => "",
  failureOf: () => undefined,
  probes: { started: () => undefined, ready: () => undefined },
}

/**
 * Runs a row of `Test_generateAPIPodStatus`. Compares the phase, reason, message, allocated resources, container states
 * and the PodReadyToStartContainers condition. Probe results and IPs are not compared.
 */
function wholeStatusCase(value: Record<string, never>): Pair {
  const row = value as unknown as {
    pod: Partial<Pod>
    currentStatus: TablePodStatus
    previousStatus: PodStatus
    isPodTerminal: boolean
    expected: PodStatus
    expectedPodReadyToStartContainersCondition: ConditionState
  }
  const times: string[] = []
  const runtime = runtimeOf(row.currentStatus, times)
  const made = podStatus({
    ...quiet,
    pod: podOf(row.pod),
    runtime,
    before: row.previousStatus,
    isTerminal: row.isPodTerminal,
    hostAddress: "127.0.0.1",
    now: 0 as never,
    timeOf: (at) => times[at] ?? "",
  })
  const view = (status: PodStatus): object => ({
    phase: status.phase,
    reason: status.reason,
    message: status.message,
    allocated: status.allocatedResources,
    states: status.containerStatuses?.map(({ name, state, lastState, restartCount }) => ({
      name,
      restartCount,
      state,
      lastState: lastState ?? {},
    })),
  })
  const ready = made.conditions?.find(({ type }) => type === "PodReadyToStartContainers")?.status
  return {
    actual: { ...view(made), ready },
    expected: { ...view(row.expected), ready: row.expectedPodReadyToStartContainersCondition.status },
  }
}

const graceCase: Runner = (value) => {
  const row = value as unknown as { pod: Partial<Pod>; reason: Kill["reason"]; expectedGracePeriod: number }
  const pod = podOf(row.pod)
  return {
    actual: killGraceSeconds(pod, { container: pod.spec.containers[0] as Container, reason: row.reason }),
    expected: row.expectedGracePeriod,
  }
}

const podGraceCase: Runner = (value) => {
  const row = value as Record<
    | "podDeletionGracePeriodSeconds"
    | "podSpecTerminationGracePeriodSeconds"
    | "gracePeriodOverride"
    | "expectedGracePeriod",
    number | undefined
  >
  const metadata = {
    name: "",
    ...(row.podDeletionGracePeriodSeconds === undefined
      ? {}
      : { deletionGracePeriodSeconds: row.podDeletionGracePeriodSeconds }),
  }
  const pod = podOf({
    metadata,
    spec: {
      containers: [],
      ...(row.podSpecTerminationGracePeriodSeconds === undefined
        ? {}
        : { terminationGracePeriodSeconds: row.podSpecTerminationGracePeriodSeconds }),
    },
  })
  return { actual: podGraceSeconds(pod, row.gracePeriodOverride), expected: row.expectedGracePeriod }
}

const resyncCase: Runner = (value, item) => {
  const row = value as unknown as { expectedMin: string; phaseTransition: boolean; syncErr?: object }
  const words = item.case ?? ""
  const left = /minimum/.test(words)
    ? 3
    : /in the past/.test(words)
      ? -1
      : /Excessively/.test(words)
        ? 3_600
        : /Aggregate error with one/.test(words)
          ? 7
          : 5
  const failure =
    row.syncErr === undefined
      ? undefined
      : /[Nn]etwork/.test(words)
        ? { type: "network" as const }
        : /[Bb]ackoffError|[Bb]ackoff duration/.test(words)
          ? { type: "backoff" as const, leftMicros: left * 1_000_000 }
          : { type: "error" as const }
  const interval = parseDuration("20s") ?? 0
  return { actual: formatDuration(resyncWait(failure, interval as never)), expected: row.expectedMin }
}

const targetCase: Runner = (value) => {
  const row = value as unknown as {
    probe: { port: number | string; path?: string; host?: string }
    ok: boolean
    host: string
    port: number
    path: string
  }
  const container: Container = { name: "", image: "", ports: [{ name: "found", containerPort: 93 }] }
  const port = portOf(row.probe.port, container)
  const host = row.probe.host ?? row.host
  return {
    actual: port === undefined ? { ok: false } : { ok: true, port, host },
    expected: row.ok ? { ok: true, port: row.port, host: row.host } : { ok: false },
  }
}

/**
 * Runs a row of upstream's restart policy tables. It rebuilds their fixture: two containers that have each exited
 * twice, and whose next start failed.
 */
const restartPolicyCase: Runner = (value) => {
  type States = Record<string, ContainerStatus["state"]>
  const row = value as unknown as Pick<PodSpec, "restartPolicy"> & {
    containers?: Container[]
    expectedState: States
    expectedLastTerminationState: States
  }
  const { containers = [{ name: "succeed" }, { name: "failed" }], restartPolicy = "Always" } = row
  const runtime = runtimeOf({
    ContainerStatuses: ["succeed", "failed", "succeed", "failed"].map((Name, ExitCode) => ({
      ID: "://",
      Name,
      State: "exited",
      ExitCode,
    })),
  })
  const failureOf = () => ({ reason: "test-error", message: "" })
  const made = containerStatuses(
    { ...quiet, pod: podOf({ spec: { containers, restartPolicy } }), runtime, failureOf },
    containers,
    [],
  )
  return {
    actual: (["state", "lastState"] as const).map((key) =>
      Object.fromEntries(made.map((each) => [each.name, each[key]])),
    ),
    expected: [row.expectedState, row.expectedLastTerminationState],
  }
}

const predicatesCase: Runner = (value) => {
  const row = value as unknown as {
    pod: Partial<Pod>
    cachedNode: Node
    syncNode?: Node
    nodeInfo: { Pods?: { Pod: Partial<Pod> }[] }
    reasons?: { $error: string }[]
  }
  const [pod, others] = [podOf(row.pod), (row.nodeInfo.Pods ?? []).map((each) => podOf(each.Pod))]
  const refusal = whyPortTaken(pod, others) ?? whyRefused(pod, others, row.cachedNode)
  return { actual: refusal?.message, expected: row.reasons?.[0]?.$error }
}

const systemCase: Runner = ({ pod, expectRejection }) => ({
  actual: whyWrongOs(podOf(pod ?? {})) !== undefined,
  expected: expectRejection,
})

const runners: Readonly<Record<string, Runner>> = {
  TestSyncPodWithInitContainers: actionsCase,
  TestSyncPodWithRestartAllContainers: actionsCase,
  TestComputePodActions: actionsCase,
  TestComputePodActionsWithInitContainers: actionsCase,
  TestComputePodActionsForRestartAllContainers: actionsCase,
  TestComputePodActionsWithRestartableInitContainers: actionsCase,
  TestComputePodActionsWithInitAndEphemeralContainers: actionsCase,
  TestComputePodActionsWithContainerRestartRules: actionsCase,
  TestSyncPodWithSandboxAndDeletedPod: actionsCase,
  TestComputePodActionsForPodResize: actionsCase,
  TestPodPhaseWithRestartAlways: phaseCase,
  TestPodPhaseWithRestartAlwaysInitContainers: phaseCase,
  TestPodPhaseWithRestartAlwaysRestartableInitContainers: phaseCase,
  TestPodPhaseWithRestartAlwaysAndPodHasRun: phaseCase,
  TestPodPhaseWithRestartNever: phaseCase,
  TestPodPhaseWithRestartNeverInitContainers: phaseCase,
  TestPodPhaseWithRestartNeverRestartableInitContainers: phaseCase,
  TestPodPhaseWithRestartOnFailure: phaseCase,
  TestPodPhaseWithContainerRestartPolicy: phaseCase,
  TestPodPhaseWithContainerRestartPolicyInitContainers: phaseCase,
  TestPodPhaseWithRestartAllContainers: phaseCase,
  TestGenerateContainersReadyCondition: conditionCase((row, pod) =>
    containersReady(pod, row.containerStatuses, row.podPhase),
  ),
  TestGeneratePodReadyCondition: conditionCase((row, pod) =>
    podReady(pod, row.conditions ?? [], row.containerStatuses, row.podPhase),
  ),
  TestGeneratePodInitializedCondition: conditionCase((row, pod) =>
    initialized(pod, row.containerStatuses, row.podPhase),
  ),
  TestGeneratePodReadyToStartContainersCondition: (value) => {
    const row = value as unknown as { pod: Partial<Pod>; status: TablePodStatus; expected: ConditionState }
    return { actual: readyToStart(podOf(row.pod), runtimeOf(row.status)).status, expected: row.expected.status }
  },
  TestConvertToAPIContainerStatuses: statusesCase,
  Test_generateAPIPodStatus: wholeStatusCase,
  TestTerminatePod_EnsurePodPhaseIsTerminal: (value) => {
    const row = value as unknown as { status: PodStatus; wantStatus: PodStatus }
    return { actual: terminalStatus(row.status, podOf({})).phase, expected: row.wantStatus.phase }
  },
  TestHasAnyRegularContainerStarted: (value) => {
    const row = value as unknown as { spec: PodSpec; statuses: ContainerStatus[]; expectStarted: boolean }
    return {
      actual: anyRegularStarted({ ...row.spec, containers: row.spec.containers ?? [] }, row.statuses ?? []),
      expected: row.expectStarted,
    }
  },
  TestShouldAllContainersRestart: (value) => {
    const row = value as unknown as {
      pod: Partial<Pod>
      podStatus: TablePodStatus
      apiPodStatus?: PodStatus
      expected: boolean
    }
    return {
      actual: allContainersRestart(podOf(row.pod), runtimeOf(row.podStatus), row.apiPodStatus),
      expected: row.expected,
    }
  },
  TestKillContainerGracePeriod: graceCase,
  Test_calculateEffectiveGracePeriod: podGraceCase,
  TestCompleteWork_Enqueue: resyncCase,
  TestGetURLParts: targetCase,
  TestGetTCPAddrParts: targetCase,
  TestFormatURL: (value) => {
    const row = value as unknown as { scheme: string; host: string; port: number; path: string; result: string }
    return { actual: urlOf(row.scheme, row.host, row.port, row.path), expected: row.result }
  },
  TestHasRestartableInitContainer: (value) => {
    const row = value as unknown as { pod: Partial<Pod>; expected: boolean }
    return { actual: sidecarsOf(podOf(row.pod).spec).length > 0, expected: row.expected }
  },
  TestConvertToAPIContainerStatusesForResources: (value) => {
    const row = value as unknown as {
      Resources: NonNullable<Container["resources"]>
      ActualResources?: object
      AllocatedResources?: object
      OldStatus: ContainerStatus
      State: RuntimeContainer["state"] | ""
      Expected: ContainerStatus
    }
    const container = { name: "ctr0", image: "img", resources: row.Resources }
    const runtime = runtimeOf({
      ContainerStatuses: [
        {
          ID: "test://ctr0",
          Name: "ctr0",
          State: row.State || "running",
          ExitCode: 0,
          Image: "img",
          ImageRef: "img1234",
          StartedAt: row.Expected.state?.running?.startedAt ?? "",
        },
      ],
    })
    const [made] = containerStatuses(
      { ...quiet, pod: podOf({ spec: { containers: [container] } }), runtime },
      [container],
      [row.OldStatus],
    )
    return {
      actual: [made?.resources, made?.allocatedResources ?? null],
      expected: [row.Expected.resources, row.Expected.allocatedResources ?? null],
    }
  },
  TestVerifyRunAsNonRoot: (value) => {
    const row = value as unknown as { sc?: object; uid?: number; username: string; fail: boolean }
    const container = { name: "c", securityContext: row.sc ?? {} }
    const refusal = whyNotNonRoot(podOf({}), container, String(row.uid ?? row.username))
    return { actual: refusal !== undefined, expected: row.fail }
  },
  TestIsCriticalPod: ({ pod, expected }) => ({ actual: isCritical(podOf(pod ?? {})), expected }),
  TestIsCriticalPodBasedOnPriority: ({ priority = 0, expected }) => ({
    actual: isCritical(podOf({ spec: { containers: [], priority } })),
    expected,
  }),
  TestIsPodResizeInProgress: resizeCase,
  TestGenerateAPIPodStatusWithDifferentRestartPolicies: restartPolicyCase,
  TestGenerateAPIPodStatusWithContainerRestartPolicies: restartPolicyCase,
  TestGeneralPredicates: predicatesCase,
  TestRejectPodAdmissionBasedOnOSSelector: systemCase,
  TestRejectPodAdmissionBasedOnOSField: systemCase,
  TestConvertToAPIContainerStatusesForUser: (value) => {
    const row = value as unknown as { testPodStatus: TablePodStatus; expectedContainerStatus: ContainerStatus[] }
    const containers = [{ name: "ctr0" }]
    const input = { ...quiet, pod: podOf({ spec: { containers } }), runtime: runtimeOf(row.testPodStatus) }
    return { actual: containerStatuses(input, containers, [])[0]?.user, expected: row.expectedContainerStatus[0]?.user }
  },
  TestSortInitContainerStatuses: (value) => {
    const row = value as unknown as { containers: Container[] } & Record<
      "statuses" | "sortedStatuses",
      ContainerStatus[]
    >
    const runtime = runtimeOf({
      ContainerStatuses: row.statuses.map(({ name }) => ({ ID: name, Name: name, State: "exited", ExitCode: 0 })),
    })
    const made = containerStatuses({ ...quiet, pod: podOf({}), runtime }, row.containers, [], true)
    return {
      actual: made.flatMap(({ containerID }) => containerID ?? []),
      expected: row.sortedStatuses.map(({ name }) => name),
    }
  },
  TestValidateContainerLogStatus: (value) => {
    const row = value as unknown as { statuses: ContainerStatus[]; success: boolean; pSuccess: boolean }
    const hasLog = (previous: boolean): boolean =>
      typeof instanceOf(
        { containerStatuses: row.statuses },
        { container: "x", pod: "p", namespace: "", query: { previous: [String(previous)] } },
      ) === "string"
    return { actual: [hasLog(false), hasLog(true)], expected: [row.success, row.pSuccess] }
  },
}

type Sizes = Readonly<Record<"cpuReq" | "cpuLim" | "memReq" | "memLim", number>>

function resizeCase(value: Record<string, never>): Pair {
  const row = value as unknown as {
    containers: { allocated: Sizes; actuated?: Sizes; isRunning: boolean; unstarted: boolean }[]
    expectHasResize: boolean
  }
  const list = (cpu: number, memory: number) => ({ ...(cpu ? { cpu: `${cpu}m` } : {}), ...(memory ? { memory } : {}) })
  const sized = (sizes: Sizes) => ({
    requests: list(sizes.cpuReq, sizes.memReq),
    limits: list(sizes.cpuLim, sizes.memLim),
  })
  const containers = row.containers.map(({ allocated }, i) => ({ name: `c${i}`, resources: sized(allocated) }))
  const records = row.containers.flatMap(({ actuated, isRunning, unstarted }, i) =>
    unstarted
      ? []
      : [{ name: `c${i}`, state: isRunning ? "running" : "exited", resources: actuated && sized(actuated) }],
  )
  const runtime = { sandboxes: [], containers: records as RuntimeContainer[] }
  return { actual: pendingResizes(podOf({ spec: { containers } }), runtime).length > 0, expected: row.expectHasResize }
}

function inferHashes(cases: readonly Case[]): void {
  const counts = new Map<string, number>()
  for (const { value } of cases)
    for (const { Name, Hash, State } of (value as unknown as Partial<ActionCase>)?.arguments?.podStatus
      ?.ContainerStatuses ?? []) {
      if (State !== "running" || !Hash) continue
      const key = `${Name}=${Hash}`
      const count = (counts.get(key) ?? 0) + 1
      counts.set(key, count)
      if (count > (counts.get(`${Name}=${inferredHashes.get(Name)}`) ?? 0) || !inferredHashes.has(Name))
        inferredHashes.set(Name, Hash)
    }
}

const listFile = new URL("kubelet-failing.txt", import.meta.url)

describe("upstream's kubelet test tables", () => {
  const cases = tables.flatMap((name) => readTable(name) ?? [])
  test.skipIf(cases.length === 0)(
    "pass for all rows except the known failures, whose list may only shrink (needs tables/)",
    () => {
      inferHashes(cases.filter(({ test: name }) => name?.startsWith("TestComputePodActions")))
      const failing = cases
        .filter((item) => {
          const run = runners[item.test ?? ""]
          if (!run) return true
          const { actual, expected } = run(item.value as never, item)
          return !isDeepStrictEqual(
            JSON.parse(JSON.stringify(actual ?? null)),
            JSON.parse(JSON.stringify(expected ?? null)),
          )
        })
        .map(({ id }) => id)
      expectKnownFailures(listFile, failing)
    },
  )
})
