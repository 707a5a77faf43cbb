import type { Kernel } from "../../core/sim/kernel.ts"
import type { Explanation, Question } from "../../teaching/why/contract.ts"
import { diagnose } from "../../teaching/diagnosis/diagnose.ts"
import { apiSnapshot } from "../../teaching/diagnosis/facts/snapshot.ts"

/** Answers "Why?" from API objects alone. It has no causal chains, because those run through machines and processes. */
export function explainFromApi(question: Question, kernel: Kernel): Explanation | undefined {
  if (question.type === "event") return undefined
  return { subject: question.key, chains: [], ...diagnose(question.key, apiSnapshot(kernel)) }
}
