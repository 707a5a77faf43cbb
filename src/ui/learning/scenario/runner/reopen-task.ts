// Moves between the results of an exam and practising one of its tasks.
import { isObject } from "../../../../core/base/json.ts"
import { guidedNameOf, parseName } from "../../../../teaching/practice/tasks/code.ts"
import { practiceScriptOf } from "../../../../teaching/practice/tasks/practice-script.ts"
import type { TaskListView } from "../../../../worker/protocol/scenario.ts"
import { scenarioActivity } from "../../../cluster/saving/activity.ts"
import { storage } from "../../../platform/storage.ts"
import { navigate } from "../../../navigation/navigate.ts"
import { savedClusters } from "../../../cluster/saving/cluster-list.ts"
import { currentCluster } from "../../../cluster/saving/current-cluster.ts"
import { exportScenario } from "./actions.ts"
import type { Destination } from "../../../navigation/destination.ts"

const key = "reopened-task"

/** Opens a task of the graded exam for practice, in a new cluster. */
export const reopenTask = (list: TaskListView, task: string): void => void navigate(practiceOf(list, task))

async function practiceOf({ name: setName = "", tasks }: TaskListView, task: string): Promise<Destination | undefined> {
  const { id: cluster } = currentCluster.getState()
  const set = parseName(setName)
  if (set) {
    const name = guidedNameOf({ set, number: tasks.findIndex((each) => each.name === task) + 1 })
    storage.setItem(key, JSON.stringify({ name, cluster }))
    return { type: "scenario", choice: { name } }
  }
  const setup = (await exportScenario())?.setup
  const script = setup && practiceScriptOf(setup.script, task)
  if (!script) return undefined
  const name = script.taskSet ?? ""
  storage.setItem(key, JSON.stringify({ name, cluster }))
  return { type: "run", setup: { ...setup, name, script }, activity: scenarioActivity(name) }
}

/** The cluster of the exam from whose results this practice was opened, if it is still saved. */
export function examClusterOf({ name }: TaskListView): string | undefined {
  const reopened = storage.getJson(key)
  if (!isObject(reopened) || reopened["name"] !== name) return undefined
  return savedClusters.getState().clusters.find(({ id }) => id === reopened["cluster"])?.id
}
