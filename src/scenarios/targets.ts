import { formatTime, instant } from "../base/instant.ts"
import { parseLabelSelector } from "../api/label-parser.ts"
import type { Kind } from "../api/kind.ts"
import type { ApiObject } from "../api/meta.ts"
import { matches } from "../api/selectors.ts"
import { text, textAt } from "../base/json-path.ts"
import type { JsonObject } from "../base/json.ts"
import type { HostId } from "../sim/types.ts"
import { kinds } from "./conditions/objects.ts"
import type { Fault, Machine, MachineFault, PodFault } from "./faults/fault.ts"
import { textOf, type Hand } from "./hand.ts"
import type { Target } from "./script/acts.ts"

/** The existing machines that match a target, limited to its `count` or `percent`. */
export function machinesOf(
  at: Hand,
  cue: string,
  { roles, images, unit }: Pick<MachineFault, "roles" | "images" | "unit">,
  { names, selector, zones, count, percent }: Target,
): readonly Machine[] {
  const wanted = images ? undefined : names?.map((words) => textOf(at, words))
  const labelled =
    selector === undefined
      ? undefined
      : selected(at, kinds.nodes, undefined, selector).map(({ metadata }) => metadata.name)
  // A selector, count or percent does not include the control plane, which must be targeted explicitly.
  const isVague = selector !== undefined || count !== undefined || percent !== undefined
  const meant = !isVague || unit === "etcd" ? roles : roles.slice(0, 1)
  const all = at.context.machines.flatMap(({ spec, removed }, i): Machine[] => {
    const isMeant =
      !removed &&
      (unit === undefined || [...spec.units, ...(spec.kept ?? [])].some(({ name }) => name === unit)) &&
      meant.includes(text(spec.facts["role"])) &&
      (wanted?.includes(spec.name) ?? true) &&
      (zones?.includes(text(spec.facts["zone"])) ?? true) &&
      (labelled?.includes(spec.name) ?? true)
    return isMeant ? [{ id: (i + 1) as HostId, spec }] : []
  })
  return some(at, cue, all, count, percent)
}

/** All Pods that currently match a target, ignoring its `count` and `percent`. */
export function podsOf(at: Hand, { part }: Pick<PodFault, "part">, target: Target): readonly JsonObject[] {
  const names = target.names?.map((words) => textOf(at, words))
  const zones =
    target.zones &&
    at.context.machines.flatMap(({ spec }) => (target.zones?.includes(text(spec.facts["zone"])) ? [spec.name] : []))
  return selected(
    at,
    kinds.pods,
    part?.namespace ?? target.namespace ?? "default",
    part?.selector ?? target.selector ?? "",
  )
    .map((pod) => pod as unknown as JsonObject)
    .filter((pod) => {
      const [name, node] = [textAt(pod, "metadata", "name"), textAt(pod, "spec", "nodeName")]
      return (names?.includes(part ? node : name) ?? true) && (zones?.includes(node) ?? true)
    })
}

/**
 * Replaces each chosen Pod that is deleted or terminating with one created after `since` (microseconds since 1970), if
 * there is one.
 */
export function withHeirs(chosen: readonly string[], pods: readonly JsonObject[], since: number): readonly string[] {
  const nameOf = (pod: JsonObject): string => textAt(pod, "metadata", "name")
  const staying = pods.filter((pod) => textAt(pod, "metadata", "deletionTimestamp") === "")
  const names = new Set(staying.map(nameOf))
  if (chosen.every((name) => names.has(name))) return chosen
  const heirs = staying
    .filter(
      (pod) =>
        !chosen.includes(nameOf(pod)) && textAt(pod, "metadata", "creationTimestamp") >= formatTime(instant(since)),
    )
    .map(nameOf)
  return chosen.map((name) => (names.has(name) ? name : (heirs.shift() ?? name)))
}

/** The first machine or zone that a fault names but that never existed, such as "machine nod-3". */
export function strangerIn(
  at: Hand,
  fault: Fault,
  { target, settings }: { readonly target: Target; readonly settings: unknown },
): string | undefined {
  const namesMachines = fault.hits === "machines" ? !fault.images : fault.part !== undefined
  const { to = [] } = settings as { readonly to?: readonly string[] }
  const names = namesMachines ? (target.names ?? []).map((words) => textOf(at, words)) : []
  const isMachine = (name: string): boolean => at.context.machines.some(({ spec }) => spec.name === name)
  const isZone = (name: string): boolean => at.context.machines.some(({ spec }) => spec.facts["zone"] === name)
  const machine = [...names, ...to.filter((name) => name !== "*" && !isZone(name))].find((name) => !isMachine(name))
  const zone = target.zones?.find((name) => !isZone(name))
  return machine === undefined ? zone && `zone ${zone}` : `machine ${machine}`
}

/** The error message for a target that matched nothing. */
export function noMatch(at: Hand, fault: Fault, { names, selector, zones, namespace = "default" }: Target): string {
  const parsed = parseLabelSelector(selector ?? "")
  if (!parsed.ok) return `invalid selector: ${parsed.error}`
  if (!at.sight.store && (fault.hits === "pods" || selector !== undefined))
    return "the target cannot be looked up while etcd is down"
  const criteria = [
    fault.hits === "pods"
      ? `scheduled Pod in namespace ${fault.part?.namespace ?? namespace}`
      : `${fault.roles.join(" or ")} machine`,
    names && `named ${names.map((name) => textOf(at, name)).join(" or ")}`,
    selector && `with labels ${selector}`,
    zones && `in ${zones.join(" or ")}`,
    fault.hits === "machines" && fault.unit && `that runs ${fault.unit}`,
  ]
  return `the target matches nothing: there is no ${criteria.filter(Boolean).join(" ")}`
}

/** Picks `count` or `percent` of the items at random; all of them if neither is given. */
export function some<T>(
  { context }: Pick<Hand, "context">,
  cue: string,
  all: readonly T[],
  count: number | undefined,
  percent: number | undefined,
): readonly T[] {
  const wanted = count ?? (percent === undefined ? all.length : Math.ceil((all.length * percent) / 100))
  const left = [...all]
  while (left.length > wanted) left.splice(context.draw(`target/${cue}`, left.length), 1)
  return left
}

function selected({ sight }: Hand, kind: Kind, namespace: string | undefined, selector: string): readonly ApiObject[] {
  const read = parseLabelSelector(selector)
  return read.ok
    ? (sight.store?.objects(kind, namespace) ?? []).filter(({ metadata }) => matches(read.value, metadata.labels))
    : []
}
