// Parts of files. Each is completed to a whole file, and given to the product's reader of that format.
import { expect } from "vitest"
import { parse, stringify } from "yaml"
import { loadCatalogue } from "../../src/cli/incident/catalogue.ts"
import { filesIn } from "../../src/cli/lesson-folders.ts"
import { courseProblems, readCourse } from "../../src/cli/site/course.ts"
import type { JsonObject } from "../../src/core/base/json.ts"
import { parseQuery } from "../../src/core/promql/query.ts"
import { readConfiguration } from "../../src/kubernetes/monitoring/alertmanager/configuration.ts"
import { readHandlers } from "../../src/machine/containers/programs/teaching-server/handlers.ts"
import { checkEvidence, evidenceFile, readEvidence } from "../../src/teaching/lessons/check/evidence.ts"
import type { Files, Lesson } from "../../src/teaching/lessons/contract.ts"
import { readLesson, readTranslations } from "../../src/teaching/lessons/read/lesson.ts"
import { latestEdition } from "../../src/teaching/practice/editions.ts"
import { generateIncident } from "../../src/teaching/practice/incidents/generate.ts"
import { planIncident } from "../../src/teaching/practice/incidents/plan.ts"
import { readText } from "../../src/tooling/manual/sources.ts"
import { readSaved } from "../../src/world/cluster/recording/read.ts"
import { readScenarioFile, type ScenarioFile } from "../../src/world/cluster/scenario-file.ts"
import type { Block, Checker } from "./blocks.ts"
import { folderWith } from "./folder.ts"

export const fieldsOf = (yaml: string): JsonObject => parse(yaml) as JsonObject

/** Claims YAML whose first field, or that of its first item, is one of these. */
export const yamlStartingWith =
  (...fields: readonly string[]) =>
  ({ language, text }: Block): boolean =>
    language === "yaml" && fields.includes(/^(?:- )?(\w+):/m.exec(text)?.[1] ?? "")

export function scenarioWith(fields: JsonObject): ScenarioFile {
  const spec = { cluster: { profile: 4 }, goals: [{ name: "goal", expect: "pods().size() > 0" }], ...fields }
  const file = { apiVersion: "orrery.dev/v1alpha1", kind: "Scenario", metadata: { name: "example" }, spec }
  const read = readScenarioFile(stringify(file), () => undefined)
  if ("problems" in read) throw new Error(stringify(read.problems))
  expect(read.warnings).toEqual([])
  return read.scenario
}

/** Puts a fragment in its place in a scenario's `spec`. */
function specOf(yaml: string): JsonObject {
  const fields = fieldsOf(yaml)
  if (Array.isArray(fields)) return { timeline: fields }
  if ("fault" in fields) return { timeline: [{ name: "step", at: "1s", ...fields }] }
  if ("expect" in fields) return { goals: [{ name: "goal", ...fields }] }
  return (fields["spec"] as JsonObject | undefined) ?? fields
}

/** A fragment may rely on the cluster of an earlier one. */
function clusterBefore({ earlier }: Block): JsonObject {
  const block = earlier.findLast(yamlStartingWith("cluster"))
  return block ? { cluster: fieldsOf(block.text)["cluster"] ?? {} } : {}
}

