// Lists what changed in a cluster between two moments.
import { parseInstant } from "../../core/base/instant.ts"
import type { JsonObject } from "../../core/base/json.ts"
import { listAt, nameOf, textAt } from "../../core/base/json-path.ts"
import type { Micros } from "../../core/base/time.ts"
import type { Kernel } from "../../core/sim/kernel.ts"
import { journalOf, type Status } from "../cluster/journal/journal.ts"
import { newCommits } from "./commits.ts"
import type { Change, ChangeVerb, FileChange, ObjectChange, StatusChange } from "./contract.ts"
import { diffOf, excerptsOfObject } from "./excerpts.ts"
import { differingFiles } from "./files.ts"
import { differingObjects, storedObjects } from "./objects.ts"

const verbOf = (before: unknown, after: unknown): ChangeVerb =>
  before === undefined ? "created" : after === undefined ? "deleted" : "changed"

export const qualifiedName = (object: JsonObject | undefined): string =>
  [textAt(object, "metadata", "namespace"), object && nameOf(object)].filter(Boolean).join("/")

/** The latest write of anything but the object's status. Its time is in whole seconds. */
export function lastWriter(object: JsonObject | undefined, kernel: Kernel): ObjectChange["writer"] {
  const writers = listAt(object, "metadata", "managedFields")
    .filter((entry) => textAt(entry, "subresource") !== "status" && textAt(entry, "time") !== "")
    .map((entry) => ({
      manager: textAt(entry, "manager"),
      at: ((parseInstant(textAt(entry, "time")) ?? 0) - kernel.setup.epochMicros) as Micros,
    }))
  return writers.toSorted((a, b) => a.at - b.at).at(-1)
}

function objectChanges(before: Kernel, after: Kernel): readonly ObjectChange[] {
  const [old, current] = [storedObjects(before), storedObjects(after)]
  // While etcd is down, every object would seem to have been deleted.
  if (old.size === 0 || current.size === 0) return []
  return differingObjects(old, current).map((difference) => {
    const { key } = difference
    const object = difference.after ?? difference.before
    const writer = lastWriter(current.get(key), after)
    // Removing a field, or scaling, leaves no entry of its own.
    const isOfThisChange = writer !== undefined && writer.at + 1_000_000 > before.now
    return {
      type: "object",
      key,
      kind: textAt(object, "kind"),
      name: qualifiedName(object),
      verb: verbOf(difference.before, difference.after),
      ...(isOfThisChange && { writer }),
      excerpts: excerptsOfObject(difference),
    }
  })
}

const fileChanges = (before: Kernel, after: Kernel): readonly FileChange[] =>
  differingFiles(before, after).map(({ machine, path, before: old, after: current }) => ({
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
