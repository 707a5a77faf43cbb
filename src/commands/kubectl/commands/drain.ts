import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import { parseLabelSelector } from "../../../core/api/label-parser.ts"
import { controllerOf } from "../../../core/api/meta.ts"
import { goQuote } from "../../../core/api/go-text.ts"
import { micros } from "../../../core/base/time.ts"
import { printError, instantNow, print, type Run } from "../../../machine/command-kit/effects.ts"
import { isNotFound } from "../client.ts"
import { dryRunFlag, selectorFlag, type Call, type Command } from "../command.ts"
import { compiledIn } from "../discovery.ts"
import type { Subject } from "../visitor.ts"
import { CommandError, messageForError, commandError } from "../../../machine/command-kit/errors.ts"
import { shouldSkipWait, removePods } from "../eviction.ts"
import { dryRunOf, report } from "../output.ts"
import { setUnschedulable, nodesOf } from "./cordon.ts"

/**
 * `kubectl drain`: cordons nodes and evicts their Pods. It evicts only the Pods that it finds when it starts on a node,
 * and ends when those are gone.
 */
export const drain: Command = {
  name: "drain",
  flags: [
    selectorFlag,
    dryRunFlag,
    { name: "chunk-size", type: "whole" },
    { name: "delete-emptydir-data", type: "bool" },
    { name: "disable-eviction", type: "bool" },
    { name: "force", type: "bool" },
    { name: "grace-period", type: "whole" },
    { name: "ignore-daemonsets", type: "bool" },
    { name: "pod-selector", type: "text" },
    { name: "skip-wait-for-delete-timeout", type: "whole" },
    { name: "timeout", type: "duration" },
  ],
  *run(call) {
    if (!parseLabelSelector(call.flags.text("pod-selector")).ok)
      throw commandError("--pod-selector=<pod_selector> must be a valid label selector")
    const nodes = yield* nodesOf(call, "drain NODE")
    yield* setUnschedulable(call, nodes, true)
    const undrained: { readonly name: string; readonly why: readonly string[] }[] = []
    for (const node of nodes) {
      const why = yield* drainOne(call, node)
      if (why.length === 0) yield* report(call, node.kind, node.object, "drained")
      else {
        yield* printError(
          `error: unable to drain node ${goQuote(node.name)} due to error: ${aggregateErrors(why)}, continuing command...\n`,
        )
        undrained.push({ name: node.name, why })
      }
    }
    if (undrained.length === 0) return
    yield* printError(`There are pending nodes to be drained:\n${undrained.map(({ name }) => ` ${name}\n`).join("")}`)
    const lines = undrained.length === 1 ? (undrained[0]?.why ?? []) : undrained.map(({ why }) => aggregateErrors(why))
    yield* printError(lines.map((line) => `${line}\n`).join(""))
    throw new CommandError([])
  },
}

/** Joins errors in the format of upstream's aggregate errors. */
const aggregateErrors = (errors: readonly string[]): string =>
  errors.length === 1 ? (errors[0] ?? "") : `[${[...new Set(errors)].join(", ")}]`

function* drainOne(call: Call, node: Subject): Run<readonly string[]> {
  const { pods, warnings, errors } = yield* podsForDeletion(call, node.name)
  if (errors.length > 0) return errors
  if (warnings !== "") yield* printError(`Warning: ${warnings}\n`)
  if (dryRunOf(call) === "client") {
    yield* print(
      pods.map(({ metadata }) => `evicting pod ${metadata.namespace ?? ""}/${metadata.name} (dry run)\n`).join(""),
    )
    return []
  }
  const why = yield* removePods(call, pods, call.flags.duration("timeout", micros(0)))
  if (why.length === 0) return []
  const left = yield* podsForDeletion(call, node.name)
  if (left.pods.length > 0)
    yield* printError(
      `There are pending pods in node ${goQuote(node.name)} when an error occurred: ${aggregateErrors(why)}\n${left.pods.map(({ metadata }) => `pod/${metadata.name}\n`).join("")}`,
    )
  if (left.errors.length > 0)
    yield* printError(
      `Following errors occurred while getting the list of pods to delete:\n${aggregateErrors(left.errors)}`,
    )
  return why
}

