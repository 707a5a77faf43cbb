import { draft } from "../editor/draft.ts"
import { reveal } from "../editor/reveal.ts"
import { readWithFiles } from "../course/scenario-files.ts"
import { runEdited } from "../controls/scenario.ts"
import { scenarioStore } from "../course/scenario-store.ts"

/** Runs the scenario in the editor, or moves to its first error. */
export async function runDraft(): Promise<void> {
  const { text, marks } = draft.getState()
  const wrong = marks.find(({ severity }) => severity === "error")
  if (wrong) return reveal(wrong.line, wrong.column)
  const read = await readWithFiles(text, scenarioStore.getState().files)
  if (!read?.scenario) return
  // Clear the last Apply result, because the scenario runs in a new cluster.
  draft.setState({ applied: undefined })
  await runEdited(read.scenario)
}
