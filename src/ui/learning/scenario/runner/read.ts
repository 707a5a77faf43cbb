// Loads or generates the scenario that the user has chosen.
import { translateMessage } from "../../../../messages/format.ts"
import {
  assignmentsIn,
  bundleOf,
  clearError,
  drillsIn,
  library,
  loadLibrary,
  reportIfUnknown,
  showError,
} from "../../course/library.ts"
import { neutralNameOf } from "../../../../teaching/lessons/content.ts"
import { readWithFiles } from "../../../tools/editor/scenario-files.ts"
import { attemptsMax } from "../../../../worker/grading/sheets/attempts.ts"
import { runLog } from "../../course/run-log.ts"
import { findAssigned } from "../attempts/assigned-run.ts"
import { noteDrill } from "../scenario-store.ts"
import { isExam } from "../../../navigation/shown-exam.ts"
import { studentStore } from "../../course/student.ts"
import { drawAssignment } from "../../practice/draw-assignment.ts"
import { incidentFiles, isIncidentName } from "../../practice/generate-incident.ts"
import { isTaskSetName, taskSetFile } from "../../practice/task-sets.ts"
import type { Assignment, DrillTitle, Files, LessonAssignment } from "../../../../teaching/lessons/contract.ts"
import type { ScenarioChoice, ScenarioSource } from "../../../navigation/destination.ts"
import type { InvalidScenario } from "../../../navigation/screen.ts"
import { reportFailedDownload } from "../../course/failed-download.ts"

type Assigned = Exclude<Assignment, LessonAssignment>

/** `startsAtOnce` is set for an incident and a task for practice, which have no start page. */
type ChosenScenario =
  | { readonly source: ScenarioSource; readonly startsAtOnce?: boolean }
  | { readonly invalid: InvalidScenario }

/**
 * Undefined, with an error on the course home, if there is no such scenario or it cannot be loaded. With `needsStudent`,
 * what a syllabus lists is drawn for the student, who must have given a name.
 */
export async function readChoice(choice: ScenarioChoice, needsStudent: boolean): Promise<ChosenScenario | undefined> {
  clearError()
  if ("source" in choice) return choice
  if ("text" in choice) return readFile("scenario", { scenario: choice.text })
  if ("name" in choice) return readNamed(choice.name, needsStudent)
  if ("assignment" in choice) return readAssigned(choice.assignment, needsStudent)
  const { drill, seed } = choice
  const assignment = needsStudent && seed === undefined ? assignedAs(drill.name, drill) : undefined
  if (assignment) return readAssigned(assignment, needsStudent)
  noteDrill(drill)
  const files = await bundleOf(drill.path)
  return files && readFile(drill.file, files, seed)
}

async function readNamed(name: string, needsStudent: boolean): Promise<ChosenScenario | undefined> {
  const drill = await drillNamed(name)
  if (drill) return readChoice({ drill }, needsStudent)
  const assignment = assignedAs(name)
  if (assignment) return readAssigned(assignment, needsStudent)
  if (isIncidentName(name)) {
    const { file, files } = await incidentFiles(name)
    const incident = await readFile(file, files)
    return incident && asIncident(incident)
  }
  if (!isTaskSetName(name)) {
    reportIfUnknown(name)
    return undefined
  }
  const text = await taskSetFile(name)
  const read = typeof text === "string" ? await readFile("exam.yaml", { "exam.yaml": text }) : undefined
  return read && "source" in read ? { ...read, startsAtOnce: read.source.scenario.script.practice === true } : read
}

async function readAssigned(assignment: Assigned, needsStudent: boolean): Promise<ChosenScenario | undefined> {
  const student = studentStore.getState()
  if (needsStudent && student === "")
    return showError(translateMessage("course>student>needed", { title: assignment.title }))
  const key = "key" in assignment ? assignment.key : undefined
  noteDrill(drillsIn(library.getState()).find(({ path }) => path === key))
  const draw = await drawAssignment(assignment, student)
  const read = draw && (await readFile(draw.file, draw.files, draw.seed))
  return read && assignment.kind === "incident" ? asIncident(read) : read
}

/**
 * As an exam, an incident first asks for the student's name. An assigned one that has a limit, or that the student has
 * run before, first says whether this run counts.
 */
async function asIncident(read: ChosenScenario): Promise<ChosenScenario> {
  if (!("source" in read)) return read
  const { assignment, name } = (await findAssigned(read.source.scenario)) ?? {}
  const hasRun = runLog.getState().some(({ scenario }) => scenario === name)
  const needsNotice = assignment !== undefined && (hasRun || attemptsMax(assignment) < Infinity)
  return { ...read, startsAtOnce: !needsNotice && !isExam(read.source.scenario) }
}

async function readFile(file: string, files: Files, seed?: number): Promise<ChosenScenario | undefined> {
  const text = files[file] ?? ""
  const read = await readWithFiles(text, files)
  if (!read && reportFailedDownload()) return undefined
  const { scenario, problems = [] } = read ?? {}
  if (!scenario) return { invalid: { file, text, problems } }
  // An exam keeps the seed in its file, because grading derives each student's seed from it.
  return { source: { text, scenario: seed === undefined || isExam(scenario) ? scenario : { ...scenario, seed } } }
}

async function drillNamed(name: string): Promise<DrillTitle | undefined> {
  await loadLibrary()
  return drillsIn(library.getState()).find((drill) => drill.name === name || neutralNameOf(drill.name) === name)
}

/** The assignment of a drill's file, or else the generated one with that id. */
function assignedAs(id: string, drill?: DrillTitle): Assigned | undefined {
  return assignmentsIn(library.getState())
    .filter((each) => each.kind !== "lesson")
    .findLast((each) => ("pool" in each ? !drill && each.id === id : each.key === drill?.path))
}
