// Which messages are drawn, and what their labels say. The engine's labels are in the API's terms, such as "POST pods".
import type { Text } from "../../../../messages/format.ts"
import type { Hop } from "../../../../worker/protocol/protocol.ts"
import type { MessageLevel, Wording } from "../../../../world/scenarios/direction.ts"

const request = /^(GET|POST|PUT|PATCH|DELETE) ([a-z]+)(?:\/([a-z]+))?(?: (\S+))?$/
const watchEvent = /^watch: (ADDED|MODIFIED|DELETED) (\w+)/

const verbs = { GET: "read", POST: "create", PUT: "update", PATCH: "update", DELETE: "delete" } as const
const changes = { ADDED: "added", MODIFIED: "modified", DELETED: "deleted" } as const

/** The kinds whose name is not their plural with a capital and without its "s". */
const kinds: Readonly<Record<string, string>> = Object.fromEntries(
  [
    "ConfigMap",
    "ControllerRevision",
    "CronJob",
    "DaemonSet",
    "EndpointSlice",
    "HorizontalPodAutoscaler",
    "PersistentVolume",
    "PersistentVolumeClaim",
    "PodDisruptionBudget",
    "ReplicaSet",
    "ServiceAccount",
    "StatefulSet",
    "VolumeAttachment",
  ]
    .map((kind) => [`${kind.toLowerCase()}s`, kind])
    .concat([
      ["ingresses", "Ingress"],
      ["networkpolicies", "NetworkPolicy"],
      ["endpoints", "Endpoints"],
    ]),
)

const kindOf = (plural: string): string =>
  Object.hasOwn(kinds, plural)
    ? (kinds[plural] ?? plural)
    : plural.charAt(0).toUpperCase() + plural.slice(1).replace(/s$/, "")

/** Records that controllers keep for each other. Writing one is a detail of the action, not a step of it. */
const bookkeeping = /^(events|endpoints|endpointslices|leases|controllerrevisions)$/

function isWrite({ label }: Pick<Hop, "label">): boolean {
  const [, method = "GET", resource = ""] = request.exec(label) ?? []
  return method !== "GET" && !bookkeeping.test(resource)
}

export const isDrawn = (hop: Pick<Hop, "label" | "followed">, level: MessageLevel): boolean =>
  level === "all" || (hop.followed && (level === "action" || (level === "writes" && isWrite(hop))))

/** A message's label; empty if it has no plain form, as between etcd members. */
export function labelText(t: Text, { label, kind: type }: Pick<Hop, "label" | "kind">, wording: Wording): string {
  if (wording === "api" || type === "visit" || type === "answer") return label
  const [, change, changedKind] = watchEvent.exec(label) ?? []
  if (change) return t(`views>plain>${changes[change as keyof typeof changes]}`, { kind: changedKind })
  if (/^\d{3}\b/.test(label)) return t(label < "400" ? "views>plain>ok" : "views>plain>refused")
  const [, method, resource = "", subresource] = request.exec(label) ?? []
  if (!method) return ""
  const kind = kindOf(resource)
  if (resource === "leases" && method !== "GET") return t("views>plain>renew")
  if (subresource === "binding" || subresource === "eviction" || subresource === "status" || subresource === "scale")
    if (method !== "GET") return t(`views>plain>${subresource}`, { kind })
  return t(`views>plain>${verbs[method as keyof typeof verbs]}`, { kind })
}
