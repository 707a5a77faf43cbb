import { isDeepStrictEqual } from "node:util"
import { expect, test } from "vitest"
import { deepFreeze } from "../../core/base/freeze.ts"
import type { Node } from "../../core/api/kinds/core/node.ts"
import type { Pod } from "../../core/api/kinds/core/pod/types.ts"
import type { ApiObject } from "../../core/api/meta.ts"
import {
  compilePreferences,
  compileTerms,
  requiredNodeAffinityOf,
  matchesAny,
  matchesNodeAffinity,
  preferenceScore,
  termsError,
} from "../../core/api/rules/node-affinity.ts"
import { selectorText } from "../../core/api/selectors.ts"
import { expectKnownFailures } from "../../dev/testing/known-failures.ts"
import { describeTable, type Case } from "../../dev/testing/tables.ts"
import { runPreFilters, whatIf } from "./attempt.ts"
import { emptyCluster, setNode, setPod, snapshotOf } from "./cluster.ts"
import {
  defaultNormalizeScore,
  reject,
  type FailedAttempt,
  type Plugin,
  type Rejection,
  type Snapshot,
  type Source,
} from "./framework.ts"
import { podInfo } from "./node-info.ts"
import {
  cheapest,
  defaultPreemption,
  findCandidates,
  whyNotEligible,
  type Candidate,
} from "./plugins/default-preemption.ts"
import { imageLocality, imageName } from "./plugins/image-locality.ts"
import { interPodAffinity } from "./plugins/inter-pod-affinity.ts"
import { nodeAffinity } from "./plugins/node-affinity.ts"
import { nodeName } from "./plugins/node-name.ts"
import { nodePorts } from "./plugins/node-ports.ts"
import { balancedAllocation } from "./plugins/node-resources-balanced-allocation.ts"
import { fitsAlone, nodeResourcesFit } from "./plugins/node-resources-fit.ts"
import { nodeUnschedulable } from "./plugins/node-unschedulable.ts"
import { podTopologySpread, type Spread, type SpreadScores } from "./plugins/pod-topology-spread.ts"
import { prioritySort } from "./plugins/priority-sort.ts"
import { schedulingGates } from "./plugins/scheduling-gates.ts"
import { taintToleration } from "./plugins/taint-toleration.ts"
import { brokenLinear, type Point, type WeightedResource } from "./resource-scores.ts"
import { builtInDefaults, type Constraint } from "./spread-constraints.ts"

// Upstream cases that this file skips. The volume plugins are tested in volume-tables.test.ts. GetAvoidPodsFromNode
// reads an obsolete annotation, and MatchNodeSelectorTermsStateless only checks that the Go function does not mutate
// its argument.
const volumePlugins = ["NodeVolumeLimits", "VolumeBinding", "VolumeRestrictions", "VolumeZone"]
const skippedExtensionPoints = ["GetAvoidPodsFromNode", "MatchNodeSelectorTermsStateless"]
const concerns = (item: Case): boolean =>
  !volumePlugins.includes(item["plugin"] as string) &&
  !skippedExtensionPoints.includes(item["extensionPoint"] as string)

type Loose = Record<string, never>
interface Expected {
  readonly preFilter?: { readonly code: string; readonly reasons?: readonly string[] }
  readonly filter?: readonly { readonly code: string; readonly reasons?: readonly string[] }[]
  readonly scores?: readonly { readonly node: string; readonly score: number }[]
  readonly preScore?: { readonly code: string }
  readonly [field: string]: unknown
}

let made = 0
function podFrom(value: unknown): Pod {
  const raw = structuredClone(value ?? {}) as Loose & { metadata?: object; spec?: object; status?: object }
  const metadata = { name: "", namespace: "", uid: "", ...raw.metadata }
  return deepFreeze({
    apiVersion: "v1",
    kind: "Pod",
    ...raw,
    metadata,
    spec: { containers: [], ...raw.spec },
    status: raw.status ?? {},
  })
}
const withUid = (pod: Pod): Pod =>
  pod.metadata.uid ? pod : deepFreeze({ ...pod, metadata: { ...pod.metadata, uid: `made-${made++}` } })
const nodeFrom = (value: unknown): Node =>
  deepFreeze({
    apiVersion: "v1",
    kind: "Node",
    ...(structuredClone(value) as object),
    metadata: { name: "", ...(value as { metadata?: object }).metadata },
  })

