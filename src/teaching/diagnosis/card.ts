import type { Reason } from "./cause.ts"

/** The first of an object's reasons that has words for its card. The reasons of other objects are on their own cards. */
export function causeOnCard(key: string, reasons: readonly Reason[]): Reason | undefined {
  for (const each of reasons.filter(({ subject }) => subject === key)) {
    const shown = [each.meaning, each].find((candidate) => candidate?.card) ?? causeOnCard(key, each.reasons)
    if (shown) return shown
  }
  return undefined
}
