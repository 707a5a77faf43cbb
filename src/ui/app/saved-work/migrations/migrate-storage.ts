import { isObject } from "../../../../core/base/json.ts"
import { ClusterStore, sandboxActivity, type SavedCluster } from "../../../cluster/saving/cluster-store.ts"
import { withLock } from "../../../cluster/saving/tab-lock.ts"
import { recoverUnwritten } from "../../../cluster/saving/unwritten.ts"
import { progressAt, putLessons } from "../../../learning/course/stored-progress.ts"
import { hostStorage } from "../../../platform/storage.ts"
import { StoredText } from "../../../tools/editor/stored-text.ts"
import { migrateWork, migrations, type StoredWork } from "./migrations.ts"

/** Brings the browser's storage up to date. It must end before any feature is imported, because they then read it. */
export async function migrateStorage(): Promise<void> {
  // The next visit repeats a step that fails, as when IndexedDB is full or blocked.
  for (const { move } of migrations) await move?.().catch(() => {})
  const store = new ClusterStore()
  await recoverUnwritten(store)
  const found = await Promise.all(Object.values(progressAt().journeys).map(({ cluster }) => store.find(cluster)))

  // Nothing is awaited between reading localStorage and writing it, because another tab may change it.
  const storedSettings = hostStorage.getJson("settings")
  const before: StoredWork = {
    progress: progressAt(),
    clusters: found.filter((cluster) => cluster !== undefined),
    settings: isObject(storedSettings) ? storedSettings : {},
    editor: new StoredText(sandboxActivity, "").initial,
    editors: [],
  }
  const { progress, clusters, settings, editors } = migrateWork(before)
  putLessons(Object.entries(progress.journeys).filter(([id, record]) => record !== before.progress.journeys[id]))
  if (settings !== before.settings) hostStorage.setItem("settings", JSON.stringify(settings))
  for (const { activity, scratch, tabs } of editors) {
    const stored = new StoredText(activity, "")
    // An earlier visit may have been interrupted between the text and the tabs.
    const own = stored.initial
    if (!stored.save({ scratch: own.scratch || scratch, tabs: own.tabs.length > 0 ? own.tabs : tabs })) return
  }

  const replace = async (cluster: SavedCluster): Promise<boolean> =>
    (await store.find(cluster.id))?.keptAt === cluster.keptAt && store.put(cluster)
  for (const cluster of clusters)
    if (!before.clusters.includes(cluster)) await withLock(cluster.id, () => replace(cluster))
}
