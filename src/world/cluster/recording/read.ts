import { isObject, whyNotJson, type Json, type JsonObject } from "../../../core/base/json.ts"
import { deepFreeze } from "../../../core/base/freeze.ts"
import { refusal, success, type Result } from "../../../core/base/result.ts"
import { record } from "../../../core/base/shape/record.ts"
import { integerShape, oneOf, text as textShape } from "../../../core/base/shape/scalars.ts"
import { dictionary, list as listShape } from "../../../core/base/shape/shape.ts"
import type { Micros } from "../../../core/base/time.ts"
import type { Input, Saved, SavedBranch } from "../../../core/sim/recording.ts"
import { hostsOf } from "../hosts.ts"
import { firstProfile } from "../profile-ids.ts"
import { readTopology, type Topology } from "../topology.ts"
import { inputsOf } from "./branch-inputs.ts"
import { FieldReader, RecordingError } from "./fields.ts"
import { InputTracker, readInput } from "./inputs.ts"
import { branchesMax, branchNameMax, charactersMax, earlierEnginesMax, inputsMax, durationMax } from "./limits.ts"
import { readMoments } from "./moments.ts"
import { commitsField, commitTimesMax } from "../../../core/sim/commit-times.ts"

/**
 * Validates an untrusted saved cluster from a file, a link or browser storage. The result contains only validated
 * fields, and an error names the invalid field. Accepts any value and never throws. A saved cluster can have several
 * branches (alternative histories); the single-history format `{ recording, now, hash }` is converted to one branch.
 */
export function readSaved(value: unknown): Result<Saved> {
  try {
    return success(deepFreeze(read(unwrapResult(value))))
  } catch (error) {
    if (error instanceof RecordingError) return refusal(error.message)
    throw error
  }
}

/** Like `readSaved`, for JSON text. */
export function parseSaved(text: string): Result<Saved> {
  if (text.length > charactersMax) return refusal(`more than ${charactersMax} characters`)
  let value: unknown
  try {
    value = JSON.parse(text.trim())
  } catch {
    return refusal("is not JSON")
  }
  return readSaved(value)
}

/** If `value` is an exam result, returns the recording inside it. Any other value is returned unchanged. */
function unwrapResult(value: unknown): unknown {
  if (!isObject(value) || value["kind"] !== "ExamResult") return value
  if (value["version"] !== 1)
    throw new RecordingError(`version: is ${short(value["version"])}; this release reads version 1`)
  return value["recording"]
}

const branchFields = ["id", "name", "parent", "forkedAt", "shared", "inputs", "end", "commits"]

function read(value: unknown): Saved {
  if (!isObject(value)) throw new RecordingError("it is not a recording")
  if (isObject(value["recording"])) return fromRecording(value["recording"], value)
  if (!("branches" in value)) throw new RecordingError("it is not a recording")
  const fields = new FieldReader("", value, [
    "version",
    "engine",
    "seed",
    "epochMicros",
    "topology",
    "branches",
    "branch",
    "now",
    "hash",
    "outcomes",
    "sitting",
    "moments",
    "earlierEngines",
  ])
  const world = readWorld(fields)
  const list = fields.list("branches", branchesMax)
  if (list.length === 0) throw new RecordingError("branches: must not be empty")
  const branches: SavedBranch[] = []
  for (const [i, each] of list.entries())
    branches.push(readBranch(new FieldReader(`branches[${i}]`, each, branchFields), branches, world.machines()))
  const branch = fields.integer("branch", 1)
  const shown = branches.find(({ id }) => id === branch)
  if (!shown) throw new RecordingError(`branch: there is no branch ${branch}`)
  const position = readPosition(fields, shown.end)
  const optional = { ...readSitting(fields), ...readLecture(fields, branches), ...readEarlierEngines(fields) }
  return { ...world.head, branches, branch, ...position, ...optional }
}

const enginesShape = listShape(textShape({ max: 100 }), { max: earlierEnginesMax })

function readEarlierEngines(fields: FieldReader): Pick<Saved, "earlierEngines"> {
  const earlierEngines = fields.optional("earlierEngines", enginesShape)
  return earlierEngines ? { earlierEngines } : {}
}

function readLecture(fields: FieldReader, branches: readonly SavedBranch[]): Pick<Saved, "moments"> {
  const value = fields.get("moments")
  if (value === undefined) return {}
  const moments = readMoments(value, branches)
  if (!moments.ok) throw new RecordingError(moments.error)
  return { moments: moments.value }
}

function fromRecording(recording: JsonObject, wrapper: JsonObject): Saved {
  const outer = new FieldReader("", wrapper, ["recording", "now", "hash", "outcomes"])
  const fields = new FieldReader("recording", recording, [
    "version",
    "engine",
    "seed",
    "epochMicros",
    "topology",
    "inputs",
    "commits",
  ])
  const world = readWorld(fields)
  const inputs = readInputs(fields, [], world.machines())
  const position = readPosition(outer, durationMax)
  const late = inputs.findIndex(({ at }) => at > position.now)
  if (late >= 0) throw new RecordingError(`recording.inputs[${late}].at: is after the end of the recording`)
  return {
    ...world.head,
    branches: [
      { id: 1, name: "main", forkedAt: 0 as Micros, shared: 0, inputs, end: position.now, ...readCommits(fields) },
    ],
    branch: 1,
    ...position,
  }
}

type Head = Pick<Saved, "version" | "engine" | "seed" | "epochMicros" | "topology">

