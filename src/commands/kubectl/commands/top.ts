import { parseInstant } from "../../../core/base/instant.ts"
import { nodeMetrics, podMetrics, usedOf, type NodeMetrics, type PodMetrics } from "../../../core/api/kinds/metrics.ts"
import type { Node } from "../../../core/api/kinds/core/node.ts"
import type { ApiObject } from "../../../core/api/meta.ts"
import type { ResourceType } from "../../../core/api/resource-type.ts"
import { formatDuration } from "../../../core/base/duration.ts"
import { addQuantity, milliValue, quantityOf, wholeValue, type Quantity } from "../../../core/base/quantity.ts"
import { minutes, type Micros } from "../../../core/base/time.ts"
import { printError, instantNow, print, type Run } from "../../../machine/command-kit/effects.ts"
import { selectorFlag, type Call, type Command } from "../command.ts"
import { compiledIn } from "../discovery.ts"
import { CommandError, usageError, commandError } from "../../../machine/command-kit/errors.ts"
import type { Flag } from "../../../machine/command-kit/flags.ts"
import { tableStyle, tabulate } from "../../../machine/command-kit/tabwriter.ts"

const commonFlags: readonly Flag[] = [
  selectorFlag,
  { name: "sort-by", type: "text" },
  { name: "no-headers", type: "bool" },
  { name: "show-swap", type: "bool" },
  { name: "use-protocol-buffers", type: "bool" },
]

/** `kubectl top node`: prints the resource usage of nodes. */
export const topNode: Command = {
  name: "top node",
  aliases: ["top nodes", "top no"],
  flags: [...commonFlags, { name: "show-capacity", type: "bool" }],
  *run(call) {
    const { flags, args } = call
    const metrics = (yield* fetchMetrics(call, "node [NAME | -l label]", nodeMetrics, "")) as readonly NodeMetrics[]
    if (metrics.length === 0) throw commandError("metrics not available yet")
    const kind = compiledIn("v1", "Node")
    const nodes = (
      args[0] === undefined
        ? (yield* call.client.list(kind, "", { labelSelector: flags.text("selector") || undefined })).items
        : [yield* objectNamed(call, kind, args[0])]
    ) as readonly Node[]
    const swap = flags.bool("show-swap")
    const lines = sorted(metrics, flags.text("sort-by"), ({ metadata }) => metadata.name).map((each) => {
      const { status } = nodes.find(({ metadata }) => metadata.name === each.metadata.name) ?? {}
      const available = (flags.bool("show-capacity") ? status?.capacity : status?.allocatable) ?? {}
      return [
        each.metadata.name,
        ...["cpu", "memory"].flatMap((resource) => [
          amountText(resource, usedOf(each, resource)),
          shareText(usedOf(each, resource), available[resource]),
        ]),
        ...(swap ? [unknown, unknown] : []),
      ]
    })
    const withoutMetrics = nodes
      .filter(({ metadata }) => !metrics.some((each) => each.metadata.name === metadata.name))
      .map(({ metadata }) => [metadata.name, ...Array.from({ length: swap ? 6 : 4 }, () => unknown)])
    yield* table(
      call,
      ["NAME", "CPU(cores)", "CPU(%)", "MEMORY(bytes)", "MEMORY(%)", ...(swap ? ["SWAP(bytes)", "SWAP(%)"] : [])],
      [...lines, ...withoutMetrics],
    )
  },
}

/** `kubectl top pod`: prints the resource usage of Pods, or of each of their containers. */
export const topPod: Command = {
  name: "top pod",
  aliases: ["top pods", "top po"],
  flags: [
    ...commonFlags,
    { name: "field-selector", type: "text" },
    { name: "containers", type: "bool" },
    { name: "all-namespaces", short: "A", type: "bool" },
    { name: "sum", type: "bool" },
  ],
  *run(call) {
    const { flags, namespace } = call
    const allNamespaces = flags.bool("all-namespaces")
    const metrics = (yield* fetchMetrics(
      call,
      "pod [NAME | -l label]",
      podMetrics,
      allNamespaces ? "" : namespace,
    )) as readonly PodMetrics[]
    if (metrics.length === 0) {
      yield* verifyEmptyMetrics(call, allNamespaces ? "" : namespace)
      return yield* printError(
        allNamespaces ? "No resources found\n" : `No resources found in ${namespace} namespace.\n`,
      )
    }
    const resources = ["cpu", "memory", ...(flags.bool("show-swap") ? ["swap"] : [])]
    const by = flags.text("sort-by")
    const amounts = (of: PodMetrics): readonly string[] =>
      resources.map((resource) => amountText(resource, usedOf(of, resource)))
    const lines = sorted(
      metrics,
      by,
      ({ metadata }) => `${allNamespaces ? `${metadata.namespace}/` : ""}${metadata.name}`,
    ).flatMap((pod): readonly (readonly string[])[] => {
      const place = allNamespaces ? [pod.metadata.namespace ?? ""] : []
      if (!flags.bool("containers")) return [[...place, pod.metadata.name, ...amounts(pod)]]
      return sorted(
        pod.containers.map((container) => ({ ...pod, containers: [container] })),
        by,
        nameOf,
      ).map((each) => [...place, pod.metadata.name, nameOf(each), ...amounts(each)])
    })
    const header = [
      ...(allNamespaces ? ["NAMESPACE"] : []),
      ...(flags.bool("containers") ? ["POD"] : []),
      "NAME",
      "CPU(cores)",
      "MEMORY(bytes)",
      ...(flags.bool("show-swap") ? ["SWAP(bytes)"] : []),
    ]
    yield* table(call, header, [
      ...lines,
      ...(flags.bool("sum") ? sumOf(metrics, resources, flags.bool("no-headers") ? 3 : header.length) : []),
    ])
  },
}

