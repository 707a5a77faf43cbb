import type { EngineHandle } from "../../worker/protocol/protocol.ts"
import { refuse } from "../cluster/engine/world.ts"
import { whyRefused } from "../cluster/engine/refusal.ts"
import { isSandboxed, visit } from "../cluster/engine/visit.ts"
import { comparedBranch, viewToShare } from "../cluster/sharing/shared-view.ts"

/**
 * Returns a function that opens the embed's current state in the full Orrery page, in a new tab. Returns undefined in a
 * sandboxed iframe, which cannot open tabs.
 */
export function createTabOpener(engine: EngineHandle): (() => void) | undefined {
  if (isSandboxed()) return undefined
  engine.listen((response) => {
    if (response.type === "refused" && response.shared) return refuse({ message: whyRefused(response.why) })
    // A response with an ID is for Share or a bug report.
    if (response.type !== "shared" || response.id !== undefined) return
    if (response.link === undefined) return refuse({ message: response.refused ?? "" })
    visit(`./#${response.link}`)
  })
  return () => {
    const compared = comparedBranch()
    engine.send({ type: "share", view: compared === undefined ? {} : viewToShare(), compared, keepsSecrets: true })
  }
}
