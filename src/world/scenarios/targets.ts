import { formatTime, instant } from "../../core/base/instant.ts"
import { parseLabelSelector } from "../../core/api/label-parser.ts"
import type { Kind } from "../../core/api/kind.ts"
import type { ApiObject } from "../../core/api/meta.ts"
import { matches } from "../../core/api/selectors.ts"
import { text, textAt } from "../../core/base/json-path.ts"
import type { JsonObject } from "../../core/base/json.ts"
import type { HostId } from "../../core/sim/types.ts"
import { hostNamed } from "./agent-client.ts"
import { kinds } from "./conditions/objects.ts"
import type { Fault, Machine, MachineFault, PodFault } from "./faults/fault.ts"
import { textOf, type RunContext } from "./run-context.ts"
import type { Target } from "./script/actions.ts"
import { isSameImage } from "./conditions/workloads.ts"
import { containersOf } from "./faults/pods.ts"

/** The existing machines that match a target, limited to its `count` or `percent`. */
export function machinesOf(
  ctx: RunContext,
  step: string,
  { roles, images, unit }: Pick<MachineFault, "roles" | "images" | "unit">,
  { names, selector, zones, count, percent }: Target,
): readonly Machine[] {
  const requested = images ? undefined : names?.map((template) => textOf(ctx, template))
  const labelled =
    selector === undefined
      ? undefined
      : selected(ctx, kinds.nodes, undefined, selector).map(({ metadata }) => metadata.name)
  // A target with `selector`, `count` or `percent` matches only the fault's first role, so that it does not hit the
  // control plane by accident. Faults on etcd are the exception.
  const isIndirect = selector !== undefined || count !== undefined || percent !== undefined
  // Nobody can repair the users' machine, so a fault hits it only by name.
  const allRoles = requested ? roles : roles.filter((role) => role !== "users")
  const eligibleRoles = !isIndirect || unit === "etcd" ? allRoles : roles.slice(0, 1)
  const all = ctx.context.machines.flatMap(({ spec, removed }, i): Machine[] => {
    const isMatch =
      !removed &&
      (unit === undefined || [...spec.units, ...(spec.fileManaged ?? [])].some(({ name }) => name === unit)) &&
      eligibleRoles.includes(text(spec.facts["role"])) &&
      (requested?.includes(spec.name) ?? true) &&
      (zones?.includes(text(spec.facts["zone"])) ?? true) &&
      (labelled?.includes(spec.name) ?? true)
    return isMatch ? [{ id: (i + 1) as HostId, spec }] : []
  })
  return pickRandom(ctx, step, all, count, percent)
}

/** Whether a container runs the target's image, if the target names one. */
export const runsImage = (container: JsonObject, { image }: Target): boolean =>
  image === undefined || isSameImage(textAt(container, "image"), image)

export const nameOf = (pod: JsonObject): string => textAt(pod, "metadata", "name")

/** The machine that a Pod is bound to. */
export const hostOf = ({ context }: RunContext, pod: JsonObject): HostId | undefined =>
  hostNamed(context, textAt(pod, "spec", "nodeName"))

/** All Pods that currently match a target, ignoring its `count` and `percent`. */
export function podsOf(
  ctx: RunContext,
  { component }: Pick<PodFault, "component">,
  target: Target,
): readonly JsonObject[] {
  const names = target.names?.map((template) => textOf(ctx, template))
  const zones =
    target.zones &&
    ctx.context.machines.flatMap(({ spec }) => (target.zones?.includes(text(spec.facts["zone"])) ? [spec.name] : []))
  return selected(
    ctx,
    kinds.pods,
    component?.namespace ?? target.namespace ?? "default",
    component?.selector ?? target.selector ?? "",
  )
    .filter((pod) => containersOf(pod).some((container) => runsImage(container, target)))
    .filter((pod) => {
      const [name, node] = [textAt(pod, "metadata", "name"), textAt(pod, "spec", "nodeName")]
      return (names?.includes(component ? node : name) ?? true) && (zones?.includes(node) ?? true)
    })
}

