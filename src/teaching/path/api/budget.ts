// The disruption budget that has refused an eviction.
import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import type { AuditEntry } from "../../../kubernetes/apiserver/audit.ts"
import { evidenceOf } from "../../diagnosis/cause.ts"
import { words } from "../../diagnosis/phrases.ts"
import type { DiagnosisContext } from "../../diagnosis/rule.ts"
import { evictionRefusal, severalBudgets } from "../../diagnosis/rules/pod/disruption.ts"
import type { Gate } from "../contract.ts"

export function budgetGate({ namespace, name, code }: AuditEntry, ctx: DiagnosisContext): Gate {
  const pod = ctx.object(`pods/${namespace}/${name}`) as Pod | undefined
  const wereSeveral = code === 500
  const sentence = words("budget-refuses", { name, context: wereSeveral ? "several" : "" })
  const stopped = { name: "budget", state: "stopped", word: String(code) } as const
  const cause = pod && evictionRefusal(pod, ctx)
  return cause && (cause.say === severalBudgets.key) === wereSeveral
    ? { ...stopped, sentences: [sentence], evidence: evidenceOf(cause) }
    : { ...stopped, sentences: [sentence, words("no-cause-now")] }
}
