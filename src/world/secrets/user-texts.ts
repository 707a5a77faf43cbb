// The texts of a recording that its user wrote, as opposed to the scripts of lessons and scenarios.
import { deepFreeze } from "../../core/base/freeze.ts"
import { mapStrings, stringsIn } from "../../core/base/json.ts"
import type { Input, Saved } from "../../core/sim/recording.ts"
import { branchNameMax } from "../cluster/recording/limits.ts"
import { isScenarioInput } from "../scenarios/inputs.ts"
import type { WrittenScript } from "../scenarios/script/written.ts"

/** The other fields of an input are IDs, numbers and names of machines. */
const textFields: readonly string[] = ["line", "stdin", "text", "url", "target", "path", "body"]

const textEntriesOf = ({ body }: Input): readonly (readonly [string, string])[] =>
  Object.entries(isScenarioInput(body) ? {} : body).filter(
    (entry): entry is [string, string] => textFields.includes(entry[0]) && typeof entry[1] === "string",
  )

export const textsOf = (input: Input): readonly string[] => textEntriesOf(input).map(([, text]) => text)

export const allInputsOf = ({ branches }: Saved): readonly Input[] => branches.flatMap(({ inputs }) => inputs)

export const scriptsOf = (saved: Saved): readonly WrittenScript[] =>
  allInputsOf(saved).flatMap(({ body }) =>
    body.type === "play/start" || body.type === "play/update" ? [body.script] : [],
  )

export const authorsTextsOf = (saved: Saved): readonly string[] =>
  stringsIn([saved.topology["repositories"], scriptsOf(saved)])

/** A branch of "What if?" is named after the value that it changes, and a lecture's notes may quote one. */
export function withChangedTexts(saved: Saved, change: (text: string) => string): Saved {
  const { images } = saved.topology
  const changedInput = (input: Input): Input => {
    const texts = Object.fromEntries(textEntriesOf(input).map(([field, text]) => [field, change(text)]))
    return deepFreeze({ ...input, body: { ...input.body, ...texts } })
  }
  return {
    ...saved,
    topology: { ...saved.topology, ...(images && { images: mapStrings(images, change) }) },
    branches: saved.branches.map((branch) => ({
      ...branch,
      name: change(branch.name).slice(0, branchNameMax),
      inputs: branch.inputs.map(changedInput),
    })),
    ...(saved.moments && { moments: mapStrings(saved.moments, change) }),
  }
}