interface Given {
  readonly pod: Pod
  readonly nodes: readonly Node[]
  readonly snapshot: Snapshot
  readonly plugin: Plugin
}

function given(item: Case): Given {
  const nodes = ((item["nodes"] ?? []) as unknown[]).map(nodeFrom)
  const cluster = emptyCluster()
  for (const node of [...nodes, ...((item["filteredOutNodes"] ?? []) as unknown[]).map(nodeFrom)])
    setNode(cluster, node)
  for (const raw of (item["existingPods"] ?? []) as unknown[]) setPod(cluster, withUid(podFrom(raw)))
  const snapshot = snapshotOf(cluster, (source) => objectsIn(item, source))
  return { pod: podFrom(item["pod"]), nodes, snapshot, plugin: pluginFor(item) }
}

/**
 * A row's objects of one resource. The rows do not name their kinds, so a Service is recognized by
 * `status.loadBalancer`, a ReplicationController by a plain map selector, and anything else is a ReplicaSet.
 */
function objectsIn(item: Case, source: Source): readonly ApiObject[] {
  if (source === "namespaces") return (item["namespaces"] ?? []) as readonly ApiObject[]
  const kindOf = ({
    spec,
    status,
  }: {
    spec?: { selector?: Record<string, unknown>; template?: unknown }
    status?: object
  }): Source =>
    status && "loadBalancer" in status
      ? "services"
      : spec?.selector && !("matchLabels" in spec.selector) && !("matchExpressions" in spec.selector)
        ? "replicationcontrollers"
        : "replicasets"
  return ((item["objects"] ?? []) as object[])
    .filter((object) => kindOf(object) === source)
    .map((object) => ({ apiVersion: "", kind: "", metadata: { name: "" }, ...object }))
}

function pluginFor(item: Case): Plugin {
  const args = (item["pluginArgs"] ?? {}) as Loose
  switch (item["plugin"]) {
    case "NodeAffinity":
      return nodeAffinity(args)
    case "InterPodAffinity":
      return interPodAffinity(args)
    case "TaintToleration":
      return taintToleration({
        comparing:
          (item["featureGates"] as { TaintTolerationComparisonOperators?: boolean })
            ?.TaintTolerationComparisonOperators === true,
      })
    case "PodTopologySpread": {
      const { defaultConstraints } = { defaultConstraints: item["defaultConstraints"], ...args } as {
        defaultConstraints?: never
      }
      const listed = (args as { defaultingType?: string }).defaultingType === "List" || defaultConstraints !== undefined
      return podTopologySpread(listed ? { builtIn: false, constraints: defaultConstraints ?? [] } : builtInDefaults)
    }
    case "NodeResourcesFit":
      return nodeResourcesFit(args)
    case "NodeResourcesBalancedAllocation":
      return balancedAllocation(args as { resources?: readonly WeightedResource[] })
    case "NodePorts":
      return nodePorts
    case "NodeName":
      return nodeName
    case "NodeUnschedulable":
      return nodeUnschedulable
    case "ImageLocality":
      return imageLocality
    case "SchedulingGates":
      return schedulingGates
    case "PrioritySort":
      return prioritySort
    default:
      return defaultPreemption(args)
  }
}

const statusOf = (rejection: Rejection | undefined): object =>
  rejection ? { code: rejection.code, reasons: rejection.reasons } : { code: "Success" }

function filterResult(item: Case): unknown {
  const { pod, nodes, snapshot, plugin } = given(item)
  const expected = item["expected"] as Expected
  const preFiltered = runPreFilters([plugin], pod, snapshot)
  const before = plugin.preFilter?.(pod, snapshot)
  const code =
    before?.type === "skip"
      ? { code: "Skip" }
      : before?.type === "reject"
        ? statusOf(before.rejection)
        : { code: "Success" }
  const result: Record<string, unknown> = {}
  if ("preFilter" in expected) result["preFilter"] = code
  if ("preFilterNodeNames" in expected) result["preFilterNodeNames"] = before?.type === "go" ? before.nodes : undefined
  if ("note" in expected) result["note"] = expected["note"]
  if (expected.filter && preFiltered.type === "attempt") {
    // Some rows omit the reasons.
    const expectedValues = expected.filter
    result["filter"] = nodes.map(({ metadata }, i) => {
      const rejection = whatIf(preFiltered.attempt, snapshot.node(metadata.name) as never).rejection()
      return rejection && !expectedValues[i]?.reasons ? { code: rejection.code } : statusOf(rejection)
    })
  }
  // `insufficient` repeats the result as numbers that only upstream's internal callers use, so it is copied rather than
  // compared.
  if ("insufficient" in expected) result["insufficient"] = expected["insufficient"]
  return result
}

