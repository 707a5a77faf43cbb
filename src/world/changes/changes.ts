// Lists what changed in a cluster between two moments.
import { groupBy } from "../../core/base/group.ts"
import type { JsonObject } from "../../core/base/json.ts"
import { nameOf, textAt } from "../../core/base/json-path.ts"
import type { Kernel } from "../../core/sim/kernel.ts"
import { journalOf, type Status } from "../cluster/journal/journal.ts"
import { newCommits } from "./commits.ts"
import type { Change, ChangeVerb, Excerpt, FileChange, ObjectChange, StatusChange, Writer } from "./contract.ts"
import { diffOf, excerptsOfObject } from "./excerpts.ts"
import { differingFiles } from "./files.ts"
import { differingObjects, storedObjects, type ObjectDifference } from "./objects.ts"
import { isFromGitServer } from "./clones.ts"
import { fieldWriter, mayHaveWrittenSince, writersOf } from "./writers.ts"
import { taintChanges, taintsPath } from "./taints.ts"

const verbOf = (before: unknown, after: unknown): ChangeVerb =>
  before === undefined ? "created" : after === undefined ? "deleted" : "changed"

export const qualifiedName = (object: JsonObject | undefined): string =>
  [textAt(object, "metadata", "namespace"), object && nameOf(object)].filter(Boolean).join("/")

function writtenExcerpts(
  difference: ObjectDifference,
  writerOf: (path: string) => Writer | undefined,
): readonly { readonly excerpt: Excerpt; readonly writer: Writer | undefined }[] {
  const isNode = difference.before?.["kind"] === "Node" && difference.after !== undefined
  const fields = difference.fields.filter(({ path }) => !isNode || !path.startsWith(taintsPath))
  const taints = isNode ? taintChanges(difference, writerOf(taintsPath)) : []
  return [
    ...excerptsOfObject({ ...difference, fields }).map((excerpt) => ({ excerpt, writer: writerOf(excerpt.heading) })),
    ...taints.flatMap(({ field, writer }) =>
      excerptsOfObject({ ...difference, fields: [field] }).map((excerpt) => ({ excerpt, writer })),
    ),
  ]
}

function objectChanges(before: Kernel, after: Kernel): readonly ObjectChange[] {
  const [old, current] = [storedObjects(before), storedObjects(after)]
  // While etcd is down, every object would seem to have been deleted.
  if (old.size === 0 || current.size === 0) return []
  const period = { since: before.now, epochMicros: after.setup.epochMicros }
  return differingObjects(old, current).flatMap((difference) => {
    const { key } = difference
    const object = difference.after ?? difference.before
    const verb = verbOf(difference.before, difference.after)
    const writerOf = (path: string): Writer | undefined =>
      verb === "changed"
        ? fieldWriter(path, [old.get(key), current.get(key)], period)
        : writersOf(current.get(key), period.epochMicros).find((each) => mayHaveWrittenSince(period.since, each))
    const parts = writtenExcerpts(difference, writerOf)
    return [...groupBy(parts, ({ writer }) => writer?.manager ?? "").values()].map((own): ObjectChange => ({
      type: "object",
      key,
      kind: textAt(object, "kind"),
      name: qualifiedName(object),
      verb,
      ...(own[0]?.writer && { writer: own[0].writer }),
      excerpts: own.map(({ excerpt }) => excerpt),
    }))
  })
}

const fileChanges = (before: Kernel, after: Kernel): readonly FileChange[] =>
  differingFiles(before, after)
    .filter((file) => !isFromGitServer(file, before, after))
    .map(({ machine, path, before: old, after: current }) => ({
      type: "file",
      machine,
      path,
      verb: verbOf(old, current),
      excerpts: [{ heading: "", lines: diffOf(old, current) }],
    }))

/** What people and their tools changed: commits, then objects, then files. */
export const changesBetween = (before: Kernel, after: Kernel): readonly Change[] => [
  ...newCommits(before, after),
  ...objectChanges(before, after),
  ...fileChanges(before, after),
]

/** The statuses that History draws, and those of each machine's services. */
function statusesIn(kernel: Kernel): ReadonlyMap<string, Pick<Status, "state" | "look">> {
  const entries = journalOf(kernel)?.latest.values() ?? []
  const stopped = kernel.hosts.flatMap(({ spec, stopped: units }) =>
    units.map((unit) => [`hosts/${spec.name}/${unit}`, { state: "stopped", look: "failed" }] as const),
  )
  return new Map([...entries.flatMap(({ key, status }) => (status ? [[key, status] as const] : [])), ...stopped])
}

/** What followed from those changes. A workload's replicas are left out, because they are a field of its own. */
export function statusChangesBetween(before: Kernel, after: Kernel): readonly StatusChange[] {
  const [old, current] = [statusesIn(before), statusesIn(after)]
  return [...new Set([...old.keys(), ...current.keys()])]
    .filter((key) => !/^(deployments|statefulsets)\//.test(key) && old.get(key)?.state !== current.get(key)?.state)
    .sort()
    .map((key) => ({ key, before: old.get(key)?.state, after: current.get(key)?.state, look: current.get(key)?.look }))
}
