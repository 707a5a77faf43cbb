import { everythingIn, isReplacedSince, storeRevision } from "../../cluster/observe.ts"
import { localOf, type Chronicle } from "../history/history.ts"
import type { OtherBranchView } from "../../protocol/protocol.ts"
import type { Engine } from "../shards/sharded-world.ts"
import { viewEtcd } from "./control-plane-view.ts"
import { viewGraph } from "./graph/graph.ts"
import { Objects } from "./object-changes.ts"

const eventsPerTurn = 500

interface Copy {
  readonly branch: number
  readonly engine: Engine
  readonly objects: Objects
  revision: number
  /** The time and filter of the last view. */
  shown: string
}

/** Runs a copy of another branch in lockstep with the current one. The branch itself does not change. */
export class OtherBranch {
  #copy: Copy | undefined

  /** The branch at the current time; undefined if that was already returned. */
  async view(
    history: Chronicle,
    branch: number,
    hiddenNamespaces: readonly string[],
    turn: () => Promise<void>,
  ): Promise<OtherBranchView | undefined> {
    const { now } = history
    if (this.#copy?.branch !== branch || this.#copy.engine.now > now) {
      this.close()
      const objects = new Objects(history.local.kernel.setup.epochMicros)
      this.#copy = { branch, engine: await history.scratch(branch, now, turn), objects, revision: 0, shown: "" }
    }
    const copy = this.#copy
    const shown = [now, ...hiddenNamespaces].join()
    if (copy.shown === shown) return undefined
    copy.shown = shown
    const { engine, objects } = copy
    while (await engine.advance(now, eventsPerTurn)) await turn()
    const { kernel } = localOf(engine)
    const hasChanged = storeRevision(kernel) > copy.revision || isReplacedSince(kernel, copy.revision)
    const stored = hasChanged ? everythingIn(kernel) : undefined
    if (stored) {
      objects.turnTo(stored.changes)
      copy.revision = stored.revision
    }
    return {
      branch,
      now,
      hosts: await engine.machines(),
      nodes: objects.nodeViews(),
      traffic: (await engine.look([])).traffic,
      diagram: { graph: viewGraph(objects, hiddenNamespaces), etcd: viewEtcd(kernel) },
    }
  }

  close(): void {
    this.#copy?.engine.close()
    this.#copy = undefined
  }
}
