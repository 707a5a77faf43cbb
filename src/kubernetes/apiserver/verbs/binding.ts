import { formatTime, type Instant } from "../../../core/base/instant.ts"
import { required, notSupported, type FieldError } from "../../../core/api/field-error.ts"
import { draftOf } from "../../../core/api/draft.ts"
import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import type { ApiObject, ObjectMeta, Status } from "../../../core/api/meta.ts"
import { decodeObject as decodeBySchema } from "../../../core/api/schema/decode.ts"
import { badRequest, conflict, invalid, isFailure, notFound } from "../../../core/api/status.ts"
import { isObject } from "../../../core/base/json.ts"
import { admitBothPhases } from "../admission/plugin.ts"
import { instantNow, type RequestFlow } from "../server-calls.ts"
import { attributesOf, ok, targetOf, type HandlerResult, type Exchange } from "../exchange.ts"
import { objectKey, registryRoot } from "../resources.ts"
import { uidMismatch, write, type Change } from "../write.ts"

interface Binding extends ApiObject {
  readonly target: { readonly kind?: string; readonly name?: string }
}

const resource = { group: "", resource: "pods/binding" }

/** POST to a Pod's binding: assigns the Pod to a node. Upstream: the pod registry's BindingREST. */
export function* bind(exchange: Exchange): RequestFlow<HandlerResult | Status> {
  const { namespace, name } = targetOf(exchange)
  const binding = readBinding(exchange)
  if (isFailure(binding)) return binding
  const now = yield* instantNow()
  const refused = yield* admitBothPhases(
    exchange.server.admission,
    attributesOf(exchange, "CREATE", binding, undefined, now),
  )
  if (refused) return refused
  const outcome = yield* write(exchange, objectKey(exchange.resource, namespace, name), (current) =>
    decide(current as Pod | undefined, binding, name, now),
  )
  return isFailure(outcome)
    ? outcome
    : ok({ kind: "Status", apiVersion: "v1", metadata: {}, status: "Success" }, exchange, 201)
}

/** POST to `bindings`, which `kubectl create -f` uses. The Binding's name is the Pod's. Upstream: LegacyBindingREST. */
export function* bindByName(exchange: Exchange): RequestFlow<HandlerResult | Status> {
  const { value } = exchange.body
  const name = isObject(value) && isObject(value["metadata"]) ? value["metadata"]["name"] : undefined
  if (typeof name !== "string" || name === "") return badRequest("Name parameter required.")
  const pods = exchange.server.resources.byId("/v1/pods")
  return yield* bind({
    ...exchange,
    resource: pods,
    info: { ...exchange.info, resource: "pods", subresource: "binding", name },
  })
}

function readBinding({ body: { value }, info }: Exchange): Binding | Status {
  if (!isObject(value)) return badRequest("the request body is not a Binding")
  const decoded = decodeBySchema("v1/Binding", { apiVersion: "v1", kind: "Binding", ...value })
  if (!decoded.ok) return badRequest(`Binding in version "v1" cannot be handled as a Binding: ${decoded.error}`)
  const binding = decoded.value.value as Binding
  if (binding.metadata?.name && binding.metadata.name !== info.name)
    return badRequest("name in URL does not match name in Binding object")
  const errors: FieldError[] = []
  const { kind = "", name = "" } = binding.target ?? {}
  if (kind !== "" && kind !== "Node") errors.push(notSupported("target.kind", kind, ["Node", "<empty>"]))
  if (name === "") errors.push(required("target.name"))
  binding.metadata ??= {} as ObjectMeta
  return errors.length > 0 ? invalid({ group: "", kind: "Binding" }, info.name, errors) : binding
}

function decide(current: Pod | undefined, { metadata, target }: Binding, name: string, now: Instant): Change | Status {
  if (!current) return notFound({ group: "", resource: "pods" }, name)
  const why = whyNot(current, metadata.uid, name)
  if (why) return conflict(resource, name, why)
  const draft = draftOf(current)
  draft.spec.nodeName = target.name ?? ""
  if (metadata.labels) draft.metadata.labels = { ...draft.metadata.labels, ...metadata.labels }
  if (metadata.annotations) draft.metadata.annotations = { ...draft.metadata.annotations, ...metadata.annotations }
  const scheduled = { type: "PodScheduled", status: "True", lastTransitionTime: formatTime(now) } as const
  const conditions = draft.status.conditions ?? []
  const known = conditions.some(({ type }) => type === "PodScheduled")
  draft.status.conditions = known
    ? conditions.map((each) => (each.type === "PodScheduled" ? scheduled : each))
    : [...conditions, scheduled]
  delete draft.status.nominatedNodeName
  return { type: "put", draft }
}

function whyNot({ metadata, spec }: Pod, uid: string | undefined, name: string): string | undefined {
  if (uid && uid !== metadata.uid)
    return uidMismatch(`${registryRoot}pods/${metadata.namespace}/${name}`, uid, metadata.uid)
  if (metadata.deletionTimestamp) return `pod ${name} is being deleted, cannot be assigned to a host`
  if (spec.nodeName) return `pod ${name} is already assigned to node "${spec.nodeName}"`
  return spec.schedulingGates?.length ? `pod ${name} has non-empty .spec.schedulingGates` : undefined
}
