import { parseLabelSelector } from "../../../core/api/label-parser.ts"
import type { ApiObject } from "../../../core/api/meta.ts"
import { matches } from "../../../core/api/selectors.ts"
import { englishOf } from "../../diagnosis/phrases.ts"
import { lastingCause } from "../../diagnosis/root-causes.ts"
import type { KubectlCall } from "../command-line.ts"
import { keyOf, namespaceOfCall, objectsIn, refTo, type Ref } from "../objects.ts"
import { advice, type Rule, type Situation } from "../situation.ts"

/** The objects that a call names, as `TYPE/NAME`, as `TYPE NAME…`, or by their labels. */
function objectsOf(situation: Situation, call: KubectlCall): readonly Ref[] {
  const { registry, cluster } = situation
  const namespace = namespaceOfCall(situation, call)
  const [typeName = "", ...names] = call.verb === "drain" ? ["nodes", ...call.args] : call.args
  const named = (arg: string): readonly Ref[] => {
    const [type = "", name = ""] = arg.includes("/") ? arg.split("/") : [typeName, arg]
    return [refTo(registry, type, name, namespace) ?? []].flat()
  }
  if (typeName.includes("/")) return [typeName, ...names].flatMap(named)
  if (names.length > 0) return names.flatMap(named)
  const [type, selector] = [
    registry.byName(typeName.toLowerCase()),
    parseLabelSelector(call.flags.get("selector") ?? ""),
  ]
  const isSelected = ({ metadata }: ApiObject): boolean => selector.ok && matches(selector.value, metadata.labels)
  return type
    ? objectsIn(cluster, type, namespace)
        .filter(isSelected)
        .flatMap(({ metadata }) => named(metadata.name))
    : []
}

/** `kubectl wait` can also wait for a failure, or for any value. */
const waitsForSuccess = ({ verb, flags }: KubectlCall): boolean =>
  verb === "wait"
    ? /^condition=(ready|available|complete|programmed)(=true)?$/i.test(flags.get("for") ?? "")
    : ["delete", "drain", "rollout status"].includes(verb)

/** A command waits for something that time alone will not bring. */
export const blockedWait: Rule = (situation) => {
  const [call, other] = situation.calls.filter(({ verb }) =>
    ["delete", "drain", "rollout status", "wait"].includes(verb),
  )
  // In a longer line, another command may be the one that runs.
  if (!call || other || !waitsForSuccess(call) || situation.commands.some(([name]) => name === "sleep"))
    return undefined
  for (const key of objectsOf(situation, call).map(keyOf)) {
    // A drain waits only for the Pods on its node, and for the kubelet that ends them.
    const blockers = situation.cluster
      .blockersOf(key)
      .filter(({ subject, gate }) => call.verb !== "drain" || subject.startsWith("pods/") || gate !== undefined)
    const cause = lastingCause(blockers)
    if (cause)
      return advice(`This command is blocked. ${englishOf(cause)}`, { type: "why", key }, { type: "interrupt" })
  }
  return undefined
}
