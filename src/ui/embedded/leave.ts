import type { EngineHandle } from "../../protocol/protocol.ts"
import { refuse } from "../engine/world.ts"
import { whyRefused } from "../text.ts"
import { isSandboxed, visit } from "../state/visit.ts"

/**
 * Returns a function that opens the current state in a new tab with the full page. Undefined in a sandbox, which cannot
 * open tabs.
 */
export function leaving(engine: EngineHandle): (() => void) | undefined {
  if (isSandboxed()) return undefined
  engine.listen((answer) => {
    if (answer.type === "refused" && answer.shared) return refuse({ message: whyRefused(answer.why) })
    if (answer.type !== "shared") return
    if (answer.link === undefined) return refuse({ message: answer.refused ?? "" })
    visit(`./#${answer.link}`)
  })
  return () => engine.order({ type: "share", view: {} })
}
