// Compares the names and paths that a learner wrote with those in a check's feedback.
import type { Reason } from "../contract.ts"

/** Words with punctuation inside, such as paths, images and label keys. Plain words would match by chance. */
const namesIn = (text: string): readonly string[] =>
  (text.match(/(?<![\w-])\/?\w+(?:[./:-]\w+)+/g) ?? []).filter((name) => /[a-z]/.test(name))

/** Whether a cause names something that the learner wrote, and that the author's advice does not mention. */
export function quotesLearner({ about }: Reason, written: string, advice: string): boolean {
  const named = new Set(namesIn(Object.values(about).join(" ")).flatMap((name) => [name, name.replace(/:[^:]*$/, "")]))
  return namesIn(written).some((name) => named.has(name) && !advice.includes(name))
}
