import { listAt } from "../base/json-path.ts"
import { isObject, type Json, type JsonObject } from "../base/json.ts"
import { isCloudDriver } from "./rules/csi.ts"
import type { Kind } from "./kind.ts"
import { controllerOf, type ApiObject } from "./meta.ts"
import { ingressNotSimulated, ingressSettingsNotSimulated } from "./kinds/networking/ingress-not-simulated.ts"
import { podNotSimulated, volumeSources, volumesOf } from "./kinds/core/pod/not-simulated.ts"

/** A field that is stored and served but has no effect. */
export interface NotSimulated {
  /** The field's path, as in validation errors: `spec.template.spec.volumes[0].nfs`, or "" for the whole object. */
  readonly path: string
  /** What happens instead. It follows "not simulated:" in the warning. */
  readonly why: string
}

const wholeKind: readonly NotSimulated[] = Object.freeze([
  { path: "", why: "objects of this kind are stored but have no effect" },
])

/**
 * The API server's warnings for a create, or for an update of `before`: one for each unsimulated field that the request
 * adds, because the field would otherwise seem to work. Objects that a controller manages are skipped, because the
 * warning was already given for their template. A stored kind that is not simulated at all gets a single warning, on
 * create.
 */
export function notSimulatedWarnings(kind: Kind, object: ApiObject, before: ApiObject | undefined): readonly string[] {
  if (!kind.simulated)
    return before || !kind.verbs.includes("get")
      ? []
      : [`${kind.plural} are not simulated yet: they are stored but have no effect`]
  if (controllerOf(object)) return []
  const fields = notSimulatedIn(kind, object)
  const known = before && fields.length > 0 ? notSimulatedIn(kind, before).map(({ path }) => path) : []
  return fields.filter(({ path }) => !known.includes(path)).map(({ path, why }) => `${path}: not simulated: ${why}`)
}

/**
 * The parts of an object that are not simulated: the whole object if its kind is not, and otherwise the non-empty
 * fields that are listed for its kind or its Pod spec. The object may be any value that decodes with its kind's schema.
 */
export function notSimulatedIn(kind: Kind, object: ApiObject): readonly NotSimulated[] {
  if (!kind.simulated) return wholeKind
  const fields: JsonObject = object
  const own = Object.entries(kind.notSimulated).flatMap(([path, why]) => found(fields, path, why))
  if (kind.kind === "Ingress" && !kind.defined) return [...own, ...ingressNotSimulated(object)]
  if (kind.kind === "ConfigMap" && !kind.defined) return [...own, ...ingressSettingsNotSimulated(object)]
  if (kind.kind === "PersistentVolume") return [...own, ...foreignDriver(fields)]
  if (kind.podSpec === "") return own
  const spec = at(fields, kind.podSpec)
  if (!isObject(spec)) return own
  const ofPod = Object.entries(podNotSimulated)
    // Do not report HTTPS probes in mirror Pods (those owned by a Node). All of kubeadm's static Pods have such probes,
    // and there they work.
    .filter(([path]) => !(controllerOf(object)?.kind === "Node" && path.endsWith("=HTTPS")))
    // A single container has nothing to share a Pod-level limit with.
    .filter(([path]) => path !== "resources.limits" || hasSeveralContainers(spec))
    .flatMap(([path, why]) => found(spec, path, why))
  return [
    ...own,
    ...[...ofPod, ...volumesNotSimulated(spec)].map(({ path, why }) => ({ path: `${kind.podSpec}.${path}`, why })),
  ]
}

const hasSeveralContainers = (spec: JsonObject): boolean =>
  listAt(spec, "containers").length + listAt(spec, "initContainers").length > 1

function foreignDriver(volume: JsonObject): NotSimulated[] {
  const driver = at(volume, "spec.csi.driver")
  const why = "only the simulated cloud's CSI drivers run, so the volume is never mounted"
  return typeof driver === "string" && !isCloudDriver(driver) ? [{ path: "spec.csi.driver", why }] : []
}

function volumesNotSimulated(spec: Json): NotSimulated[] {
  return volumesOf(spec).flatMap((volume, i) =>
    Object.keys(volume)
      .filter((field) => field !== "name" && !volumeSources.includes(field))
      .map((field) => ({ path: `volumes[${i}].${field}`, why: "volumes of this type are not mounted" })),
  )
}

const at = (fields: Json, path: string): Json | undefined =>
  path.split(".").reduce<Json | undefined>((value, name) => (isObject(value) ? value[name] : undefined), fields)

/**
 * The syntax of a listed path. `a.b` matches any non-empty value, `a.b=value` matches only that value, and `a.b!=value`
 * only another one.
 */
const shape = /^([^!=]+)(?:(!?)=(.*))?$/

/** Expands a path without indexes to every location that has a non-empty or matching value. */
function found(root: Json, path: string, why: string): NotSimulated[] {
  const [, names = "", not, expected] = shape.exec(path) ?? []
  const matchesValue = (value: Json): boolean =>
    expected === undefined
      ? !isEmpty(value)
      : ((typeof value === "boolean" ? String(value) : value) === expected) === (not === "")
  return places(root, names.split("."), "")
    .filter(({ value }) => matchesValue(value))
    .map((place) => ({ path: place.path, why }))
}

interface Place {
  readonly path: string
  readonly value: Json
}

function places(value: Json | undefined, names: readonly string[], path: string): Place[] {
  if (value === undefined || value === null) return []
  if (names.length === 0) return [{ path, value }]
  if (Array.isArray(value)) return (value as readonly Json[]).flatMap((item, i) => places(item, names, `${path}[${i}]`))
  const [name = "", ...rest] = names
  return isObject(value) ? places(value[name], rest, path === "" ? name : `${path}.${name}`) : []
}

const isEmpty = (value: Json): boolean =>
  value === false || value === "" || value === 0 || (typeof value === "object" && Object.keys(value ?? {}).length === 0)
