import { positionsIn, type YamlPosition } from "../../core/api/yaml-positions.ts"
import { readDocuments } from "../../core/api/yaml.ts"
import { listAt } from "../../core/base/json-path.ts"
import { type Json, type JsonObject, isObject, stringsIn } from "../../core/base/json.ts"
import { optional, record } from "../../core/base/shape/record.ts"
import { oneOf, text, integerShape } from "../../core/base/shape/scalars.ts"
import { described, type Problem, type Shape } from "../../core/base/shape/shape.ts"
import { codeVariablePrefix } from "../scenarios/code-variables/state.ts"
import { asTyped, typedDocument } from "../scenarios/script/as-typed.ts"
import { scriptFields, solutionShape } from "../scenarios/script/fields.ts"
import { withFiles, type Files } from "../scenarios/script/files.ts"
import { unquotedTemplate } from "../scenarios/script/unquoted-template.ts"
import { copyingMistake } from "../scenarios/script/yaml-mistakes.ts"
import { booleanParams, emptyHints, lostDigits, publishedComments } from "./scenario-mistakes.ts"
import { textWarnings } from "./scenario-text-warnings.ts"
import { readTopology, type Topology } from "./topology.ts"
import { topologyShape } from "./topology-shape.ts"
import type { SettingValues } from "../scenarios/script/experiment.ts"
import { withSettings, type ChosenSettings } from "../scenarios/script/with-settings.ts"
import { hasPast, type WrittenScript } from "../scenarios/script/written.ts"
import { validateScript } from "../scenarios/script/validate.ts"
import { experimentLimits } from "../scenarios/script/experiment-limits.ts"

/** A parsed scenario file. */
export interface ScenarioFile {
  readonly name: string
  readonly seed: number
  readonly topology: Topology
  /** Set if the file leaves its profile to the release that reads it. */
  readonly namesNoProfile?: true
  /** The estimated time to solve the scenario, in minutes. */
  readonly minutes?: number | undefined
  /** Markdown to show when the scenario has ended. */
  readonly debrief?: string | undefined
  /** The script, with its referenced files inlined. */
  readonly script: WrittenScript
  /** For an experiment, the settings that were filled in. */
  readonly chosen?: ChosenSettings
}

/** A problem in a file, with its line and column. */
export interface FileProblem extends Problem, YamlPosition {}

/** The schema of a scenario file. It has the form of a Kubernetes resource, but no cluster serves it. */
export const scenarioShape = record({
  apiVersion: oneOf("orrery.dev/v1alpha1"),
  kind: oneOf("Scenario"),
  metadata: record({
    name: text({
      max: 60,
      pattern: /^[a-z0-9]([-a-z0-9]*[a-z0-9])?$/,
      like: "a name of lower case letters, digits and hyphens",
    }),
  }),
  spec: record({
    seed: optional(
      described(
        "The same seed gives the same run. 0 keeps the seed of the cluster. Default: 1",
        integerShape(0, 2 ** 31 - 1),
      ),
    ),
    cluster: optional(described("The cluster's topology", topologyShape)),
    ...scriptFields,
  }),
})

interface InvalidFile {
  readonly problems: readonly FileProblem[]
}

/** Adds line and column numbers to the problems. */
function withPositions(source: string, problems: readonly Problem[]): InvalidFile {
  const placeOf = positionsIn(source)
  return { problems: problems.map((each) => ({ ...each, ...placeOf(each.path) })) }
}

/** Parses a file's single YAML document. */
function documentOf(source: string): { readonly value: Json } | InvalidFile {
  const { documents, problem } = readDocuments(source)
  const [document, ...more] = documents
  const bad =
    (problem && (unquotedTemplate(source) ?? copyingMistake(source))) ??
    problem ??
    more.map(({ line }) => ({ line, column: 1, message: "the file must contain exactly one YAML document" }))[0] ??
    // The labels of the choices 1.1 and 1.10 are not duplicates.
    (document?.duplicate && typedDocument(source)?.duplicate)
  if (bad) return { problems: [{ path: "", ...bad }] }
  if (source.trim() === "") return { problems: [{ path: "", line: 1, column: 1, message: "the file is empty" }] }
  return { value: document?.value ?? null }
}

function validated(source: string, value: Json, shape: Shape<unknown>): { readonly value: JsonObject } | InvalidFile {
  const schemaProblems = shape.problems(value, "")
  return schemaProblems.length > 0 ? withPositions(source, schemaProblems) : { value: value as JsonObject }
}

interface ScenarioDocument {
  readonly value: JsonObject
  readonly chosen?: ChosenSettings | undefined
  readonly warnings?: readonly Problem[]
}

/** The valid document of a scenario file, with the settings of an experiment filled in. */
function scenarioDocument(source: string, files: Files, values: SettingValues): ScenarioDocument | InvalidFile {
  const document = documentOf(source)
  if ("problems" in document) return document
  const { value } = document
  if (!isObject(value) || !isObject(value["spec"])) return validated(source, value, scenarioShape)
  const typed = asTyped(source, value["spec"])
  const filled = withSettings(typed, files, values)
  if ("problems" in filled) return withPositions(source, filled.problems.map(inSpec))
  const valid = validated(source, { ...value, spec: filled.spec }, scenarioShape)
  return "problems" in valid ? valid : { ...valid, chosen: filled.chosen, warnings: lostDigits(typed, files) }
}

const inSpec = ({ path, message }: Problem): Problem => ({ path: `spec.${path}`, message })