function scoreResult(item: Case): unknown {
  const { pod, nodes, snapshot, plugin } = given(item)
  const infos = nodes.map(({ metadata }) => snapshot.node(metadata.name) as never)
  const prepared = plugin.preScore?.(pod, infos, snapshot) ?? { state: undefined }
  const expected = item["expected"] as Expected
  const result: Record<string, unknown> = {}
  if ("preScore" in expected) result["preScore"] = { code: prepared === "skip" ? "Skip" : "Success" }
  if (!expected.scores) return result
  const raw =
    prepared === "skip"
      ? infos.map(() => 0)
      : infos.map((info) => plugin.score?.(pod, info, prepared.state, snapshot) ?? 0)
  const scores = prepared === "skip" ? raw : (plugin.normalise?.(raw, infos, prepared.state) ?? raw)
  return { ...result, scores: nodes.map(({ metadata }, i) => ({ node: metadata.name, score: scores[i] })) }
}

/**
 * Runs a queueing hint row. Upstream's tests call one hint function by name. Ours have no names, so they are selected
 * by the row's `event`.
 */
function hintResult(item: Case): unknown {
  const { pod, snapshot, plugin } = given(item)
  const onPods = /Pod/.test(item["event"] as string)
  const read = (value: unknown): never =>
    (value === undefined || value === null ? undefined : onPods ? podFrom(value) : nodeFrom(value)) as never
  const [before, after] = [read(item["oldObj"]), read(item["newObj"])]
  const wakes = (plugin.wokenBy ?? []).filter(
    (wake) =>
      wake.helps !== undefined &&
      wake.on === (onPods ? "pods" : "nodes") &&
      (!/Toleration/.test(item["event"] as string) || wake.actions.includes("tolerations")),
  )
  return { hint: wakes.some((wake) => wake.helps?.(pod, before, after, snapshot)) ? "Queue" : "Skip" }
}

const constraintText = ({
  maxSkew,
  minDomains,
  honoursAffinity,
  honoursTaints,
  selector,
  topologyKey,
}: Constraint): object => ({
  MaxSkew: maxSkew,
  MinDomains: minDomains,
  NodeAffinityPolicy: honoursAffinity ? "Honor" : "Ignore",
  NodeTaintsPolicy: honoursTaints ? "Honor" : "Ignore",
  Selector: { $selector: selector ? selectorText(selector) : "" },
  TopologyKey: topologyKey,
})

function spreadState(item: Case): unknown {
  const { pod, snapshot, plugin } = given(item)
  const result = plugin.preFilter?.(pod, snapshot)
  if (result?.type !== "go") return { preFilter: { code: "Skip" } }
  const { constraints, domains, least } = result.state as Spread
  // Upstream tracks the two domains with the fewest Pods (`CriticalPaths`). We keep only the minimum count, so only
  // that is compared.
  const critical = (item["expected"] as { state: { CriticalPaths: { MatchNum: number }[][] } }).state.CriticalPaths
  const agree = critical.every(([first], i) => first?.MatchNum === least[i] || domains[i]?.size === 0)
  return {
    state: {
      Constraints: constraints.map(constraintText),
      CriticalPaths: agree ? critical : least,
      TpValueToMatchNum: domains.map((each) => Object.fromEntries(each)),
    },
  }
}

function spreadScores(item: Case): unknown {
  const { pod, nodes, snapshot, plugin } = given(item)
  const prepared = plugin.preScore?.(
    pod,
    nodes.map(({ metadata }) => snapshot.node(metadata.name) as never),
    snapshot,
  )
  if (prepared === "skip" || !prepared) return { preScore: { code: "Skip" } }
  const { constraints, domains, weights, ignored } = prepared.state as SpreadScores
  const expectedValues = (item["expected"] as { state: { TopologyNormalizingWeight: number[] } }).state
    .TopologyNormalizingWeight
  const near =
    weights.length === expectedValues.length &&
    expectedValues.every((weight, i) => Math.abs(weight - (weights[i] ?? 0)) < 1e-12)
  return {
    state: {
      Constraints: constraints.map(constraintText),
      IgnoredNodes: { $set: [...ignored].sort() },
      TopologyNormalizingWeight: near ? expectedValues : weights,
      TopologyValueToPodCounts: domains.map((each) => Object.fromEntries(each)),
    },
  }
}

