import type { Micros } from "../base/time.ts"
import type { Reason, Explanation } from "../why/contract.ts"
import { lineText, textOf } from "./format.ts"

/**
 * Formats the answer to a "Why?" question as text: each causal chain under its question, with the time before each
 * sentence, and then what the object is waiting for.
 */
export function explanationText({ chains, blockers }: Explanation, timeOf: (at: Micros) => string): string {
  const formatted = chains.flatMap(({ titleKey, sentences }) => [
    textOf(titleKey),
    ...sentences.map((sentence) => `  ${timeOf(sentence.at)}  ${oneLine(sentence)}`),
  ])
  return [
    ...formatted,
    ...(blockers.length > 0 ? [textOf("why>waits"), ...blockers.flatMap((wait) => reasonLines(wait, "  "))] : []),
  ].join("\n")
}

function reasonLines(reason: Reason, indent: string): readonly string[] {
  return [
    `${indent}${oneLine({ ...reason, tone: "normal" })}`,
    ...reason.reasons.flatMap((each) => reasonLines(each, `${indent}  `)),
  ]
}

const oneLine = (message: Parameters<typeof lineText>[0]): string => lineText(message).replace(/\s*\n\s*/g, " ")
