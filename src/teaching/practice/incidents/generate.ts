// Writes an incident as an ordinary scenario.
import { dump } from "js-yaml"
import { textAt } from "../../../core/base/json-path.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import { preserveRule } from "../common-rules.ts"
import { Picker } from "../picker.ts"
import type { Catalogue, Cause } from "./catalogue.ts"
import { formatCode, scenarioNameOf, type Level } from "./code.ts"
import { fillIncident, merged, workerCount, type Incident, type Workload } from "./fill.ts"
import { goalOf, responseMillisMax } from "./goal.ts"
import type { IncidentPlan } from "./plan.ts"
import {
  desiredWorkloads,
  entranceAddress,
  isReleased,
  repairOf,
  scriptOf,
  solutionOf,
  timelineOf,
} from "./timeline.ts"
import { profileOfEdition } from "../editions.ts"

export const scenarioFileName = "incident.yaml"
export const solutionFileName = "incident.solution.yaml"
const manifestFileName = "application.yaml"

/** The simulated minutes that the learner has. */
const deadlines: Readonly<Record<Level, number>> = { 1: 20, 2: 25, 3: 30 }
/** The number of causes that the debrief's question offers. */
const choiceCount = 6

export interface GeneratedIncident {
  readonly incident: Incident
  /** The scenario, its solution and its manifest, by file name. */
  readonly files: Readonly<Record<string, string>>
}

export function generateIncident(catalogue: Catalogue, plan: IncidentPlan): GeneratedIncident {
  const incident = fillIncident(catalogue, plan)
  const manifests = [incident, ...incident.causes, ...incident.workloads].flatMap(({ manifest }) => manifest ?? [])
  const files = {
    [scenarioFileName]: yamlOf(scenarioOf(catalogue, incident)),
    [solutionFileName]: yamlOf({ timeline: solutionOf(incident) }),
    [manifestFileName]: manifests.join("---\n"),
  }
  return { incident, files }
}

const yamlOf = (value: JsonObject): string => dump(value, { lineWidth: -1, noRefs: true })

function scenarioOf(catalogue: Catalogue, incident: Incident): JsonObject {
  const { plan, application, symptom, causes } = incident
  const code = formatCode(plan.code)
  const desired = desiredWorkloads(incident)
  const controlPlanes = causes.find((cause) => cause.controlPlanes)?.controlPlanes
  return {
    apiVersion: "orrery.dev/v1alpha1",
    kind: "Scenario",
    metadata: { name: scenarioNameOf(plan.code) },
    spec: {
      title: symptom.title,
      description: descriptionOf(incident, desired),
      minutes: 5 * plan.code.level,
      cluster: {
        profile: profileOfEdition(plan.code.edition),
        zones: 1,
        nodes: workerCount,
        ...(controlPlanes ? { controlPlanes } : {}),
        images: imagesOf(incident),
        ...(usesFlannel(incident) && { podNetwork: "flannel" }),
      },
      knowledge: "Commands",
      ...(application.addons ? { addons: application.addons } : {}),
      manifests: [manifestFileName],
      timeline: timelineOf(incident),
      openWhen: "since('alert') >= duration('0s')",
      goals: [goalOf(incident, desired, deadlines[plan.code.level])],
      hints: hintsOf(incident),
      diagnosis: {
        incident: code,
        began: "healthy",
        choices: choicesOf(catalogue, plan),
        causes: causes.map(({ evidence, lesson }) => ({ evidence, lesson })),
      },
      debrief: debriefOf(incident),
    },
  }
}

/** Causes that work with any plugin get Flannel too at times, so that seeing it does not give a cause away. */
function usesFlannel({ plan, causes, target }: Incident): boolean {
  if (causes.some(({ podNetwork }) => podNetwork === "flannel")) return true
  // Flannel does not enforce NetworkPolicies, and only an `open` workload has none.
  const isPossible = target.traits.includes("open") && causes.every(({ podNetwork }) => podNetwork === "any")
  return isPossible && new Picker(plan.code.seed, "incident/network").one([true, false])
}

function imagesOf(incident: Incident): readonly JsonObject[] {
  const { workloads, target, causes } = incident
  const next = merged(target.build, ...causes.map(({ release }) => release?.build), { name: target.nextImage })
  return [
    ...workloads.flatMap(({ build, image }) => (build ? [{ ...build, name: image }] : [])),
    ...(isReleased(incident) && target.build ? [next] : []),
  ].map(withShopVersion)
}

/** The shop shows its version on every page, which must agree with the tag in the runbook. */
const withShopVersion = (image: JsonObject): JsonObject =>
  textAt(image, "from").startsWith("orrery.dev/shop/")
    ? merged(image, { env: { SHOP_VERSION: versionOf(textAt(image, "name")) } })
    : image

/** It has the same form for every cause, so it shows neither which workload is affected nor whether one was released. */
function descriptionOf({ plan, application, symptom }: Incident, desired: readonly Workload[]): string {
  return [
    `${application.about} Users reach it at \`http://${entranceAddress}/\`, and expect a response within ${responseMillisMax} ms.`,
    "",
    `${symptom.task} ${preserveRule(plan.code.edition)} Older versions have a known vulnerability, so these must run:`,
    ...desired.map(
      ({ namespace, name, replicas, image }) => `• ${replicas} × \`${namespace}/${name}\`, ${tagOf(image)}`,
    ),
  ].join("\n")
}

const versionOf = (image: string): string => image.replace(/^.*:/, "")

const tagOf = (image: string): string =>
  image.startsWith("registry.internal/") ? `version \`${versionOf(image)}\`` : `\`${image}\``

function hintsOf({ symptom, causes }: Incident): readonly JsonObject[] {
  const goal = "resolved"
  return [
    { goal, after: "20s", text: symptom.hint },
    ...causes.flatMap(({ hints: [where = "", what = ""] }) => [
      { goal, cost: 1, text: where },
      { goal, cost: causes.length > 1 ? 1 : 3, text: what },
    ]),
    {
      goal,
      cost: 2,
      reveals: "Everything",
      text: "The diagram now shows the whole cluster. Select an object and ask Why?",
    },
  ]
}

/** The true causes among others that have the same symptom. */
function choicesOf({ causes }: Catalogue, plan: IncidentPlan): readonly JsonObject[] {
  const picker = new Picker(plan.code.seed, "incident/choices")
  const isWrong = (cause: Cause): boolean =>
    !plan.causes.includes(cause) &&
    cause.symptoms.includes(plan.symptom.id) &&
    (cause.edition ?? 1) <= plan.code.edition
  const wrong = picker.shuffled(causes.filter(isWrong)).slice(0, choiceCount - plan.causes.length)
  return picker
    .shuffled([...plan.causes, ...wrong])
    .map((cause) => ({ text: cause.title, correct: plan.causes.includes(cause) }))
}

function debriefOf(incident: Incident): string {
  const { causes, distractors } = incident
  const labels = causes.length > 1 ? ["First cause", "Second cause"] : ["Cause"]
  return [
    ...causes.map(({ explanation, docs }, i) => `**${labels[i]}.** ${explanation} [Read more](${docs}).`),
    "**One way to repair it:**",
    ["```sh", scriptOf(repairOf(incident)), "```"].join("\n"),
    ...(distractors.length > 0 ? [`**Unrelated.** ${distractors.map((each) => each.explanation).join(" ")}`] : []),
  ].join("\n\n")
}
