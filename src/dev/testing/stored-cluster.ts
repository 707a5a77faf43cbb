// Objects, files and commits at one moment, for testing comparisons without a cluster. Times are in seconds.
import { gitServerProgram } from "../../commands/git/server/contract.ts"
import { formatTime, instant } from "../../core/base/instant.ts"
import type { JsonObject } from "../../core/base/json.ts"
import { Table } from "../../core/base/table.ts"
import { seconds } from "../../core/base/time.ts"
import { objectKey, repositoryKey } from "../../core/git/hosted.ts"
import { hashObject } from "../../core/git/objects.ts"
import type { GitObject } from "../../core/git/types.ts"
import type { Kernel } from "../../core/sim/kernel.ts"
import { journalOf, type JournalEntry } from "../../world/cluster/journal/journal.ts"
import { storedKernel, type StoredFlow } from "./stored-history.ts"

const epochSeconds = 1_700_000_000

export interface StoredMachine {
  readonly files?: Readonly<Record<string, unknown>>
  readonly units?: readonly string[]
  readonly stopped?: readonly string[]
  readonly removed?: boolean
}

export interface StoredCluster {
  /** By etcd key, without "/registry/". Without them, etcd is down. */
  readonly objects?: Readonly<Record<string, JsonObject>>
  readonly machines?: Readonly<Record<string, StoredMachine>>
  /** The times of each repository's commits. A commit has a subject such as "shop 10", and writes it to a.txt. */
  readonly commits?: Readonly<Record<string, readonly number[]>>
  readonly journal?: readonly JournalEntry[]
  readonly users?: StoredFlow
}

/** An entry of `managedFields`. */
export const writeBy = (manager: string, at: number, subresource = ""): JsonObject => ({
  manager,
  time: formatTime(instant(seconds(epochSeconds + at))),
  subresource,
})

/** By default, it is named shop/web. */
export const objectWith = (kind: string, metadata: JsonObject = {}, more: JsonObject = {}): JsonObject => ({
  apiVersion: "v1",
  kind,
  metadata: { name: "web", namespace: "shop", ...metadata },
  ...more,
})

function gitServerWith(commits: NonNullable<StoredCluster["commits"]>): StoredMachine {
  const files: Record<string, unknown> = {}
  for (const [name, times] of Object.entries(commits)) {
    const add = (object: GitObject): string => {
      const id = hashObject(object)
      files[objectKey(name, id)] = object
      return id
    }
    let parents: readonly string[] = []
    for (const at of times) {
      const message = `${name} ${at}\n`
      const author = { name: "Ada", email: "ada@example.com", seconds: epochSeconds + at, zone: "+0000" }
      const id = add({ type: "blob", text: message })
      const tree = add({ type: "tree", entries: [{ name: "a.txt", mode: "100644", id }] })
      parents = [add({ type: "commit", tree, parents, author, committer: author, message })]
    }
    files[repositoryKey(name)] = { name, defaultBranch: "main", references: { "refs/heads/main": parents[0] } }
  }
  return { files, units: [gitServerProgram] }
}

/** Has only what a comparison reads from a kernel. */
export function storedCluster(now: number, { objects, machines, commits, journal, users }: StoredCluster = {}): Kernel {
  const stored = Object.entries({ "namespaces/shop": objectWith("Namespace", { name: "shop" }), ...objects })
  const live = new Table(stored.map(([key, value]) => [`/registry/${key}`, { value }] as const))
  const all = { etcd: {}, ...machines, ...(commits && { git: gitServerWith(commits) }) }
  const hosts = Object.entries<StoredMachine>(all).map(([name, { files = {}, units = [], stopped = [], removed }]) => ({
    spec: { name, facts: {}, units: units.map((unit) => ({ name: unit })) },
    actors: objects && name === "etcd" ? [{ program: "etcd", state: { store: { revision: 1, live } } }] : [],
    disk: { view: new Table(Object.entries(files)) },
    stopped,
    removed,
  }))
  const setup = { epochMicros: seconds(epochSeconds) }
  const kernel = storedKernel(now, journal, users && { users })
  for (const entry of journal ?? []) if (entry.type === "status") journalOf(kernel)?.latest.set(entry.key, entry)
  return Object.assign(kernel, { hosts, setup })
}
