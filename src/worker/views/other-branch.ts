import { cardSnapshot } from "../../teaching/diagnosis/facts/snapshot.ts"
import { etcdRevision, etcdSnapshot, isReplacedSince } from "../../world/cluster/observe.ts"
import { localOf, type History } from "../history/history.ts"
import type { DiagramRequest } from "../protocol/diagram.ts"
import type { OtherBranchView } from "../protocol/protocol.ts"
import type { ShardedWorld } from "../shards/sharded-world.ts"
import { viewEtcd } from "./control-plane-view.ts"
import { deliveryFacts } from "./graph/delivery.ts"
import { viewGraph } from "./graph/graph.ts"
import { readyImagesIn } from "./graph/versions.ts"
import { journalOf } from "../../world/cluster/journal/journal.ts"
import { createMapFeed } from "./map/map-feed.on-demand.ts"
import { MarkFeed } from "./marks/mark-feed.ts"
import { ObjectTracker } from "./object-changes.ts"
import { noTraffic, VisitFeed } from "./visits/visit-feed.ts"

const eventsPerTurn = 500

interface Copy {
  readonly branch: number
  readonly engine: ShardedWorld
  readonly objects: ObjectTracker
  revision: number
  /** The time and filter of the last view. */
  shown: string
}

/** Runs a copy of another branch in lockstep with the current one. The branch itself does not change. */
export class OtherBranch {
  #copy: Copy | undefined

  /** The branch at the current time; undefined if that was already returned. */
  async view(
    history: History,
    branch: number,
    request: DiagramRequest,
    turn: () => Promise<void>,
  ): Promise<OtherBranchView | undefined> {
    const { now } = history
    const { hiddenNamespaces } = request
    if (this.#copy?.branch !== branch || this.#copy.engine.now > now) {
      this.close()
      const objects = new ObjectTracker(history.local.kernel.setup.epochMicros)
      this.#copy = { branch, engine: await history.scratch(branch, now, turn), objects, revision: 0, shown: "" }
    }
    const copy = this.#copy
    const shown = JSON.stringify([now, hiddenNamespaces, request.marks, request.parts])
    if (copy.shown === shown) return undefined
    copy.shown = shown
    const { engine, objects } = copy
    while (await engine.advance(now, eventsPerTurn)) await turn()
    const { kernel } = localOf(engine)
    const hasChanged = etcdRevision(kernel) > copy.revision || isReplacedSince(kernel, copy.revision)
    const stored = hasChanged ? etcdSnapshot(kernel) : undefined
    if (stored) {
      objects.replaceAll(stored.changes)
      copy.revision = stored.revision
    }
    const { visits, tallies } = new VisitFeed().take(kernel, objects, { shows: "ways", withCauses: false, speed: 0 })
    const cluster = cardSnapshot(kernel)
    const graph = viewGraph(
      objects,
      hiddenNamespaces,
      {},
      { cluster, delivery: deliveryFacts(kernel), readyImages: readyImagesIn(journalOf(kernel)) },
    )
    const still = { traffic: noTraffic, speed: 0, wallMillis: 0 }
    const map = request.parts.includes("map") && createMapFeed().take({ ...request, ...still, objects, cluster, graph })
    return {
      branch,
      now,
      hosts: await engine.machines(),
      nodes: objects.nodeViews(),
      traffic: (await engine.takeUpdates([])).traffic,
      diagram: new MarkFeed().add(
        {
          graph,
          ...map,
          etcd: viewEtcd(kernel),
          visits,
          tallies,
        },
        { kernel, objects, request, showsMachines: true },
      ),
    }
  }

  close(): void {
    this.#copy?.engine.close()
    this.#copy = undefined
  }
}
