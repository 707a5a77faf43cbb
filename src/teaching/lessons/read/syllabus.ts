// Resolves the items of an index to assignments.
import type { Problem } from "../../../core/base/shape/shape.ts"
import { nearest } from "../../../core/base/spelling.ts"
import type { Level } from "../../practice/incidents/code.ts"
import { defaultPassPercent, examMinutes } from "../../practice/tasks/curriculum.ts"
import { defaultCourseSeed, lessonAssignment, scenarioAssignment } from "../assignments.ts"
import type { Assignment, Catalog, Course, DrillTitle, LessonTitle, Syllabus, Terms } from "../contract.ts"
import type { CourseIndex } from "./course-index.ts"
import { examTasksMax, type ExamItem, type IncidentItem, type Item } from "./index-items.ts"
import { defaultEdition, latestEdition } from "../../practice/editions.ts"
import { termFields, termsProblem } from "./terms.ts"

/** Where the items of an index come from. */
export interface Sources {
  /** The lesson or scenario at a path of the course directory, or why there is none. */
  readonly own: (path: string) => LessonTitle | DrillTitle | Refusal
  /** The paths of all lessons and scenarios in the course directory. */
  readonly ownPaths: readonly string[]
  readonly builtin: Catalog
}

interface Refusal {
  readonly error: string
}

type Entry = LessonTitle | DrillTitle | Assignment

interface Resolved {
  readonly syllabus: Syllabus
  readonly courses: readonly Course[]
  readonly drills: readonly DrillTitle[]
  readonly problems: readonly Problem[]
  readonly warnings: readonly Problem[]
}

const isLesson = (entry: Entry): entry is LessonTitle => "folder" in entry
const isScenario = (entry: Entry): entry is DrillTitle => "path" in entry

export function resolveSyllabus(index: CourseIndex, sources: Sources): Resolved {
  const { title, seed = defaultCourseSeed, tracks } = index
  const problems: Problem[] = []
  const warnings: Problem[] = []
  const weeks = tracks.map(({ lessons, items, ...track }, i) => ({
    ...track,
    entries: (items ?? lessons ?? []).flatMap((item, j) => {
      const path = `tracks[${i}].${items ? "items" : "lessons"}[${j}]`
      const entry = resolveItem(item, seed, sources)
      if ("error" in entry) problems.push({ path, message: entry.error })
      const namesEdition = typeof item !== "string" && "edition" in item
      if ("pool" in entry && !namesEdition) warnings.push({ path, message: missingEdition(entry) })
      return "error" in entry ? [] : [{ path, entry, terms: termsOf(item, track) }]
    }),
  }))
  const all = weeks.flatMap(({ entries }) => entries.map(({ entry }) => entry))
  const lessonIds = all.filter(isLesson).map(({ id }) => id)
  const taken = new Set<string>()

  function assign({
    path,
    entry,
    terms,
  }: {
    readonly path: string
    readonly entry: Entry
    readonly terms: Terms
  }): Assignment {
    const assignment = isLesson(entry)
      ? lessonAssignment(entry)
      : isScenario(entry)
        ? scenarioAssignment(entry, seed, lessonIds)
        : entry
    if (taken.has(assignment.id)) problems.push({ path, message: `an earlier item is also named ${assignment.id}` })
    taken.add(assignment.id)
    const message = termsProblem(assignment.kind, terms)
    if (message !== undefined) problems.push({ path, message })
    return { ...assignment, ...terms }
  }

  return {
    syllabus: {
      id: index.id,
      accept: index.accept,
      title,
      weeks: weeks.map((week) => ({ title: week.title, summary: week.summary, assignments: week.entries.map(assign) })),
    },
    courses: weeks.map(({ entries, ...week }) => ({
      title: week.title,
      lessons: entries.map(({ entry }) => entry).filter(isLesson),
    })),
    drills: all.filter(isScenario),
    problems,
    warnings,
  }
}

/** Another edition draws other scenarios, so the advice depends on whether the term has begun. */
function missingEdition({ kind, id }: Assignment): string {
  const lack = kind === "incident" ? "whose incidents have no past, graphs or Git repository" : "which has older tasks"
  return (
    `the ${kind} ${id} names no edition, so it uses edition ${defaultEdition}, ${lack}. ` +
    `Add "edition: ${latestEdition}" to it, or "edition: ${defaultEdition}" if students have already begun it`
  )
}

function termsOf(item: Item, track: Terms): Terms {
  const own: Terms = typeof item === "string" ? {} : item
  const fields = Object.entries({ ...own, due: own.due ?? track.due })
  return Object.fromEntries(fields.filter(([field, value]) => field in termFields && value !== undefined))
}

