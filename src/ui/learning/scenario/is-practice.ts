import type { ScenarioRunView } from "../../../worker/protocol/scenario.ts"
import type { Screen } from "../../navigation/screen.ts"

/** Whether the screen shows a task for practice, which is running or being prepared. */
export function isPractice(screen: Screen, run: ScenarioRunView | undefined): boolean {
  if (screen.type !== "scenario") return false
  return (screen.status === "opening" ? screen.setup?.script.practice : run?.taskList?.isPractice) === true
}
