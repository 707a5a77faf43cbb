import { readSaved } from "../../world/cluster/recording/read.ts"
import { readScenarioFile } from "../../world/cluster/scenario-file.ts"
import { faultFacts } from "../views/fault-facts.ts"
import type { LessonResponse, LessonRequest } from "../protocol/lesson.ts"
import { typedCommands } from "../views/typed-commands.ts"
import { callsIn } from "../../teaching/coach/command-line.ts"
import { changes } from "../../teaching/coach/intention.ts"
import { readDebrief, readLibrary, readLesson } from "../../teaching/lessons/read/read.on-demand.ts"
import { hadOtherRules, inspectDraft, startedScenarioIn, writeScenario, writeSolution } from "./authoring.on-demand.ts"
import { sourcesIn } from "./secrets.on-demand.ts"

/** Handles the page's requests about lessons and scenarios. */
export function handleLessonRequest(request: LessonRequest): LessonResponse {
  if (request.type === "scenario/read") {
    const read = readScenarioFile(request.text, (name) =>
      Object.hasOwn(request.files, name) ? request.files[name] : undefined,
    )
    return {
      type: "scenario/read",
      id: request.id,
      ...("problems" in read
        ? { scenario: undefined, problems: read.problems }
        : {
            scenario: read.scenario,
            problems: [],
            hasChanged: request.runs?.some((run) => hadOtherRules(run, read.scenario)),
          }),
    }
  }
  if (request.type === "scenario/faults") return { type: request.type, id: request.id, faults: faultFacts() }
  if (request.type === "scenario/secrets")
    return { type: request.type, id: request.id, sources: sourcesIn(request.texts) }
  if (request.type === "scenario/inspect") return { type: request.type, id: request.id, ...inspectDraft(request.draft) }
  if (request.type === "scenario/solution") {
    const saved = readSaved(request.saved)
    if (!saved.ok) throw new Error(saved.error)
    return { type: request.type, id: request.id, ...writeSolution(saved.value, request.from) }
  }
  if (request.type === "scenario/write") {
    const saved = readSaved(request.saved)
    if (!saved.ok) throw new Error(saved.error)
    const started = startedScenarioIn(saved.value)
    return {
      type: request.type,
      id: request.id,
      ...writeScenario(saved.value, request.from),
      setup: started && {
        name: "",
        cluster: started.topology,
        script: started.script,
        seed: started.seed,
      },
    }
  }
  if (request.type === "scenario/debrief") {
    const saved = readSaved(request.saved)
    if (!saved.ok) throw new Error(saved.error)
    const commands = typedCommands(saved.value)
    return {
      type: request.type,
      id: request.id,
      blocks: readDebrief(request.markdown),
      commands,
      changes: commands.filter(({ line }) => changes(line) || callsIn(line).some(({ verb }) => verb === "edit")),
    }
  }
  if (request.type === "lesson/list") {
    return { type: "lesson/listed", id: request.id, library: readLibrary(request.files, request.builtin) }
  }
  const read = readLesson(request.files, request.language)
  return {
    type: "lesson/read",
    id: request.id,
    ...("problems" in read ? { lesson: undefined, problems: read.problems } : { lesson: read, problems: [] }),
  }
}