function resolveItem(item: Item, seed: number, sources: Sources): Entry | Refusal {
  if (typeof item === "string") return ownItem(item, sources)
  if ("path" in item) return ownItem(item.path, sources)
  if ("incident" in item) return incidentOf(item, seed)
  if ("lesson" in item) return builtinItem("lesson", item.lesson, sources)
  if ("drill" in item) return builtinItem("drill", item.drill, sources)
  if (item.curriculum ?? item.tracks ?? item.tasks) return examOf(item, seed)
  const isFixed = Object.keys(item).every((field) => field === "exam" || field in termFields)
  const fixed = isFixed ? builtinItem("exam", item.exam, sources) : undefined
  if (fixed && !("error" in fixed)) return fixed
  const advice = "draw an exam from the task bank, add curriculum, tracks or tasks"
  return { error: fixed ? `${fixed.error} To ${advice}.` : `to ${advice}` }
}

/** The built-in lessons and scenarios, with the way in which an index lists each. */
function builtinEntries({ courses, drills }: Catalog): readonly { kind: string; id: string; entry: Entry }[] {
  return [
    ...courses.flatMap(({ lessons }) => lessons).map((entry) => ({ kind: "lesson", id: entry.id, entry })),
    ...drills.map((entry) => ({ kind: entry.tasks === undefined ? "drill" : "exam", id: entry.name, entry })),
  ]
}

function builtinItem(kind: string, id: string, sources: Sources): Entry | Refusal {
  const found = builtinEntries(sources.builtin).find((each) => each.kind === kind && each.id === id)
  return found?.entry ?? { error: `there is no built-in ${kind} ${id}. ${suggestionFor(id, kind, sources)}` }
}

function ownItem(path: string, sources: Sources): Entry | Refusal {
  const found = sources.own(path)
  return "error" in found ? { error: `${found.error}. ${suggestionFor(path, "", sources)}` } : found
}

/** `kind` is "" for a path. A name that exists under another kind is a likelier mistake than a typo. */
function suggestionFor(name: string, kind: string, { builtin, ownPaths }: Sources): string {
  const all = [
    ...ownPaths.map((path) => ({ kind: "", names: [path, path.replace(/\.ya?ml$/, "")], item: path })),
    ...builtinEntries(builtin).map(({ id, entry, ...rest }) => ({
      ...rest,
      names: isLesson(entry) ? [id, entry.folder.replace(/^.*:/, "")] : [id],
      item: `${rest.kind}: ${id}`,
    })),
  ].toSorted((a, b) => Number(b.kind === kind) - Number(a.kind === kind))
  const typo = nearest(
    name,
    all.flatMap(({ names }) => names),
  )
  const meant =
    all.find(({ names }) => names.includes(name)) ??
    all.find(({ names }) => typo !== undefined && names.includes(typo)) ??
    all.find((each) => each.kind === kind && name.length > 2 && each.names.some((other) => other.includes(name)))
  return meant ? `Did you mean "${meant.item}"?` : `"orrery course list" prints the built-in ids.`
}

function incidentOf(
  { incident: id, title, level = 1, topic, edition = defaultEdition }: IncidentItem,
  seed: number,
): Assignment {
  const pool = { edition, level: level as Level, topic }
  return { kind: "incident", id, title: title ?? titleFrom(id), minutes: 5 * level, seed, pool }
}

const defaultTaskCount = 6
const minutesPerTask = 10

function examOf(item: ExamItem, seed: number): Assignment | Refusal {
  const { exam: id, curriculum, tracks = [], tasks = [], rules = {}, edition = defaultEdition } = item
  if (curriculum && (item.tracks ?? item.tasks ?? item.count))
    return { error: "curriculum decides the tasks, so it cannot be combined with tracks, tasks or count" }
  const count =
    item.count ?? (tracks.length > 0 || curriculum ? defaultTaskCount : Math.min(tasks.length, examTasksMax))
  const minutes = item.minutes ?? (curriculum ? examMinutes : Math.min(count * minutesPerTask, examMinutes))
  const pool = { edition, curriculum, tracks, tasks, count, passPercent: item.passPercent ?? defaultPassPercent, rules }
  return { kind: "exam", id, title: item.title ?? titleFrom(id), minutes, seed, pool }
}

/** "on-call-1" becomes "On call 1". */
const titleFrom = (id: string): string => id.replaceAll("-", " ").replace(/^./, (first) => first.toUpperCase())