/**
 * What a drain does with a Pod: evict it ("goes") or skip it ("stays"), with an optional warning, or fail the node's
 * drain ("error").
 */
type PodDecision =
  | { readonly type: "goes" | "stays"; readonly warning?: string }
  | { readonly type: "error"; readonly why: string }

interface PodDeleteList {
  readonly pods: readonly Pod[]
  readonly warnings: string
  readonly errors: readonly string[]
}

function* podsForDeletion(call: Call, node: string): Run<PodDeleteList> {
  const selector = call.flags.text("pod-selector")
  const { items } = yield* call.client.list(compiledIn("v1", "Pod"), "", {
    ...(selector === "" ? {} : { labelSelector: selector }),
    fieldSelector: `spec.nodeName=${node}`,
  })
  const now = yield* instantNow()
  const pods: Pod[] = []
  const warned = new Map<string, string[]>()
  const wrong = new Map<string, string[]>()
  const note = (notes: Map<string, string[]>, why: string, { metadata }: Pod): unknown =>
    notes.set(why, [...(notes.get(why) ?? []), `${metadata.namespace ?? ""}/${metadata.name}`])
  for (const pod of items as Pod[]) {
    const decision = yield* filterPod(call, pod, now)
    if (decision.type === "error") note(wrong, decision.why, pod)
    else if (decision.warning !== undefined) note(warned, decision.warning, pod)
    if (decision.type === "goes") pods.push(pod)
  }
  return {
    pods,
    warnings: [...warned].map(([what, which]) => `${what}: ${which.join(", ")}`).join("; "),
    errors: [...wrong].map(([what, which]) => `cannot delete ${what}: ${which.join(", ")}`),
  }
}

/**
 * Decides what to do with one Pod, like the filters of upstream's drain helper. If several filters warn, only the last
 * warning is kept, as upstream does.
 */
function* filterPod(call: Call, pod: Pod, now: number): Run<PodDecision> {
  const { flags } = call
  if (shouldSkipWait(pod, flags.int("skip-wait-for-delete-timeout", 0), now)) return { type: "stays" }
  const isFinished = ["Succeeded", "Failed"].includes(pod.status?.phase ?? "")
  const owner = controllerOf(pod)
  if (!isFinished && owner?.kind === "DaemonSet" && owner.apiVersion === "apps/v1") {
    const set = yield* call.client.get(compiledIn("apps/v1", "DaemonSet"), pod.metadata.namespace ?? "", owner.name)
    if (set.ok)
      return flags.bool("ignore-daemonsets")
        ? { type: "stays", warning: "ignoring DaemonSet-managed Pods" }
        : { type: "error", why: "DaemonSet-managed Pods (use --ignore-daemonsets to ignore)" }
    const why = set.failure.type === "status" ? (set.failure.status.message ?? "") : messageForError(set.failure)
    if (!isNotFound(set.failure) || !flags.bool("force")) return { type: "error", why }
  }
  if (pod.metadata.annotations?.["kubernetes.io/config.mirror"] !== undefined) return { type: "stays" }
  if (isFinished) return { type: "goes" }
  const hasLocalStorage = (pod.spec?.volumes ?? []).some(({ emptyDir }) => emptyDir !== undefined)
  if (hasLocalStorage && !flags.bool("delete-emptydir-data"))
    return { type: "error", why: "Pods with local storage (use --delete-emptydir-data to override)" }
  if (owner) return { type: "goes" }
  return flags.bool("force")
    ? { type: "goes", warning: "deleting Pods that declare no controller" }
    : { type: "error", why: "Pods that declare no controller (use --force to override)" }
}
