// The flags and the open task of a timed exam. They are not part of the recording, so they are stored by cluster.
import { useStore } from "zustand"
import { createStore } from "zustand/vanilla"
import { isObject } from "../../../core/base/json.ts"
import { storage } from "../../platform/storage.ts"

/** What a student has marked in a list of tasks, by task name. */
export interface TaskMarks {
  readonly flagged: readonly string[]
  /** Empty if all tasks are closed, and undefined until the student has opened or closed one. */
  readonly open?: string
}

const key = "task-marks"
/** The marks of older exams are dropped. */
const examsMax = 10
const noMarks: TaskMarks = { flagged: [] }

/** Reads the stored marks of each cluster. */
export const readTaskMarks = (): ReadonlyMap<string, TaskMarks> => parseTaskMarks(storage.getJson(key))

/** The marks in a stored or imported list, leaving out damaged entries. */
export function parseTaskMarks(entries: unknown): ReadonlyMap<string, TaskMarks> {
  const marks = new Map<string, TaskMarks>()
  for (const entry of Array.isArray(entries) ? entries : []) {
    if (!isObject(entry)) continue
    const { cluster, flagged, open } = entry
    if (typeof cluster !== "string" || !Array.isArray(flagged)) continue
    marks.set(cluster, {
      flagged: flagged.filter((name) => typeof name === "string"),
      ...(typeof open === "string" && { open }),
    })
  }
  return marks
}

const store = createStore(() => ({ byCluster: readTaskMarks() }))

export const useTaskMarks = (cluster: string): TaskMarks =>
  useStore(store, ({ byCluster }) => byCluster.get(cluster) ?? noMarks)

/** Changes and stores the marks of one cluster. Reads the storage again, because other browser tabs share it. */
export function markTasks(cluster: string, change: Partial<TaskMarks>): void {
  const byCluster = new Map(readTaskMarks())
  const marks = { ...noMarks, ...store.getState().byCluster.get(cluster), ...change }
  byCluster.delete(cluster)
  byCluster.set(cluster, marks)
  const entries = [...byCluster].slice(-examsMax).map(([id, each]) => ({ cluster: id, ...each }))
  storage.setItem(key, JSON.stringify(entries))
  store.setState({ byCluster })
}