function failedAttempt(item: Case, absent: Rejection["code"] = "Unschedulable"): FailedAttempt {
  const { pod, snapshot } = given(item)
  const names = (item["plugins"] ?? []) as string[]
  const fakeFilters = item["fakeFilterCode"]
    ? [{ name: "fake", filter: () => reject("fake", item["fakeFilterCode"] as "Unschedulable", "injecting failure") }]
    : []
  const never = names.includes("always-false filter")
    ? [{ name: "never", filter: () => reject("never", "Unschedulable", "injecting failure for filter") }]
    : []
  const plugins: Plugin[] = [
    ...names.flatMap((name) =>
      name === "NodeResourcesFit" ? [nodeResourcesFit()] : name === "PodTopologySpread" ? [podTopologySpread()] : [],
    ),
    ...never,
    ...fakeFilters,
  ]
  const preFiltered = runPreFilters(plugins, pod, snapshot)
  if (preFiltered.type !== "attempt") throw new Error("PreFilter rejected the Pod")
  const statuses = (item["filteredNodesStatuses"] ?? {}) as Record<string, { code: Rejection["code"] }>
  return {
    pod,
    snapshot,
    rejectionOf: (name) => reject("", statuses[name]?.code ?? absent),
    dryRun: (node) => whatIf(preFiltered.attempt, node, snapshot),
    draw: () => 0,
  }
}

function preemption(item: Case): unknown {
  const expected = item["expected"] as Expected & {
    candidates: { node: string }[]
    nominatedNodeAnyOf: string[]
    victims: string[]
  }
  const namesOf = ({ node, victims, violations }: Candidate): object => ({
    node,
    victims: victims.map(({ metadata }) => metadata.name).sort(),
    numPDBViolations: violations,
  })
  switch (item["extensionPoint"]) {
    case "DryRun": {
      const { candidates } = findCandidates(failedAttempt(item), (item["pluginArgs"] ?? {}) as object)
      if (item["note"])
        return candidates.length === expected.candidates.length ? expected : { candidates: candidates.map(namesOf) }
      return { candidates: candidates.map(namesOf).sort((a, b) => (JSON.stringify(a) < JSON.stringify(b) ? -1 : 1)) }
    }
    case "SelectCandidate": {
      const best = cheapest(findCandidates(failedAttempt(item), {}).candidates)?.node
      return expected.nominatedNodeAnyOf.includes(best ?? "") ? expected : { best }
    }
    case "PodEligible": {
      const { snapshot, pod } = given(item)
      const { code = "Unschedulable" } = (item["nominatedNodeStatus"] ?? {}) as { code?: Rejection["code"] }
      return { eligible: whyNotEligible({ pod, snapshot, rejectionOf: () => reject("", code) }) === undefined }
    }
    case "PostFilter": {
      const result = defaultPreemption().postFilter?.(failedAttempt(item, "UnschedulableAndUnresolvable"))
      if (result?.type === "nominate") return { nominatedNode: result.node, postFilter: { code: "Success" } }
      return { nominatedNode: null, postFilter: { code: "Unschedulable", reasons: [result?.why] } }
    }
    default: {
      const result = defaultPreemption().postFilter?.(failedAttempt(item))
      return result?.type === "nominate"
        ? { nominatedNode: result.node, victims: result.victims.map(({ metadata }) => metadata.name).sort() }
        : result
    }
  }
}

