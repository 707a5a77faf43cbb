import { subjectOf } from "../diagnosis/blockers.ts"
import { gatesBySubject } from "../diagnosis/gates.ts"
import { words } from "../diagnosis/phrases.ts"
import { rootCauses } from "../diagnosis/root-causes.ts"
import type { DiagnosisContext } from "../diagnosis/rule.ts"
import { missingHeartbeats, nodeNotReady, notRunningOn } from "../diagnosis/rules/node/node-not-ready.ts"
import type { Gate, Track } from "./contract.ts"
import { gateAt, upToEnd } from "./tracks.ts"

type NodeGateName = (typeof gatesBySubject.node)[number]

/** Undefined if there is neither such a Node nor such a machine. */
export function nodeTrack(name: string, ctx: DiagnosisContext): Track | undefined {
  const subject = subjectOf(`nodes/${name}`, ctx)
  const seesMachine = ctx.machines.some((each) => each.name === name)
  if (!subject && !seesMachine) return undefined
  const blockers = [
    ...(subject ? nodeNotReady.reasons(subject, ctx) : missingHeartbeats(ctx, name)),
    ...notRunningOn(ctx, name, "runtime"),
  ]
  const causes = blockers.flatMap((each) => rootCauses([each]))
  // Without a view of the machine, nothing is known of the gates before the Node.
  const names: readonly NodeGateName[] = seesMachine ? gatesBySubject.node : ["registered", "ready"]
  const gates = names.map((gate): Gate => {
    const cause = causes.find((each) => (names.find((known) => known === each.gate) ?? "ready") === gate)
    if (!cause && gate === "registered" && !subject)
      return { name: gate, state: "waiting", sentences: [words("not-registered", { name })] }
    if (!cause) return { name: gate, state: "passed", sentences: [words("node-passed", { name, context: gate })] }
    return gateAt(gate, cause)
  })
  return { id: `nodes/${name}`, subject: "node", label: `Node ${name}`, gates: upToEnd(gates) }
}
