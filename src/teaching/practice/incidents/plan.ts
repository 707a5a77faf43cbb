// Chooses what an incident consists of. This is cheap: no template is filled in.
import { Picker } from "../picker.ts"
import { workloadsWith, type Application, type Catalogue, type Cause, type Entry, type Symptom } from "./catalogue.ts"
import type { IncidentCode, Level } from "./code.ts"
import { rankOf } from "./formats.ts"

export interface IncidentPlan {
  readonly code: IncidentCode
  readonly application: Application
  /** The index of the workload that the causes affect. */
  readonly target: number
  readonly symptom: Symptom
  /** One cause, or two of which the first hides the second. */
  readonly causes: readonly Cause[]
  readonly distractors: readonly Entry[]
}

/** `only` names the cause instead of leaving it to the seed, for an author who tries one. */
export function planIncident(catalogue: Catalogue, code: IncidentCode, only?: Cause): IncidentPlan {
  const picker = new Picker(code.seed, `incident/${code.level}`)
  const isPublished = ({ edition = 1 }: Application | Cause): boolean => edition <= code.edition
  const causes = catalogue.causes.filter(isPublished)
  const applications = catalogue.applications.filter(isPublished)
  const placesOf = (...chosen: readonly Cause[]): readonly Place[] => placesFor(applications, chosen)
  const isPairOf = (first: Cause, second: Cause): boolean => hides(first, second) && placesOf(first, second).length > 0
  const draw = catalogue.team ? drawBySymptom : drawByFamily
  const { chosen, symptoms } = draw({ catalogue, causes, isPairOf, level: code.level, picker, only })

  // The application is picked first, so that one with more workloads is no likelier.
  const places = placesOf(...chosen)
  const application = picker.one([...new Set(places.map((place) => place.application))])
  const { target } = picker.one(places.filter((place) => place.application === application))
  const symptomId = picker.one(symptoms)
  const symptom = catalogue.symptoms.find(({ id }) => id === symptomId) as Symptom
  return { code, application, target, symptom, causes: chosen, distractors: distractorsOf(catalogue, code) }
}

function distractorsOf({ distractors }: Catalogue, { seed, level }: IncidentCode): readonly Entry[] {
  if (level === 1) return []
  const count = new Picker(seed, `incident/${level}/distractors`).integer(1, 2)
  return new Picker(seed, `incident/${level}/which distractors`).shuffled(distractors).slice(0, count)
}

type Place = Pick<IncidentPlan, "application" | "target">

function placesFor(applications: readonly Application[], causes: readonly Cause[]): readonly Place[] {
  const needs = causes.flatMap((cause) => cause.needs)
  return applications.flatMap((application) =>
    workloadsWith(application, needs).map((target) => ({ application, target })),
  )
}

interface Pool {
  readonly catalogue: Catalogue
  readonly causes: readonly Cause[]
  readonly isPairOf: (first: Cause, second: Cause) => boolean
  readonly level: Level
  readonly picker: Picker
  readonly only: Cause | undefined
}

interface Draw {
  readonly chosen: readonly Cause[]
  /** The ids of the symptoms that the incident may have. */
  readonly symptoms: readonly string[]
}

/** A symptom with fewer causes than this is drawn less often, so that those causes do not become too common. */
const causesForFullWeight = 3
/** At level 3, how much likelier a cause of that level is than one of level 2. */
const ownLevelWeight = 4

/** The symptom comes first, so that the number of its causes does not decide how often a learner meets it. */
function drawBySymptom({ catalogue, causes, isPairOf, level, picker, only }: Pool): Draw {
  const fitting = only ? [only] : causes.filter((cause) => cause.level === level || (level === 3 && cause.level === 2))
  const showing = ({ id }: Symptom, among: readonly Cause[] = fitting): readonly Cause[] =>
    among.filter(({ symptoms }) => symptoms.includes(id))
  const symptom = picker.weighted(
    catalogue.symptoms,
    (each) => (each.weight ?? 1) * Math.min(showing(each).length, causesForFullWeight),
  )
  const first = picker.weighted(showing(symptom), (cause) => (cause.level === level ? ownLevelWeight : 1))
  const hidden = level === 3 ? showing(symptom, causes).filter((other) => isPairOf(first, other)) : []
  return { chosen: hidden.length > 0 ? [first, picker.one(hidden)] : [first], symptoms: [symptom.id] }
}

/** At level 3, the percentage of incidents that have two causes. */
const pairPercent = 70

/** The order of draws on which the codes of edition 1 depend. */
function drawByFamily({ causes, isPairOf, level, picker, only }: Pool): Draw {
  const pick = (among: readonly Cause[]): Cause => (level === 3 ? picker.one(among) : pickByFamily(among, picker))
  const isPair = level === 3 && (only ? only.level < 3 : picker.integer(1, 100) <= pairPercent)
  const fitsLevel = (cause: Cause): boolean => (level === 2 ? cause.level <= 2 : cause.level === level)
  const hidesAnother = (cause: Cause): boolean => blocksNewPods(cause) && causes.some((other) => isPairOf(cause, other))
  const first = only ?? pick(causes.filter(isPair ? hidesAnother : fitsLevel))
  const hidden = isPair ? causes.filter((other) => isPairOf(first, other)) : []
  const chosen = hidden.length > 0 ? [first, pick(hidden)] : [first]
  return { chosen, symptoms: sharedSymptoms(chosen) }
}

/** Every family is equally likely, however many causes it has. */
function pickByFamily(causes: readonly Cause[], picker: Picker): Cause {
  const family = picker.one([...new Set(causes.map((cause) => cause.family))])
  return picker.one(causes.filter((cause) => cause.family === family))
}

const sharedSymptoms = (causes: readonly Cause[]): readonly string[] =>
  (causes[0]?.symptoms ?? []).filter((id) => causes.every(({ symptoms }) => symptoms.includes(id)))

const canBePaired = ({ stage, alone, level }: Cause): boolean => stage !== undefined && !alone && level < 3

/** Whether the second cause shows only once the first is repaired: no Pod gets as far as its stage. */
function hides(first: Cause, second: Cause): boolean {
  if (!canBePaired(first) || !canBePaired(second) || first.family === second.family) return false
  return blocksNewPods(first) && rankOf(first) < rankOf(second) && sharedSymptoms([first, second]).length > 0
}

/** Whether a cause keeps new Pods from becoming ready, and so does no harm until some are created. */
export const blocksNewPods = (cause: Pick<Cause, "stage">): boolean => rankOf(cause) <= rankOf({ stage: "ready" })
