// Moves between the results of an exam and practising one of its tasks.
import { textAt } from "../../core/base/json-path.ts"
import { isObject } from "../../core/base/json.ts"
import { guidedNameOf, parseName } from "../../teaching/practice/tasks/code.ts"
import { practiceScriptOf } from "../../teaching/practice/tasks/practice-script.ts"
import type { TaskListView } from "../../worker/protocol/scenario.ts"
import { scenarioActivity } from "../saved-clusters/activity.ts"
import { saved } from "../saved-clusters/autosave.ts"
import { savedClusters } from "../saved-clusters/state.ts"
import { storage } from "../state/storage.ts"
import { chooseNamed, exportScenario, startRun } from "./scenario.ts"
import { scenarioStore } from "../course/scenario-store.ts"
import { switchToCluster } from "../saved-clusters/autosave.ts"

const key = "reopened-task"

/** Opens a task of the graded exam for practice, in a new cluster. */
export async function reopenTask({ name: setName = "", tasks }: TaskListView, task: string): Promise<void> {
  const { id: cluster } = savedClusters.getState()
  // Grading is not an input, so the last automatic save may be from before the results.
  await saved()
  const set = parseName(setName)
  if (set) {
    const name = guidedNameOf({ set, number: tasks.findIndex((each) => each.name === task) + 1 })
    storage.setItem(key, JSON.stringify({ name, cluster }))
    return chooseNamed(name)
  }
  const setup = (await exportScenario())?.setup
  const script = setup && practiceScriptOf(setup.script, task)
  if (!script) return
  const name = textAt(script, "taskSet")
  storage.setItem(key, JSON.stringify({ name, cluster }))
  await startRun({ ...setup, name, script }, scenarioActivity(name))
}

/** The cluster of the exam from whose results this practice was opened, if it is still saved. */
export function examClusterOf({ name }: TaskListView): string | undefined {
  const reopened = storage.getJson(key)
  if (!isObject(reopened) || reopened["name"] !== name) return undefined
  return savedClusters.getState().clusters.find(({ id }) => id === reopened["cluster"])?.id
}

export async function returnToExam(cluster: string): Promise<void> {
  // Otherwise "Run again" would start the practice task.
  if (await switchToCluster(cluster)) scenarioStore.setState({ lastSetup: undefined })
}
