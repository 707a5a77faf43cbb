import { conditionOf, textAt } from "../../core/base/json-path.ts"
import { gatesBySubject } from "../diagnosis/gates.ts"
import { words } from "../diagnosis/phrases.ts"
import type { DiagnosisContext, Subject } from "../diagnosis/rule.ts"
import { autoscalerConditions } from "../diagnosis/rules/workload/autoscaler.ts"
import type { Gate, Track } from "./contract.ts"
import { gateAt, upToEnd } from "./tracks.ts"

/** Whether a HorizontalPodAutoscaler finds its workload, and can compute its usage. */
export function autoscalerTrack({ object, key, name }: Subject, ctx: DiagnosisContext): Track {
  const gates = gatesBySubject.autoscaler.map((gate): Gate => {
    const cause = ctx.blockersOf(key).find((each) => each.gate === gate)
    if (cause) return gateAt(gate, cause.meaning ?? cause)
    return textAt(conditionOf(object, autoscalerConditions[gate]), "status") === "True"
      ? { name: gate, state: "passed", sentences: [words("autoscaler-passed", { name, context: gate })] }
      : { name: gate, state: "waiting", word: "<unknown>", sentences: [words("no-answer-yet")] }
  })
  return { id: key, subject: "autoscaler", label: `Autoscaler ${name}`, gates: upToEnd(gates) }
}