function readWorld(fields: FieldReader): { readonly head: Head; readonly machines: () => InputTracker } {
  const version = fields.get("version")
  if (version !== 1 && version !== 2)
    throw new RecordingError(`${fields.pathOf("version")}: is ${short(version)}; this release reads versions 1 and 2`)
  const seed = fields.integer("seed", 0, 2 ** 31 - 1)
  const topology = readRecordedTopology(fields, seed)
  const head: Head = {
    version,
    engine: fields.text("engine", 100),
    seed,
    epochMicros: fields.integer("epochMicros", 0, epochMax),
    topology,
  }
  return { head, machines: () => new InputTracker(topology, hostsOf(topology)) }
}

/** The latest start time that a recording may give its cluster: the year 2200, in microseconds since 1970. */
const epochMax = 7_258_118_400_000_000

function readRecordedTopology(fields: FieldReader, seed: number): Topology {
  const value = fields.get("topology")
  const problem = whyNotJson(value, fields.pathOf("topology"), 6)
  if (problem !== undefined) throw new RecordingError(problem)
  const topology = readTopology({ profile: firstProfile, ...(isObject(value) ? value : {}), seed })
  if (!isObject(value)) throw new RecordingError(`${fields.pathOf("topology")}: must be a mapping`)
  if ("error" in topology) throw new RecordingError(topology.error)
  return topology
}

function readPosition(fields: FieldReader, end: Micros): Pick<Saved, "now" | "hash" | "outcomes"> {
  const now = fields.integer("now", 0, end) as Micros
  const hash = fields.get("hash")
  if (hash === undefined) return { now, ...readOutcomes(fields) }
  if (typeof hash !== "string" || !/^[0-9a-f]{16}$/.test(hash))
    throw new RecordingError(`${fields.pathOf("hash")}: must be 16 hexadecimal digits`)
  return { now, hash, ...readOutcomes(fields) }
}

const textsShape = dictionary(textShape({ max: 100 }), { name: /^.{1,400}$/, max: inputsMax })
const outcomesShape = record({ actions: textsShape, state: textsShape })

function readOutcomes(fields: FieldReader): Pick<Saved, "outcomes"> {
  const outcomes = fields.optional("outcomes", outcomesShape)
  return outcomes ? { outcomes } : {}
}

const count = integerShape(0, Number.MAX_SAFE_INTEGER)
const sittingShape = record({
  scenario: textShape({ max: 500 }),
  attempt: count,
  startedAt: count,
  elapsedMillis: count,
  pauses: count,
  pausedMillis: count,
  state: oneOf("preparing", "running", "paused", "ended"),
})

function readSitting(fields: FieldReader): Pick<Saved, "sitting"> {
  const sitting = fields.optional("sitting", sittingShape)
  return sitting ? { sitting } : {}
}

function readBranch(fields: FieldReader, before: readonly SavedBranch[], tracker: InputTracker): SavedBranch {
  const id = fields.integer("id", 1)
  if (before.some((other) => other.id === id))
    throw new RecordingError(`${fields.pathOf("id")}: duplicate branch ${id}`)
  const parent = fields.get("parent") === undefined ? undefined : fields.integer("parent", 1)
  if (parent !== undefined && !before.some((other) => other.id === parent))
    throw new RecordingError(`${fields.pathOf("parent")}: there is no branch ${parent} before this one`)
  const inherited = parent === undefined ? [] : inputsOf({ branches: before }, parent)
  const shared = fields.integer("shared", 0, inherited.length)
  const first = inherited.slice(0, shared)
  const inputs = readInputs(fields, first, tracker)
  const end = fields.integer("end", (inputs.at(-1) ?? first.at(-1))?.at ?? 0, durationMax) as Micros
  const forkedAt = fields.integer("forkedAt", 0, end) as Micros
  return {
    id,
    name: fields.text("name", branchNameMax),
    ...(parent === undefined ? {} : { parent }),
    forkedAt,
    shared,
    inputs,
    end,
    ...readCommits(fields),
  }
}

/** The latest date that a repository can store. */
const commitSecondsMax = 9e9

function readCommits(outer: FieldReader): Pick<SavedBranch, "commits"> {
  if (outer.get("commits") === undefined) return {}
  const commits = outer.list("commits", commitTimesMax).map((value, i) => {
    const fields = new FieldReader(`${outer.pathOf("commits")}[${i}]`, value, ["key", "at", "seconds"])
    const at = fields.integer("at", 0) as Micros
    return { key: fields.text("key", 40), at, seconds: fields.integer("seconds", 0, commitSecondsMax) }
  })
  return commitsField(commits)
}

/**
 * Reads a branch's own inputs, which follow those that it shares with its parent (`first`). Each input must be in
 * order, and valid for the cluster as the earlier inputs left it.
 */
function readInputs(fields: FieldReader, first: readonly Input[], tracker: InputTracker): readonly Input[] {
  const list = fields.list("inputs", inputsMax - first.length)
  for (const input of first) tracker.accept(input)
  const inputs: Input[] = []
  for (const [i, value] of list.entries()) {
    const before = inputs.at(-1) ?? first.at(-1)
    const input = readInput(
      new FieldReader(`${fields.pathOf("inputs")}[${i}]`, value, ["at", "number", "to", "body", "after"]),
      tracker,
      before,
    )
    tracker.accept(input)
    inputs.push(input)
  }
  return inputs
}

const short = (value: Json | undefined): string => JSON.stringify(value ?? null).slice(0, 40)