/**
 * Replaces each Pod in `chosen` that is deleted or terminating with one of `pods` that was created at or after `since`
 * (microseconds since 1970), if there is one.
 */
export function withReplacements(
  chosen: readonly string[],
  pods: readonly JsonObject[],
  since: number,
): readonly string[] {
  const staying = pods.filter((pod) => textAt(pod, "metadata", "deletionTimestamp") === "")
  const names = new Set(staying.map(nameOf))
  if (chosen.every((name) => names.has(name))) return chosen
  const replacements = staying
    .filter(
      (pod) =>
        !chosen.includes(nameOf(pod)) && textAt(pod, "metadata", "creationTimestamp") >= formatTime(instant(since)),
    )
    .map(nameOf)
  return chosen.map((name) => (names.has(name) ? name : (replacements.shift() ?? name)))
}

/** The first machine or zone that a fault names but that never existed, such as "machine nod-3". */
export function unknownTargetIn(
  ctx: RunContext,
  fault: Fault,
  { target, settings }: { readonly target: Target; readonly settings: unknown },
): string | undefined {
  const namesMachines = fault.hits === "machines" ? !fault.images : fault.component !== undefined
  const { to = [] } = settings as { readonly to?: readonly string[] }
  const names = namesMachines ? (target.names ?? []).map((template) => textOf(ctx, template)) : []
  const isMachine = (name: string): boolean => ctx.context.machines.some(({ spec }) => spec.name === name)
  const isZone = (name: string): boolean => ctx.context.machines.some(({ spec }) => spec.facts["zone"] === name)
  const machine = [...names, ...to.filter((name) => name !== "*" && !isZone(name))].find((name) => !isMachine(name))
  const zone = target.zones?.find((name) => !isZone(name))
  return machine === undefined ? zone && `zone ${zone}` : `machine ${machine}`
}

/** The error message for a target that matched nothing. */
export function noMatch(
  ctx: RunContext,
  fault: Fault,
  { names, selector, image, zones, namespace = "default" }: Target,
): string {
  const parsed = parseLabelSelector(selector ?? "")
  if (!parsed.ok) return `invalid selector: ${parsed.error}`
  if (!ctx.reader.store && (fault.hits === "pods" || selector !== undefined))
    return "the target cannot be looked up while etcd is down"
  const criteria = [
    fault.hits === "pods"
      ? `scheduled Pod in namespace ${fault.component?.namespace ?? namespace}`
      : `${fault.roles.join(" or ")} machine`,
    names && `named ${names.map((name) => textOf(ctx, name)).join(" or ")}`,
    selector && `with labels ${selector}`,
    image && `that runs ${image}`,
    zones && `in ${zones.join(" or ")}`,
    fault.hits === "machines" && fault.unit && `that runs ${fault.unit}`,
  ]
  return `the target matches nothing: there is no ${criteria.filter(Boolean).join(" ")}`
}

/** Picks `count` or `percent` of the items at random; all of them if neither is given. */
export function pickRandom<T>(
  { context }: Pick<RunContext, "context">,
  step: string,
  all: readonly T[],
  count: number | undefined,
  percent: number | undefined,
): readonly T[] {
  const requested = count ?? (percent === undefined ? all.length : Math.ceil((all.length * percent) / 100))
  const left = [...all]
  while (left.length > requested) left.splice(context.draw(`target/${step}`, left.length), 1)
  return left
}

function selected(
  { reader }: RunContext,
  kind: Kind,
  namespace: string | undefined,
  selector: string,
): readonly ApiObject[] {
  const read = parseLabelSelector(selector)
  return read.ok
    ? (reader.store?.objects(kind, namespace) ?? []).filter(({ metadata }) => matches(read.value, metadata.labels))
    : []
}