/** Reads a solution file and returns the scenario's script with the solution's steps appended. Never throws. */
export function readSolution(
  source: string,
  files: Files,
  { script }: ScenarioFile,
): { readonly script: WrittenScript } | InvalidFile {
  const document = documentOf(source)
  const read = "problems" in document ? document : validated(source, document.value, solutionShape)
  if ("problems" in read) return read
  const own = script.timeline ?? []
  // A solution stands for a learner, whose mistyped commands do not end the run.
  const written = listAt(withFiles(read.value, files), "timeline")
  const hasCodeVariables = stringsIn([script, written]).some((text) => text.includes(codeVariablePrefix))
  const isActorRelevant = hasPast(script) || script.outageCost !== undefined || hasCodeVariables
  const steps = written.map((step) => ({ mayFail: true, ...(isActorRelevant && { byLearner: true }), ...step }))
  const parsed = validateScript({ ...script, timeline: [...own, ...steps] })
  // Report step indices relative to the solution's own timeline.
  return "play" in parsed
    ? { script: parsed.script }
    : withPositions(
        source,
        parsed.problems.map(({ path, message }) => ({
          path: path.replace(/^timeline\[(\d+)\]/, (_, place) => `timeline[${Number(place) - own.length}]`),
          message,
        })),
      )
}

/** Parses a scenario file, or returns the problems found, each with its line and field. Never throws. */
export function readScenarioFile(
  source: string,
  files: Files,
  settings: SettingValues = {},
): { readonly scenario: ScenarioFile; readonly warnings: readonly FileProblem[] } | InvalidFile {
  const document = scenarioDocument(source, files, settings)
  if ("problems" in document) return document
  const { metadata, spec } = document.value as {
    readonly metadata: { readonly name: string }
    readonly spec: JsonObject
  }
  const { seed = 1, cluster = {}, ...rest } = spec
  const read = validateScript(withFiles({ title: metadata.name, ...rest }, files))
  if ("problems" in read) return withPositions(source, [...booleanParams(spec), ...read.problems.map(inSpec)])
  const { script } = read
  if (
    !read.play.experiment &&
    !read.play.taskList &&
    read.play.stops.length === 0 &&
    read.play.goals.length > 0 &&
    !read.play.goals.some(({ mode, within }) => mode === "Eventually" || within !== undefined)
  )
    return withPositions(source, [
      {
        path: "spec.goals",
        message: "the scenario would never end: add an Eventually goal, a goal with within, or stopWhen",
      },
    ])
  const topology = readTopology(cluster)
  const hasMonitoring = [spec, cluster as JsonObject].some(
    ({ addons }) => Array.isArray(addons) && addons.includes("monitoring"),
  )
  if (read.play.alerts.length > 0 && !hasMonitoring)
    return withPositions(source, [
      { path: "spec.alerts", message: "alerts need Prometheus: add `addons: [monitoring]` to spec.cluster" },
    ])
  if (read.play.experiment && !("error" in topology) && topology.nodes > experimentLimits.nodes)
    return withPositions(source, [
      { path: "spec.cluster", message: `an experiment has at most ${experimentLimits.nodes} nodes` },
    ])
  return "error" in topology
    ? withPositions(source, [{ path: "spec.cluster", message: topology.error }])
    : {
        scenario: {
          name: metadata.name,
          seed: seed as number,
          topology,
          ...((cluster as JsonObject)["profile"] === undefined && { namesNoProfile: true }),
          minutes: script.minutes,
          debrief: script.debrief,
          script,
          ...(document.chosen && { chosen: document.chosen }),
        },
        warnings: [
          ...textWarnings(source, spec),
          ...withPositions(source, [...(document.warnings ?? []), ...emptyHints(script), ...publishedComments(script)])
            .problems,
        ],
      }
}

/** Locates a step's runtime error in a scenario or solution file. Empty if the file has no such step. */
export function problemsOfStep(source: string, step: string, message: string): readonly FileProblem[] {
  const file = readDocuments(source).documents[0]?.value as JsonObject
  const timeline = "spec" in file ? ["spec", "timeline"] : ["timeline"]
  return withPositions(
    source,
    listAt(file, ...timeline).flatMap(({ name }, i) =>
      name === step ? [{ path: `${timeline.join(".")}[${i}]`, message }] : [],
    ),
  ).problems
}

/** A file's name and text. */
interface SourceFile {
  readonly file: string
  readonly source: string
}

/** Formats a warning of a run with its file and line. The solution's steps follow the scenario's in the script. */
export function warningText({ path, message }: Problem, scenario: SourceFile, solution?: SourceFile): string {
  const ownSteps = listAt(readDocuments(scenario.source).documents[0]?.value as JsonObject, "spec", "timeline").length
  const [, step, rest = ""] = /^timeline\[(\d+)\](.*)$/.exec(path) ?? []
  const isInSolution = solution !== undefined && Number(step) >= ownSteps
  const { file, source } = isInSolution ? solution : scenario
  const field = isInSolution ? `timeline[${Number(step) - ownSteps}]${rest}` : `spec.${path}`
  return problemText(file, { path: field, message, ...positionsIn(source)(field) })
}

/**
 * Formats a problem with its position, for example "zone-loss.yaml:12:5: spec.timeline[2].at: must be a duration such
 * as 90s or 2m, not 5".
 */
export const problemText = (file: string, { line, column, path, message }: FileProblem): string =>
  `${file}:${line}:${column}: ${path === "" ? "" : `${path}: `}${message}`
