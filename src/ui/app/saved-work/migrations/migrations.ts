// The numbered list of migrations. README.md has the rules that each must follow.
import { isObject } from "../../../../core/base/json.ts"
import { earnedTasks } from "../../../../teaching/lessons/progress.ts"
import { nameInId, tasksAmong } from "../../../../teaching/lessons/step-ids.ts"
import { supersedes } from "../../../../worker/grading/sheets/runs.ts"
import { lessonActivity } from "../../../cluster/saving/activity.ts"
import {
  activityIn,
  asSavedCluster,
  clusterDatabase,
  ClusterStore,
  sandboxActivity,
} from "../../../cluster/saving/cluster-store.ts"
import { withLock } from "../../../cluster/saving/tab-lock.ts"
import { progressAt, putLessons } from "../../../learning/course/stored-progress.ts"
import { del, get, keys } from "../../../platform/key-value.ts"
import { tabStorage } from "../../../platform/storage.ts"
import { isPlaceholder } from "../../../tools/editor/placeholder.ts"
import type { BackupContents } from "../backup/format.ts"
import { inheritSharedScope } from "./shared-scope.ts"

/** The part of a backup, or of the browser's storage, that migrations can change. */
export type StoredWork = Pick<BackupContents, "progress" | "clusters" | "settings" | "editor" | "editors">

interface Migration {
  /** Copies data in the browser from where an earlier release kept it. */
  readonly move?: () => Promise<void>
  /** Returns the parts that it changes, in which an unchanged entry stays the same object. */
  readonly change?: (work: StoredWork) => Partial<StoredWork>
}

export const migrations: readonly Migration[] = [
  // 1. Up to 0.2.0, all courses shared one scope. Nothing says whose work is in it, so each course starts with a copy.
  { move: inheritSharedScope },
  // 2. The first release kept progress under another key. Adds the lessons that have not been opened since.
  {
    async move() {
      const [old, { journeys }] = [progressAt("progress"), progressAt()]
      const lacking = Object.entries(old.journeys).filter(([lesson]) => !Object.hasOwn(journeys, lesson))
      putLessons(lacking, old.recaps)
    },
  },
  // 3. Up to 0.2.0, progress had nothing of a checklist until all of its requirements were met. Adds those that had
  // passed when the lesson's cluster was saved. `earnedAt` stays, because it decides whether an assignment is late.
  {
    change({ progress, clusters }) {
      const journeys = { ...progress.journeys }
      for (const [lesson, record] of Object.entries(journeys)) {
        const { earned, steps = [], walk, cluster } = record
        const goals = clusters.find(({ id }) => id === cluster)?.saved.outcomes?.state
        const met = tasksAmong(steps.filter((_, index) => index < walk.open && walk.past[index] === undefined))
          .filter((task) => task.startsWith("check:") && goals?.[`Goal ${nameInId(task)}`] === "passed")
          .map((task) => [task, cluster])
        if (earned === undefined && met.length > 0)
          journeys[lesson] = { ...record, earned: { ...earnedTasks(record), ...Object.fromEntries(met) } }
      }
      return { progress: { ...progress, journeys } }
    },
  },
  // 4. Up to 0.2.0, a cluster had no activity, and the editor had one text, which is now the sandbox's. Gives each
  // lesson its cluster and, if it is unfinished, a copy of that text.
  {
    change({ progress, clusters, editor, editors }) {
      const changed = { clusters: [...clusters], editors: [...editors] }
      for (const [index, cluster] of clusters.entries()) {
        const [lesson, record] = Object.entries(progress.journeys).find(([, each]) => each.cluster === cluster.id) ?? []
        if (lesson === undefined || activityIn(cluster) !== sandboxActivity) continue
        const activity = lessonActivity(lesson)
        changed.clusters[index] = { ...cluster, activity }
        if (record?.doneAt === undefined && !editors.some((each) => each.activity === activity))
          changed.editors.push({ ...editor, scratch: isPlaceholder(editor.scratch) ? "" : editor.scratch, activity })
      }
      return changed
    },
  },
  // 5. Up to 0.2.0, settings had the size `lesson`, and also the sizes that the user had not changed. Removes both.
  {
    change({ settings }) {
      const defaults: Readonly<Record<string, number>> = { reader: 500, panel: 400, dock: 220 }
      const { lesson, ...sizes } = isObject(settings["sizes"]) ? settings["sizes"] : {}
      const chosen = Object.entries(sizes).filter(([pane, size]) => Math.round(Number(size)) !== defaults[pane])
      return lesson === undefined ? {} : { settings: { ...settings, sizes: Object.fromEntries(chosen) } }
    },
  },
  // 6. Up to 0.2.0, a tab kept only the terminal of its open cluster. It becomes the least recently used one.
  {
    async move() {
      const [old, list] = [tabStorage.getJson("terminal"), tabStorage.getJson("terminals") ?? []]
      if (old && tabStorage.setItem("terminals", JSON.stringify([list, old].flat()))) tabStorage.removeItem("terminal")
    },
  },
  // 7. Up to 0.4.0, a cluster that could not be opened was moved out of the list. Puts it back. A backup may have
  // restored it since, and if the two have gone separate ways, both are kept.
  {
    async move() {
      const store = new ClusterStore()
      for (const key of (await keys<string>(clusterDatabase)).filter((each) => each.startsWith("damaged/"))) {
        const cluster = asSavedCluster((await get<{ readonly damaged?: unknown }>(key, clusterDatabase))?.damaged)
        if (!cluster) continue
        const putBack = async (copy = 0): Promise<boolean> => {
          const id = copy === 0 ? cluster.id : `${cluster.id}-${copy}`
          const listed = await store.find(id)
          if (!listed || supersedes(cluster.saved, listed.saved)) return store.put({ ...cluster, id })
          return supersedes(listed.saved, cluster.saved) || putBack(copy + 1)
        }
        if (await withLock(cluster.id, putBack)) await del(key, clusterDatabase)
      }
    },
  },
]

/** The work in today's shape. */
export const migrateWork = <T extends StoredWork>(stored: T): T =>
  migrations.reduce((work, { change }) => ({ ...work, ...change?.(work) }), stored)