const nameOf = ({ containers }: PodMetrics): string => containers[0]?.name ?? ""

/** Fetches the metrics of the named or selected objects from the Metrics API. */
function* fetchMetrics(call: Call, usage: string, kind: ResourceType, namespace: string): Run<readonly ApiObject[]> {
  const { flags, args, client, command, discovery } = call
  const by = flags.text("sort-by")
  const [labelSelector, fieldSelector] = [flags.text("selector"), flags.text("field-selector")]
  if (args.length > 1) throw usageError(command, usage)
  if (by !== "" && by !== "cpu" && by !== "memory") throw commandError("--sort-by accepts only cpu or memory")
  if (args.length > 0 && (labelSelector !== "" || fieldSelector !== ""))
    throw commandError(
      kind.namespaced
        ? "only one of NAME or selector can be provided"
        : "only one of NAME or --selector can be provided",
    )
  if (!(yield* discovery.find(({ all }) => all.find(({ group }) => group === kind.group))))
    throw commandError("Metrics API not available")
  if (args[0] !== undefined) return [yield* objectNamed(call, kind, args[0], namespace)]
  return (yield* client.list(kind, namespace, {
    limit: undefined,
    labelSelector: labelSelector || undefined,
    fieldSelector: fieldSelector || undefined,
  })).items
}

function* objectNamed({ client }: Call, kind: ResourceType, name: string, namespace = ""): Run<ApiObject> {
  const found = yield* client.get(kind, namespace, name)
  if (!found.ok) throw new CommandError([found.failure])
  return found.body
}

const metricsCreationDelay = minutes(2)

/** Throws an error if Pods exist but have no metrics. Upstream: verifyEmptyMetrics. */
function* verifyEmptyMetrics({ client, flags }: Call, namespace: string): Run<void> {
  const { items } = yield* client.list(compiledIn("v1", "Pod"), namespace, {
    labelSelector: flags.text("selector") || undefined,
    fieldSelector: flags.text("field-selector") || undefined,
  })
  const now = yield* instantNow()
  for (const { metadata } of items) {
    const age = (now - (parseInstant(metadata.creationTimestamp ?? "") ?? now)) as Micros
    if (age > metricsCreationDelay)
      throw commandError(
        `Metrics not available for pod ${metadata.namespace}/${metadata.name}, age: ${formatDuration(age)}`,
      )
  }
  if (items.length > 0) throw commandError("metrics not available yet")
}

/** Sorts by usage of the resource `by`, highest first. If `by` is "", sorts by name. */
function sorted<T extends PodMetrics | NodeMetrics>(
  metrics: readonly T[],
  by: string,
  name: (of: T) => string,
): readonly T[] {
  const size = (of: T): number => (by === "cpu" ? milliValue(usedOf(of, by)) : wholeValue(usedOf(of, by)))
  return metrics.toSorted((a, b) => (by === "" ? (name(a) < name(b) ? -1 : 1) : size(b) - size(a)))
}

const unknown = "<unknown>"
const mebibyte = 1_048_576
const amountText = (resource: string, used: Quantity): string =>
  resource === "cpu" ? `${milliValue(used)}m` : `${Math.floor(wholeValue(used) / mebibyte)}Mi`
const shareText = (used: Quantity, available: string | number = 0): string =>
  `${milliValue(available) === 0 ? 0 : Math.floor((milliValue(used) / milliValue(available)) * 100)}%`

function sumOf(
  metrics: readonly PodMetrics[],
  resources: readonly string[],
  width: number,
): readonly (readonly string[])[] {
  const blanks = (count: number): readonly string[] => Array.from({ length: count }, () => "")
  const total = (resource: string): Quantity =>
    metrics.reduce((sum, each) => addQuantity(sum, usedOf(each, resource)), quantityOf(0))
  return [
    [...blanks(width - 2), "________", "________"],
    [...blanks(width - 3), "", ...resources.map((resource) => amountText(resource, total(resource)))],
  ]
}

function* table({ flags }: Call, header: readonly string[], lines: readonly (readonly string[])[]): Run<void> {
  yield* print(
    tabulate(
      [...(flags.bool("no-headers") ? [] : [header]), ...lines].map((cells) => `${cells.join("\t")}\t`),
      tableStyle,
    ),
  )
}
