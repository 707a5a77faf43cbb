import { applyMerge } from "../../../core/api/patch/json-merge.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import { traceText } from "./files.ts"
import { replayedWriteOf, type ReplayedWrite } from "./replayed-writes.ts"
import { Names } from "./names.ts"
import { rowsOf, type Mark, type Trace, type ObservedWrite } from "./row.ts"

/** A line of NAME.jsonl: a mark (a labelled point in time, such as a command), or one change to an object. */
interface Line {
  readonly t: number
  readonly mark?: string
  readonly rv?: number
  readonly type?: "ADDED" | "MODIFIED" | "DELETED"
  readonly kind?: string
  readonly object?: string
  readonly new?: JsonObject
  readonly was?: JsonObject
  readonly patch?: JsonObject
}

/** An entry of NAME.writes.json: a write request. */
export interface Write {
  /** When the request arrived, and how long the response took. */
  readonly t: number
  readonly took: number
  readonly who: string
  readonly verb: string
  readonly resource: string
  readonly object: string
  readonly code: number
  readonly rv?: number | readonly number[]
  readonly query?: string
  readonly body?: JsonObject
}

interface Change {
  readonly before: JsonObject | undefined
  readonly after: JsonObject | undefined
}

/** A recorded trace, and the kubectl writes in it. */
export interface Recorded extends Trace {
  readonly replayedWrites: readonly ReplayedWrite[]
}

/**
 * Reads the recording of a real control plane for the named scenario. `standIns` maps image names in it to their
 * replacements.
 */
export function readRecording(name: string, standIns: Readonly<Record<string, string>> = {}): Recorded {
  const replaced = (file: string): string =>
    Object.entries(standIns).reduce((content, [image, other]) => content.replaceAll(image, other), file)
  const text = replaced(traceText(`${name}.jsonl`))
  const audit = replaced(traceText(`${name}.writes.json`))
  const lines = text
    .trim()
    .split("\n")
    .slice(1)
    .map((line) => JSON.parse(line) as Line)
  const marks: Mark[] = lines.flatMap(({ t, mark }) => (mark === undefined ? [] : [{ t, text: mark }]))
  const changes = changesOf(lines)
  const writes = withOwnRevisions(JSON.parse(audit) as Write[])
  const names = new Names()
  const rows = rowsOf(
    writes.map((write) => observedWriteOf(write, changes)),
    names,
  )
  const patches = new Map(lines.flatMap(({ rv, patch }) => (rv === undefined || !patch ? [] : [[rv, patch]])))
  const replayedWrites = writes
    .filter(({ who }) => who === "kubectl")
    .map((write) => replayedWriteOf(write, observedWriteOf(write, changes), patches, names))
  return { marks, rows, replayedWrites }
}

/**
 * Removes wrongly attributed revisions from the writes. The tool that made the recording could not attribute the
 * revisions that a `deletecollection` request wrote, and gave each to the last request that wrote the same object. Such
 * a revision is recognized because it was written before that request arrived, or after it was answered.
 */
function withOwnRevisions(writes: readonly Write[]): readonly Write[] {
  const single = writes.flatMap(({ rv, t, took }) =>
    typeof rv === "number" ? [{ rv, came: t, answered: t + took }] : [],
  )
  const isOwn = (rv: number, { t, took }: Write): boolean =>
    single.every((other) => (other.rv < rv ? other.came <= t + took : other.answered >= t))
  return writes.map((write) =>
    write.verb === "deletecollection" || !Array.isArray(write.rv)
      ? write
      : { ...write, rv: (write.rv as readonly number[]).filter((rv) => isOwn(rv, write)) },
  )
}

/** Every object before and after each revision. */
function changesOf(lines: readonly Line[]): ReadonlyMap<number, Change> {
  const live = new Map<string, JsonObject>()
  const changes = new Map<number, Change>()
  for (const { rv, type, kind = "", object = "", was, patch, ...line } of lines) {
    if (rv === undefined) continue
    const key = `${kind} ${object}`
    const before = type === "ADDED" ? undefined : (was ?? live.get(key))
    const after = type === "DELETED" ? undefined : (line.new ?? (applyMerge(before, patch ?? {}) as JsonObject))
    changes.set(rv, { before: before ?? (type === "DELETED" ? {} : undefined), after })
    if (after) live.set(key, after)
    else live.delete(key)
  }
  return changes
}

function observedWriteOf(
  { t, took, who, verb, resource, object, code, rv }: Write,
  changes: ReadonlyMap<number, Change>,
): ObservedWrite {
  const [plural = "", subresource = ""] = resource.split("/")
  const revisions = typeof rv === "number" ? [rv] : (rv ?? [])
  const [first] = revisions
  const last = revisions.at(-1)
  const before = first === undefined ? undefined : changes.get(first)?.before
  const after = last === undefined ? undefined : changes.get(last)?.after
  return { t: t + took, who, verb, resource: plural, subresource, object, code, revision: first, before, after }
}
