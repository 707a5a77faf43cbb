import { groupBy } from "../../core/base/group.ts"
import { mergeProgress } from "../../teaching/lessons/progress.ts"
import type { StudentFile } from "../../worker/grading/sheets/hand-in.ts"
import { mergeRunRecords } from "../../worker/grading/sheets/run-records.ts"
import { continues, supersedes } from "../../worker/grading/sheets/runs.ts"
import type { HandedInCluster } from "../../worker/protocol/class-sheet.ts"

export type StoredWork = Pick<StudentFile, "progress" | "runs" | "clusters">

/** Adds what a student has sent to what is stored. Nothing that was stored is lost, even if their browser has deleted it. */
export function mergeWork(stored: StoredWork, sent: StoredWork): StoredWork {
  const saves = new Map<string, readonly HandedInCluster[]>(groupBy(stored.clusters, ({ id }) => id))
  for (const save of sent.clusters) saves.set(save.id, withSave(saves.get(save.id) ?? [], save))
  return {
    progress: mergeProgress(sent.progress, stored.progress),
    runs: mergeRunRecords(stored.runs, sent.runs),
    clusters: [...saves.values()].flat(),
  }
}

/** Leaves out the saves of `doubted` clusters that have been sent again, so that a damaged one cannot win over them. */
export function withoutResent(stored: StoredWork, sent: StoredWork, doubted: ReadonlySet<string>): StoredWork {
  const resent = sent.clusters.filter(({ id }) => doubted.has(id))
  const isResent = ({ id, saved }: HandedInCluster): boolean =>
    resent.some((each) => each.id === id && continues(each.saved, saved))
  return { ...stored, clusters: stored.clusters.filter((save) => !isResent(save)) }
}

const savesMax = 10

/** The latest comes first. A cluster that went on differently, as after a branch was deleted, is kept several times. */
function withSave(kept: readonly HandedInCluster[], save: HandedInCluster): readonly HandedInCluster[] {
  const others = kept.filter(({ saved }) => !supersedes(save.saved, saved))
  return others.some(({ saved }) => supersedes(saved, save.saved)) ? others : [save, ...others].slice(0, savesMax)
}
