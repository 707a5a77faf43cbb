import { assert } from "../../core/base/assert.ts"
import { never, type Micros } from "../../core/base/time.ts"
import { branchesMax, branchNameMax } from "../../world/cluster/recording/limits.ts"
import type { Input } from "../../core/sim/recording.ts"
import type { Checkpoint } from "../shards/sharded-world.ts"
import type { SavedBranch } from "../protocol/time.ts"
import { commitsField, type CommitTime } from "../../core/sim/commit-times.ts"

/**
 * One timeline of a simulated cluster (a world): its recorded inputs, and how far it has run. A branch shares its first
 * inputs with its parent.
 */
export interface Branch {
  readonly id: number
  readonly name: string
  readonly parent: number | undefined
  readonly forkedAt: Micros
  readonly inputs: readonly Input[]
  readonly end: Micros
  readonly commits?: readonly CommitTime[]
}

/** All branches of a world, without simulation state. Inputs that two branches share are identical objects. */
export class Branches {
  readonly #all = new Map<number, Branch>()
  #lastId = 0

  /** Starts with one empty branch, or with the saved ones, which must list parents before their children. */
  constructor(saved: readonly SavedBranch[] = []) {
    for (const { id, name, parent, forkedAt, shared, inputs, end, commits } of saved) {
      const before = parent === undefined ? [] : this.get(parent).inputs.slice(0, shared)
      const all = Object.freeze([...before, ...inputs])
      this.#put({ id, name, parent, forkedAt, inputs: all, end: Math.max(end, all.at(-1)?.at ?? 0) as Micros })
      this.noteCommits(id, commits ?? [])
    }
    if (this.#all.size === 0)
      this.#put({
        id: 1,
        name: "main",
        parent: undefined,
        forkedAt: 0 as Micros,
        inputs: Object.freeze([]),
        end: 0 as Micros,
      })
  }

  get all(): readonly Branch[] {
    return [...this.#all.values()]
  }

  get isFull(): boolean {
    return this.#all.size >= branchesMax
  }

  get(id: number): Branch {
    const branch = this.#all.get(id)
    assert(branch, `there is no branch ${id}`)
    return branch
  }

  /**
   * Creates a branch from `parent` at the time `now`. It keeps only `inputs`, which are a prefix of the parent's
   * inputs.
   */
  fork(parent: Branch, inputs: readonly Input[], now: Micros, name: string | undefined): Branch {
    assert(!this.isFull, `a world has at most ${branchesMax} branches`)
    const id = this.#lastId + 1
    // Use the last input's time if that is later, because an input that was submitted but not yet handled is one
    // microsecond ahead of `now`.
    const forkedAt = Math.max(now, inputs.at(-1)?.at ?? 0) as Micros
    return this.#put({
      id,
      name: (name ?? `branch-${id}`).slice(0, branchNameMax),
      parent: parent.id,
      forkedAt,
      inputs,
      end: now,
    })
  }

  /** Creates a branch that has run until `forkedAt`, like its parent, and has other inputs to replay from there. */
  addAlternative(parent: Branch, inputs: readonly Input[], forkedAt: Micros, name: string): Branch {
    const shared = sharedBy(parent.inputs, inputs).inputs
    // A checkpoint is matched to a branch by the identity of its last input, so none after the fork may be shared.
    const own = inputs.map((input, i) => (i < shared ? input : Object.freeze({ ...input })))
    return this.#put({ ...this.fork(parent, own.slice(0, shared), forkedAt, name), inputs: Object.freeze(own) })
  }

  /** Records that a branch has run until `now`, with these inputs. */
  extend(id: number, inputs: readonly Input[], now: Micros): Branch {
    const branch = this.get(id)
    return now > branch.end || inputs !== branch.inputs
      ? this.#put({ ...branch, inputs, end: Math.max(branch.end, now) as Micros })
      : branch
  }

  /**
   * Records the Git commits that a branch has made so far. A replay of its past has made fewer. A retimed branch can also
   * list commits after its end, which a new input may move or prevent.
   */
  noteCommits(id: number, commits: readonly CommitTime[]): void {
    const branch = this.get(id)
    const last = commits.at(-1)
    const listed = branch.commits?.[commits.length - 1]
    if (last?.key !== listed?.key || last?.at !== listed?.at) this.#put({ ...branch, commits })
  }

  rename(id: number, name: string): void {
    this.#put({ ...this.get(id), name: name.slice(0, branchNameMax) })
  }

  /**
   * Removes a branch and reparents its children. If it is the root, its oldest child becomes the root and adopts the
   * others.
   */
  remove(id: number): void {
    const removed = this.get(id)
    assert(this.#all.size > 1, "a world has a branch")
    this.#all.delete(id)
    let [newParent, at] = [removed.parent, removed.forkedAt]
    for (const child of this.all.filter(({ parent }) => parent === id)) {
      this.#put({
        ...child,
        parent: newParent,
        forkedAt: (newParent === undefined ? 0 : Math.min(child.forkedAt, at)) as Micros,
      })
      if (newParent === undefined) [newParent, at] = [child.id, child.forkedAt]
    }
  }

  saved(): readonly SavedBranch[] {
    return this.all.map(({ id, name, parent, forkedAt, inputs, end, commits }) => {
      const shared = parent === undefined ? 0 : sharedBy(inputs, this.get(parent).inputs).inputs
      return {
        id,
        name,
        ...(parent === undefined ? {} : { parent }),
        forkedAt,
        shared,
        inputs: inputs.slice(shared),
        end: Math.max(end, inputs.at(-1)?.at ?? 0) as Micros,
        ...commitsField(commits),
      }
    })
  }

  #put(branch: Branch): Branch {
    this.#all.set(branch.id, branch)
    this.#lastId = Math.max(this.#lastId, branch.id)
    return branch
  }
}

/**
 * Whether a checkpoint lies on this branch. It does if the inputs that it has received are a prefix of the branch's,
 * and the branch's next input is later than the checkpoint.
 */
export function isCheckpointOf({ inputs }: Branch, { now, inputCount, lastInput }: Checkpoint): boolean {
  return (inputCount === 0 || inputs[inputCount - 1] === lastInput) && (inputs[inputCount]?.at ?? never) > now
}

/**
 * The common prefix of two branches, given their inputs: its last time, and its number of inputs. It ends just before
 * the first input that only one of the branches received.
 */
export function sharedBy(
  a: readonly Input[],
  b: readonly Input[],
): { readonly until: Micros; readonly inputs: number } {
  let inputs = 0
  while (inputs < a.length && a[inputs] === b[inputs]) inputs++
  const differs = Math.min(a[inputs]?.at ?? never, b[inputs]?.at ?? never)
  return { until: (differs - 1) as Micros, inputs }
}