/** A lesson that declares the goals that `body` names. */
function lessonFiles(body: string, fields: JsonObject = {}): Files {
  const goalsMatching = (pattern: RegExp, rest: JsonObject): readonly JsonObject[] =>
    [...body.matchAll(pattern)].map(([, id = ""]) => ({ id, expect: "pods().size() > 0", ...rest }))
  const attack = /:::attack\{#([\w-]+)/.exec(body)?.[1]
  const goals = [
    ...goalsMatching(/\bgoal="([\w-]+)"/g, {}),
    ...(attack === undefined ? [] : goalsMatching(/^- ([\w-]+):/gm, { since: attack, within: "10s" })),
  ]
  const head = {
    id: "example",
    title: "Example",
    minutes: 5,
    language: "en",
    cluster: { profile: 4 },
    goals,
    ...fields,
  }
  return { "lesson.md": `---\n${stringify(head)}---\nThe first step.\n\n${body}` }
}

export function lessonWith(body: string, fields?: JsonObject): Lesson {
  const files = lessonFiles(`${body}\n:::check{goal="last"}\nThe last step.\n:::\n`, fields)
  const lesson = readLesson({
    ...files,
    "period.yaml": readText("lessons/50-probes/period.yaml"),
    "case-library.yaml": readText("lessons/32-services/case-library.yaml"),
    "case-parking.yaml": stringify({
      apiVersion: "orrery.dev/v1alpha1",
      kind: "Scenario",
      metadata: { name: "parking" },
      spec: {
        timeline: [
          { name: "budget", at: "1s", do: { kubectl: "create pdb pay --selector=tier=web --min-available=1" } },
        ],
        experiment: { duration: "5s" },
      },
    }),
  })
  if ("problems" in lesson) throw new Error(stringify(lesson.problems))
  return lesson
}

function checkTranslation({ text }: Block): void {
  const [, head = ""] = text.split(/^---\n/m)
  const unless = Object.keys(fieldsOf(head)["messages"] ?? {}).map((say) => ({ when: "true", say }))
  const steps = ':::check{goal="fixed"}\nFix it.\n:::\n:::hint\n```console\nkubectl get pods\n```\n:::\n'
  const original = lessonFiles(steps, { goals: [{ id: "fixed", expect: "pods().size() > 0", unless }] })
  expect(readTranslations({ ...original, "lesson.es.md": text })).toMatchObject([
    // The example's `source` is the version of a lesson that the manual does not show.
    { problems: [], warnings: [{ message: expect.stringContaining("source") as string }] },
  ])
}

function checkCourse(index: JsonObject, files: Files = {}): void {
  const tracks = [{ title: "Week 1: Pods", items: ["drills/outage.yaml"] }]
  const folder = folderWith({
    ...filesIn("src/cli/course/template"),
    "project/lesson.md": readText("e2e/inputs/authoring/plain-lesson/lesson.md"),
    "index.yaml": stringify({ tracks, ...index }),
    ...files,
  })
  const course = readCourse(folder)
  expect(courseProblems(course, folder)).toEqual([])
  expect(course.messageFiles?.flatMap(({ problems, warnings }) => [...problems, ...warnings])).toEqual([])
}

export const sampleCause = readText("lessons/practice/incidents/causes/routing/traffic-policy-local.yaml")

function checkCause({ text }: Block): void {
  const folder = folderWith({
    "causes/routing/example.yaml": stringify({ ...fieldsOf(sampleCause), ...fieldsOf(text) }),
  })
  const catalogue = loadCatalogue(latestEdition, folder)
  const cause = catalogue.causes.find(({ id }) => id === "example")
  expect(cause).toBeDefined()
  generateIncident(catalogue, planIncident(catalogue, { edition: latestEdition, level: 2, seed: 1 }, cause))
}

/** Reads an input as the last one of a recording, after as many commands as its number requires. */
function checkInput({ text }: Block): void {
  const input = JSON.parse(text) as { readonly at: number; readonly number: number; readonly after: JsonObject }
  const earlier = Array.from({ length: input.number - 1 }, (_, i) => ({
    at: input.at,
    number: i + 1,
    to: "laptop/terminal",
    body: { type: "terminal/line", run: `earlier-${i}`, line: "true" },
  }))
  const inputs = [...earlier, input]
  const recording = { version: 2, engine: "example", seed: 1, epochMicros: 0, topology: {}, inputs }
  const read = readSaved({ recording, now: input.at })
  if (!read.ok) throw new Error(read.error)
  expect(read.value.branches[0]?.inputs.at(-1)).toHaveProperty("after", input.after)
}

export const fragmentCheckers: readonly Checker[] = [
  {
    name: "is valid in a scenario",
    claims: yamlStartingWith("spec", "cluster", "traffic", "timeline", "name", "fault", "goals", "expect"),
    check: (block) => void scenarioWith({ ...clusterBefore(block), ...specOf(block.text) }),
  },
  {
    name: "is a valid translation",
    claims: ({ language, text }) => language === "markdown" && /^source:/m.test(text),
    check: checkTranslation,
  },
  {
    name: "is valid in a lesson",
    claims: ({ language, text }) => language === "markdown" && text.startsWith("::"),
    check: ({ text }) => void lessonWith(text),
  },
  {
    name: "is valid in a lesson's front matter",
    claims: yamlStartingWith("panels"),
    check: ({ text }) => void lessonWith("", fieldsOf(text)),
  },
  {
    name: "shows what is not simulated",
    claims: ({ language, text }) => language === "yaml" && text.includes(" prints: "),
    check({ text }) {
      const { evidence, problems } = readEvidence({ [evidenceFile]: text }, undefined)
      expect([...problems, ...checkEvidence(lessonWith(""), evidence)]).toEqual([])
    },
  },
  {
    name: "is valid in a course's index",
    claims: yamlStartingWith("id", "tracks", "accept"),
    check: ({ text }) => checkCourse(fieldsOf(text)),
  },
  {
    name: "is valid in a course's messages",
    claims: yamlStartingWith("course", "interface"),
    check: ({ text }) => checkCourse({}, { "messages.es.yaml": text }),
  },
  { name: "is valid in an incident's cause", claims: yamlStartingWith("commit"), check: checkCause },
  {
    name: "is valid for Alertmanager",
    claims: yamlStartingWith("route"),
    check: ({ text }) => expect(readConfiguration(text)).not.toHaveProperty("error"),
  },
  {
    name: "is a valid handlers.json",
    claims: ({ page, language }) => page === "monitoring" && language === "json",
    check: ({ text }) => expect(readHandlers(text)).not.toHaveProperty("error"),
  },
  {
    name: "is a valid input of a recording",
    claims: ({ page, language }) => page === "compatibility" && language === "json",
    check: checkInput,
  },
  {
    name: "is valid PromQL",
    claims: ({ page, language }) => page === "promql" && language === "text",
    check: ({ text }) => expect(parseQuery(text)).not.toHaveProperty("error"),
  },
]
