// Picks an incident's names, ports, versions and details, and fills in the templates of its plan.
import { isObject, type JsonObject } from "../../../core/base/json.ts"
import { optional, record } from "../../../core/base/shape/record.ts"
import { Picker } from "../picker.ts"
import {
  fill,
  pickValues,
  readFields,
  readFilled,
  TemplateError,
  valuesUnder,
  variablesShape,
  type Values,
} from "../template.ts"
import type { Catalogue, Entry } from "./catalogue.ts"
import {
  applicationShape,
  causeShape,
  distractorShape,
  symptomShape,
  workloadTemplateShape,
  type ApplicationSpec,
  type CauseSpec,
  type DistractorSpec,
  type SymptomSpec,
  type WorkloadSpec,
} from "./formats.ts"
import type { IncidentPlan } from "./plan.ts"

/** A workload of the application, as it is before the incident. */
export interface Workload extends Pick<WorkloadSpec, "name" | "namespace" | "replicas" | "traits"> {
  readonly kind: "Deployment" | "StatefulSet"
  readonly image: string
  /** The image of its next release. */
  readonly nextImage: string
  /** How both images are built; undefined for a public image. */
  readonly build: JsonObject | undefined
  /** Its objects, if it has a template. */
  readonly manifest: string | undefined
}

/** An incident with every choice made. */
export interface Incident {
  readonly plan: IncidentPlan
  readonly application: ApplicationSpec
  readonly manifest: string
  readonly workloads: readonly Workload[]
  readonly target: Workload
  readonly symptom: SymptomSpec
  readonly causes: readonly CauseSpec[]
  readonly distractors: readonly DistractorSpec[]
  /** A worker node, for the causes and symptoms that concern one. */
  readonly node: string
}

export const workerCount = 3
/** How many replicas a symptom's scale-up adds. */
export const addedReplicas = 2

const variablesOnly = record({ variables: optional(variablesShape) })

export function fillIncident(catalogue: Catalogue, plan: IncidentPlan): Incident {
  const pickerFor = (purpose: string): Picker => new Picker(plan.code.seed, `incident/${plan.code.level}/${purpose}`)
  const withVariables = (entry: Entry, known: Values): Values =>
    pickValues(entry, readFields(entry, variablesOnly).variables ?? {}, known, pickerFor(entry.path))

  const shared = withVariables(plan.application, {})
  const application = readFilled(plan.application, shared, applicationShape)
  const versions = pickerFor("versions")
  const own = application.workloads.map((spec) => ownValues(spec, shared, versions))
  const valuesOf = (index: number): Values => ({
    ...shared,
    ...own[index],
    ...neighbourValues(application, own, index),
  })
  const workloads = application.workloads.map((spec, index) => readWorkload(catalogue, plan, spec, valuesOf(index)))
  const target = workloads[plan.target] as Workload

  const node = `node-${pickerFor("node").integer(1, workerCount)}`
  const known = {
    ...valuesOf(plan.target),
    node,
    title: application.title,
    moreReplicas: String(target.replicas + addedReplicas),
  }
  // Each workload's image is <<images.0>> and so on in the application's manifest.
  const images = valuesUnder("images.", Object.fromEntries(workloads.map(({ image }, index) => [index, image])))
  const distractorCount = plan.code.level === 1 ? 0 : pickerFor("distractors").integer(1, 2)
  const distractors = pickerFor("which distractors").shuffled(catalogue.distractors).slice(0, distractorCount)
  // A distractor's workload is picked by itself, so that it neither points to the target nor away from it.
  const bystander = valuesOf(pickerFor("bystander").integer(0, workloads.length - 1))
  return {
    plan,
    application,
    manifest: fill(plan.application.manifest, { ...shared, ...images }),
    workloads,
    target,
    node,
    symptom: readFilled(plan.symptom, withVariables(plan.symptom, known), symptomShape),
    causes: plan.causes.map((cause) => readFilled(cause, withVariables(cause, known), causeShape)),
    distractors: distractors.map((entry) => readFilled(entry, { ...bystander, node }, distractorShape)),
  }
}

function ownValues(spec: WorkloadSpec, shared: Values, picker: Picker): Values {
  const { name, namespace, kind = "Deployment", replicas, image, values } = spec
  const [major, minor, patch] = [picker.integer(1, 4), picker.integer(1, 19), picker.integer(0, 6)]
  const repository = `registry.internal/${shared["product"]}/${name}`
  const nextVersion = `${major}.${minor + 1}.${picker.integer(0, 6)}`
  return valuesUnder("", {
    ...values,
    name,
    namespace,
    kind,
    resource: `${kind.toLowerCase()}/${name}`,
    replicas,
    repository,
    nextVersion,
    image: image ?? `${repository}:${major}.${minor}.${patch}`,
    nextImage: image ?? `${repository}:${nextVersion}`,
  })
}

/** The values of the workload that this one calls, as <<upstream.NAME>>, and of one that calls it, as <<client.NAME>>. */
function neighbourValues({ workloads }: ApplicationSpec, own: readonly Values[], index: number): Values {
  const self = workloads[index]
  return {
    ...valuesUnder("upstream.", own[workloads.findIndex(({ name }) => name === self?.calls)] ?? {}),
    ...valuesUnder("client.", own[workloads.findIndex(({ calls }) => calls === self?.name)] ?? {}),
  }
}

function readWorkload(catalogue: Catalogue, plan: IncidentPlan, spec: WorkloadSpec, values: Values): Workload {
  const { name, namespace, replicas, traits, kind = "Deployment" } = spec
  const entry = catalogue.workloadTemplates.find(({ id }) => id === spec.template)
  if (spec.template !== undefined && !entry)
    throw new TemplateError(plan.application, `there is no file workloads/${spec.template}.yaml`)
  const { build = spec.build, manifest } = entry ? readFilled(entry, values, workloadTemplateShape) : {}
  const [image = "", nextImage = ""] = [values["image"], values["nextImage"]]
  return { name, namespace, kind, replicas, traits, image, nextImage, build, manifest }
}

/** Merges mappings recursively and joins lists. */
export function merged(...parts: readonly (JsonObject | undefined)[]): JsonObject {
  const result: Record<string, JsonObject[string]> = {}
  for (const [key, value] of parts.flatMap((part) => Object.entries(part ?? {}))) {
    const before = result[key]
    if (isObject(before) && isObject(value)) result[key] = merged(before, value)
    else result[key] = Array.isArray(before) && Array.isArray(value) ? [...before, ...value] : value
  }
  return result
}
