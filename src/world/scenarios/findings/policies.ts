// The NetworkPolicies that bear on a connection. Unlike "Why?", this also works for the Pods of a test.
import type { ApiObject } from "../../../core/api/meta.ts"
import { fromMap, fromObject, matches, type Labels, type SelectorObject } from "../../../core/api/selectors.ts"
import { textAt, valueAt } from "../../../core/base/json-path.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import type { EvalContext } from "../conditions/eval-context.ts"
import { objectsOf } from "./near-misses.ts"
import { titleOf } from "./places.ts"
import { inNamespace, itemsOf, labelsText, valueText } from "./wording.ts"

const describedMax = 3

/** Describes the rules that apply to a connection from a Pod. Of one that got through, it also says if none applies. */
export function policiesBetween(
  ctx: EvalContext,
  from: JsonObject | undefined,
  host: string,
  gotThrough: boolean,
): readonly string[] {
  const policies = objectsOf(ctx, "NetworkPolicy")
  const client = from as ApiObject | undefined
  const areEnforced = objectsOf(ctx, "DaemonSet", "kube-system").some(({ metadata }) => metadata.name === "kindnet")
  if (!client || policies.length === 0 || !areEnforced) return []
  const server = serverAt(ctx, host, client.metadata.namespace)
  const describe = (pod: ApiObject | undefined, direction: "Ingress" | "Egress"): readonly string[] =>
    policies
      .filter((policy) => pod && isolates(policy, pod, direction))
      .map((policy) => rulesText(policy, direction.toLowerCase()))
  const rules = [...describe(server, "Ingress"), ...describe(client, "Egress")]
  if (rules.length > 0 || !gotThrough) return rules.length > describedMax ? [] : rules
  if (!server) return ["No NetworkPolicy restricts the egress of the client."]
  const { labels, namespace = "" } = server.metadata
  return [
    `No NetworkPolicy restricts the egress of the client, or the ingress of the server, which is labelled ${labelsText(labels)}${inNamespace(namespace)}.`,
  ]
}

function rulesText(policy: ApiObject, direction: string): string {
  const rules = itemsOf(valueAt(policy, ["spec", direction]))
  return `${titleOf(policy)} allows ${rules.length === 0 ? `no ${direction}` : `this ${direction}: ${rules.map(valueText).join(" or ")}`}.`
}

function isolates(policy: ApiObject, { metadata }: ApiObject, direction: string): boolean {
  const selector = fromObject((valueAt(policy, ["spec", "podSelector"]) ?? {}) as SelectorObject)
  const applies =
    policy.metadata.namespace === metadata.namespace &&
    itemsOf(valueAt(policy, ["spec", "policyTypes"])).includes(direction)
  return applies && selector.ok && matches(selector.value, metadata.labels)
}

/** The Pod with that address, or one behind the Service with that name or address. */
function serverAt(ctx: EvalContext, host: string, ownNamespace: string | undefined): ApiObject | undefined {
  const [name, namespace = ownNamespace] = host.split(".")
  const service = objectsOf(ctx, "Service").find(
    (each) =>
      textAt(each, "spec", "clusterIP") === host ||
      (each.metadata.name === name && each.metadata.namespace === namespace),
  )
  const selector = service && (valueAt(service, ["spec", "selector"]) as Labels | undefined)
  return objectsOf(ctx, "Pod", service?.metadata.namespace).find((pod) =>
    selector ? matches(fromMap(selector), pod.metadata.labels) : textAt(pod, "status", "podIP") === host,
  )
}