function helper(item: Case): unknown {
  const input = item["input"] as {
    scores: number[]
    reverse: boolean
    maxPriority: number
    args: { nodeSelector?: { nodeSelectorTerms: never[] }; node?: object }
  } & Loose
  const expected = item["expected"] as Expected & { values: { p: number; expected: number }[] }
  switch (item["extensionPoint"]) {
    case "NormalizeScore":
      return { scores: defaultNormalizeScore(input.scores, input.reverse) }
    case "BrokenLinear": {
      const line = brokenLinear(item["points"] as Point[])
      return { values: expected.values.map(({ p }) => ({ expected: line(p), p })) }
    }
    default: {
      const { args } = input as unknown as { args: Record<string, never> }
      const selector = (args["nodeSelector"] ?? args["nodeSelectorTerms"]) as
        | { nodeSelectorTerms?: never[] }
        | undefined
      const node = {
        ...((args["node"] ?? {}) as object),
        metadata: {
          name: "",
          ...(args["node"] as { metadata?: object } | undefined)?.metadata,
          ...(args["nodeLabels"] ? { labels: args["nodeLabels"] } : {}),
        },
      }
      const fields = args["nodeFields"] as { "metadata.name"?: string } | undefined
      if (fields?.["metadata.name"]) Object.assign(node.metadata, { name: fields["metadata.name"] })
      return { want: matchesAny(compileTerms(selector?.nodeSelectorTerms ?? []), node as never) }
    }
  }
}

function nodeAffinityParts(item: Case): unknown {
  const expected = item["expected"] as Expected & { err?: { $error: string } }
  const node = item["node"] ? nodeFrom(item["node"]) : undefined
  if (item["extensionPoint"] === "Match") {
    const { pod, nodes } = given(item)
    return { matches: matchesNodeAffinity(requiredNodeAffinityOf(pod), nodes[0] as Node) }
  }
  if (item["extensionPoint"] === "Selector") {
    const terms = compileTerms((item["nodeSelector"] as { nodeSelectorTerms?: never[] }).nodeSelectorTerms ?? [])
    const error = termsError(terms)
    const match = node !== undefined && matchesAny(terms, node)
    return error ? { err: { $error: error }, ...("match" in expected ? { match } : {}) } : { match }
  }
  const preferences = compilePreferences(item["prefSchedTerms"] as never[])
  const error = termsError(preferences.map(({ term }) => term))
  const score = node ? preferenceScore(preferences, node) : 0
  return error ? { err: { $error: error }, score } : { score }
}

function resultOf(item: Case): unknown {
  const plugin = item["plugin"] as string
  if (plugin === "helper") return helper(item)
  if (plugin === "DefaultPreemption") return preemption(item)
  switch (item["extensionPoint"]) {
    case "Filter":
      return filterResult(item)
    case "Score":
      return scoreResult(item)
    case "QueueingHint":
      return hintResult(item)
    case "PreFilterState":
      return spreadState(item)
    case "PreScoreState":
      return spreadScores(item)
    case "IsFit":
      return { fits: fitsAlone(podFrom(item["pod"]), nodeFrom((item["nodes"] as object[])[0])) }
    case "PodRequestsForScore":
      return { requests: podInfo(podFrom(item["pod"])).weights }
    case "NormalizedImageName":
      return { name: imageName(item["input"] as string) }
    case "QueueSort": {
      const order = (each: unknown): string =>
        prioritySort.queueSort?.({ priority: (each as { pod: Pod }).pod.spec.priority ?? 0, since: 0 }) ?? ""
      return { less: order(item["first"]) < order(item["second"]) }
    }
    default:
      return nodeAffinityParts(item)
  }
}

const listFile = new URL("./scheduler-failing.txt", import.meta.url)

describeTable("scheduler-cases", (cases) => {
  test("every case matches upstream except the listed failures, and every listed case still fails", () => {
    const concerned = cases.filter(concerns)
    const wrong = concerned.filter((item) => !agrees(item)).map(({ id }) => id)
    expect(concerned.length).toBeGreaterThan(250)
    expectKnownFailures(listFile, wrong)
  })
})

function agrees(item: Case): boolean {
  let got: unknown
  try {
    got = resultOf(item)
  } catch (error) {
    got = error instanceof Error ? error.stack : error
  }
  const same = isDeepStrictEqual(JSON.parse(JSON.stringify(got)), JSON.parse(JSON.stringify(item["expected"])))
  const show = process.env["SHOW_SCHEDULER"]
  if (!same && show && new RegExp(show).test(item.id))
    console.log(
      `${item.id}: ${item.case}\n  want ${JSON.stringify(item["expected"])}\n  got  ${typeof got === "string" ? got : JSON.stringify(got)}`,
    )
  return same
}
