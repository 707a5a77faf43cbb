import { isObject } from "../../../core/base/json.ts"
import type { Micros } from "../../../core/base/time.ts"
import { knowledgeLevels, type Knowledge } from "../../../worker/protocol/knowledge.ts"
import { sendKnowledge } from "../../cluster/engine/connection.ts"
import { world } from "../../cluster/engine/world.ts"
import { currentCluster } from "../../cluster/saving/current-cluster.ts"
import { tabStorage } from "../../platform/storage.ts"

const storageKey = "knowledge"

/** Chooses how much of the cluster is shown, until the next scenario run starts. */
export function chooseKnowledge(level: Knowledge): void {
  const { booted, scenarioRun } = world.getState()
  const run = scenarioRun?.begunAt ?? null
  tabStorage.setItem(
    storageKey,
    JSON.stringify({ cluster: currentCluster.getState().id, seed: booted?.seed, level, run }),
  )
  sendKnowledge(level, run)
}

/** Repeats this tab's choice when its cluster is opened again, as after a reload. Another cluster forgets it. */
export function restoreKnowledge(): void {
  const { booted } = world.getState()
  const stored = tabStorage.getJson(storageKey)
  // The choice would reach the next cluster, whose run can begin at the same time, and reveal its fault.
  if (!booted || !isObject(stored) || currentCluster.getState().isBeingReplaced) return
  const level = knowledgeLevels.find((each) => each === stored["level"])
  const isSameCluster = currentCluster.getState().id === stored["cluster"] && booted.seed === stored["seed"]
  if (!level || booted.until === undefined || !isSameCluster) return tabStorage.removeItem(storageKey)
  sendKnowledge(level, typeof stored["run"] === "number" ? (stored["run"] as Micros) : null)
}
