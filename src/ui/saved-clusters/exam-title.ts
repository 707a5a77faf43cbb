import { textAt } from "../../base/json-path.ts"
import type { ScenarioInput } from "../../protocol/scenario.ts"

interface Recorded {
  readonly branches: readonly { readonly inputs: readonly { readonly body: { readonly type: string } }[] }[]
}

/** The title of the exam that a saved cluster holds, or "" if it holds none. */
export function examTitle({ branches }: Recorded): string {
  const start = branches
    .flatMap(({ inputs }) => inputs.map(({ body }) => body as ScenarioInput))
    .find((body) => body.type === "play/start" && body.student !== undefined)
  return start?.type === "play/start" ? textAt(start.script, "title") : ""
}
