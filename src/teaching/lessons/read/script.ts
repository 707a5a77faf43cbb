import { positionsIn } from "../../../core/api/yaml-positions.ts"
import { readDocuments } from "../../../core/api/yaml.ts"
import { formatDuration } from "../../../core/base/duration.ts"
import { isObject, type Json, type JsonObject } from "../../../core/base/json.ts"
import type { Problem as FieldProblem } from "../../../core/base/shape/shape.ts"
import { scenarioShape } from "../../../world/cluster/scenario-file.ts"
import { codeVariablePrefix } from "../../../world/scenarios/code-variables/state.ts"
import { asTyped } from "../../../world/scenarios/script/as-typed.ts"
import { withFiles } from "../../../world/scenarios/script/files.ts"
import type { Scenario } from "../../../world/scenarios/script/scenario.ts"
import { unquotedTemplate } from "../../../world/scenarios/script/unquoted-template.ts"
import type { WrittenScript } from "../../../world/scenarios/script/written.ts"
import { validateScript } from "../../../world/scenarios/script/validate.ts"
import { codeOf } from "../code-blocks.ts"
import type { Files, Problem, Step } from "../contract.ts"
import { goalsOf, type FrontMatter } from "./front-matter.ts"
import type { Markdown } from "./markdown.ts"
import { mappingIn } from "./references.ts"
import type { ParsedFrontMatter } from "./split.ts"

const scenarioFile = "scenario.yaml"

type Problems = { readonly problems: readonly Problem[] }

/**
 * Builds the script that the scenario runner executes for a lesson, from the lesson's goals, its checkpoints
 * (`:::mark`), the manifests in `start/` and its scenario file. Returns the problems found if the script is invalid.
 * `file` is the file with the front matter.
 */
export function readScript(
  files: Files,
  file: string,
  { head, lineOf }: ParsedFrontMatter,
  steps: readonly Step[],
): { readonly script: WrittenScript; readonly play: Scenario } | Problems {
  const spec = head.scenario === undefined ? {} : readSpec(files)
  if (hasProblems(spec)) return spec
  const goals = goalsOf(head)
  const { cluster: _, seed: __, goals: more = [], manifests = [], ...rest } = spec
  const start = Object.keys(files)
    .filter((name) => /^start\/(?!\._)[^/]+\.ya?ml$/.test(name))
    .toSorted()
  const present = start.map((name) => name.slice("start/".length)).join(", ")
  if (head.start && head.start.toSorted().join(", ") !== present) {
    const message = `lists [${head.start.join(", ")}], but the files found in start/ are [${present}]`
    return { problems: [{ file, line: lineOf("start"), field: "start", message }] }
  }
  const script = {
    ...rest,
    ...(head.let && { let: { ...(spec["let"] as JsonObject | undefined), ...head.let } }),
    lesson: head.id,
    title: head.title,
    marks: [
      ...steps.flatMap((step) => (step.type === "mark" || step.type === "attack" ? [step.id] : [])),
      // These are never set. They tell the grader which experiments the student's version had as tasks.
      ...steps.flatMap((step) => (step.type === "experiment" && step.solution ? [step.id] : [])),
    ],
    manifests: [...(manifests as readonly Json[]), ...start.map((name) => ({ name, text: files[name] ?? "" }))],
    goals: [...goals.map(scriptGoalOf), ...(more as readonly Json[])],
    ...(Object.values(files).some((text) => text.includes(codeVariablePrefix)) && {
      givenManifests: manifestsIn(steps),
    }),
  }
  const read = validateScript(script)
  if ("play" in read) return read
  return { problems: read.problems.map((problem) => locate(problem, files, file, { head, lineOf })) }
}

/** The code blocks that may hold manifests, without the values that only a running cluster can fill in. */
const manifestsIn = (steps: readonly Step[]): readonly string[] =>
  steps
    .flatMap(codeOf)
    .map(({ text }) => text.filter((part) => typeof part === "string").join(""))
    .filter((text) => text.includes("apiVersion"))

/** Finds the file and line of a problem with a lesson's script: in the front matter of `file`, or in the scenario. */
export function locate(
  { path, message }: FieldProblem,
  files: Files,
  file: string,
  { head, lineOf }: ParsedFrontMatter,
): Problem {
  const field = frontMatterFieldOf(head, path)
  return field === undefined
    ? inScenario(files, { path: `spec.${path}`, message })
    : { file, line: lineOf(field), field, message }
}

const hasProblems = (spec: JsonObject | Problems): spec is Problems => "problems" in spec

/** Reads the `spec` of the lesson's scenario file, which has the same schema as any scenario. */
function readSpec(files: Files): JsonObject | Problems {
  const {
    documents: [document],
    problem = document?.duplicate,
  } = readDocuments(files[scenarioFile] ?? "")
  if (problem) {
    const { line, message } = unquotedTemplate(files[scenarioFile] ?? "") ?? problem
    return { problems: [{ file: scenarioFile, line, field: "", message }] }
  }
  const value = document?.value ?? null
  const schemaProblems = scenarioShape.problems(value, "")
  if (schemaProblems.length > 0) return { problems: schemaProblems.map((each) => inScenario(files, each)) }
  const { spec } = asTyped(files[scenarioFile] ?? "", (value as { readonly spec: JsonObject }).spec)
  return withFiles(spec, (name) => files[name])
}

/** Turns each value in the text that is only the name of a parameter such as 1.30 into the text that was typed. */
export function withTypedValues(markdown: Markdown, files: Files): Markdown {
  const source = files[scenarioFile] ?? ""
  const { spec } = mappingIn(source)
  if (!isObject(spec)) return markdown
  const { params } = asTyped(source, spec)
  const values = markdown.values.map((value) => {
    const [text] = params.get(value.expression) ?? []
    return text === undefined ? value : { ...value, expression: `'${text}'` }
  })
  return { ...markdown, values }
}

const inScenario = (files: Files, { path, message }: FieldProblem): Problem => ({
  file: scenarioFile,
  line: positionsIn(files[scenarioFile] ?? "")(path).line,
  field: path,
  message,
})

/** Maps a path in the script to a front matter field; undefined if the path belongs to the scenario file. */
function frontMatterFieldOf(head: FrontMatter, path: string): string | undefined {
  if (Object.keys(head.let ?? {}).some((name) => path === `let.${name}`)) return path
  const [, index = "", field = ""] = /^goals\[(\d+)\](.*)$/.exec(path) ?? []
  if (index === "" || Number(index) >= goalsOf(head).length) return undefined
  return `${head.goal ? (index === "0" ? "goal" : `goals[${Number(index) - 1}]`) : `goals[${index}]`}${field}`
}

/** Converts a front matter goal to the script's format. */
const scriptGoalOf = ({ id, within, stable, ...rest }: ReturnType<typeof goalsOf>[number]): JsonObject => ({
  name: id,
  ...rest,
  ...(within === undefined ? {} : { within: formatDuration(within) }),
  ...(stable === undefined ? {} : { stable: formatDuration(stable) }),
})
