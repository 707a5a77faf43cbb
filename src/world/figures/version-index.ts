import type { FigureSpan } from "./contract.ts"

const impliedByAge = { old: 0, new: 1 } as const

/** Which of its workload's versions a span is drawn as. Only a ready Pod has one: any other is drawn by its health. */
export const versionIndexOf = (span: Pick<FigureSpan, "look" | "age" | "versionIndex">): number | undefined =>
  span.look === "ready" ? (span.versionIndex ?? (span.age && impliedByAge[span.age])) : undefined
