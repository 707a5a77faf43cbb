import { draft, dismissApplied } from "../../tools/editor/draft.ts"
import { reveal } from "../../tools/editor/reveal.ts"
import { readWithFiles, lastReadScenario, scenarioFiles } from "../../tools/editor/scenario-files.ts"
import { runOf, type Destination } from "../../navigation/destination.ts"
import { navigate } from "../../navigation/navigate.ts"
import { openActivity } from "../../navigation/open-activity.ts"

/** Runs the scenario in the editor, or moves to its first error. */
export async function runDraft(): Promise<void> {
  const { text, marks } = draft.getState()
  const wrong = marks.find(({ severity }) => severity === "error")
  if (wrong) return reveal(wrong.line, wrong.column)
  await navigate(runOfText(text, openActivity.getState()))
}

/** The run stays in the activity, so that the editor keeps its text. */
async function runOfText(text: string, activity: string): Promise<Destination | undefined> {
  const read = await readWithFiles(text, lastReadScenario.getState().files)
  if (!read?.scenario) return undefined
  if (read.scenario.chosen) return { type: "experiment", text, files: scenarioFiles() }
  // Clear the last Apply result, because the scenario runs in a new cluster.
  dismissApplied()
  return { ...runOf(read.scenario), activity }
}
