// Compares the names and paths that a learner wrote with those in a check's feedback.
import { isNear } from "../../../core/base/spelling.ts"
import type { Reason } from "../contract.ts"
import { reason } from "../not/diagnosis.ts"

/** Words with punctuation inside, such as paths, images and label keys. Plain words would match by chance. */
const namesIn = (text: string): readonly string[] =>
  (text.match(/(?<![\w-])\/?\w+(?:[./:-]\w+)+/g) ?? []).filter((name) => /[a-z]/.test(name))

const withoutDigits = (name: string): string => name.replaceAll(/\d/g, "")

/** A path that the feedback asks for, and that the learner has misspelt. */
export function misspeltPaths(written: string, feedback: string): readonly Reason[] {
  const [own, asked] = [namesIn(written), namesIn(feedback)]
  return asked
    .filter((meant) => meant.startsWith("/") && !own.includes(meant))
    .flatMap((meant) =>
      own
        .filter((typed) => !asked.includes(typed) && isNear(typed, meant))
        .filter((typed) => withoutDigits(typed) !== withoutDigits(meant))
        .map((typed) => reason("review/misspelt-path", { typed, meant }, "")),
    )
}

/** Whether a cause names something that the learner wrote, and that the author's advice does not mention. */
export function quotesLearner({ about }: Reason, written: string, advice: string): boolean {
  const named = new Set(namesIn(Object.values(about).join(" ")).flatMap((name) => [name, name.replace(/:[^:]*$/, "")]))
  return namesIn(written).some((name) => named.has(name) && !advice.includes(name))
}
