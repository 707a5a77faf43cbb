import { draft } from "../editor/draft.ts"
import { reveal } from "../editor/reveal.ts"
import { readWithFiles } from "./besides.ts"
import { play } from "./stage-manager.ts"
import { playbook } from "./playbook.ts"

/** Runs the scenario in the editor, or moves to its first error. */
export async function playDraft(): Promise<void> {
  const { text, marks } = draft.getState()
  const wrong = marks.find(({ severity }) => severity === "error")
  if (wrong) return reveal(wrong.line, wrong.column)
  const read = await readWithFiles(text, playbook.getState().besides)
  if (!read?.scenario) return
  // The last Apply result belongs to the previous world.
  draft.setState({ applied: undefined })
  await play(read.scenario)
}
