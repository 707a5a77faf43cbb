import type { Micros } from "../core/base/time.ts"
import type { Reason } from "../teaching/diagnosis/cause.ts"
import type { Findings } from "../teaching/diagnosis/diagnose.ts"
import type { Explanation } from "../teaching/why/contract.ts"
import { lineText, textOf } from "./format.ts"

/**
 * Formats the answer to a "Why?" question as text: the root causes, each causal chain under its question, with the time before each
 * sentence, and then what the object is waiting for.
 */
export function explanationText(
  { chains, causes, blockers, notes }: Explanation,
  timeOf: (at: Micros) => string,
): string {
  const formatted = chains.flatMap(({ titleKey, sentences }) => [
    textOf(titleKey),
    ...sentences.map((sentence) => `  ${timeOf(sentence.at)}  ${oneLine(sentence)}`),
  ])
  return [
    ...section("why>causes", causes),
    ...formatted,
    ...section("why>waits", blockers),
    ...section("why>notes", notes),
  ].join("\n")
}

/** Formats what the current state shows about an object, without its history. */
export function findingsText({ causes, blockers, notes, checked }: Findings): string {
  const well =
    checked.length === 0
      ? [textOf("why>unchecked")]
      : [textOf("why>checkedTitle"), ...checked.map((check) => `  ${textOf(`why>checked>${check}`)}`)]
  return [
    ...section("why>causes", causes),
    ...section("why>waits", blockers),
    ...section("why>notes", notes),
    ...(blockers.length === 0 ? well : []),
  ].join("\n")
}

/** Formats the root causes behind a failed check as one paragraph. */
export const causesText = (causes: readonly Reason[]): string =>
  causes
    .map((cause) =>
      oneLine(cause)
        .trim()
        .replace(/(?<![.?!])$/, "."),
    )
    .join(" ")

const section = (title: string, reasons: readonly Reason[]): readonly string[] =>
  reasons.length === 0 ? [] : [textOf(title), ...reasons.flatMap((each) => reasonLines(each, "  "))]

function reasonLines(reason: Reason, indent: string): readonly string[] {
  return [`${indent}${oneLine(reason)}`, ...reason.reasons.flatMap((each) => reasonLines(each, `${indent}  `))]
}

const oneLine = (message: Parameters<typeof lineText>[0]): string => lineText(message).replace(/\s*\n\s*/g, " ")
