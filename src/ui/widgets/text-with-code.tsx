import type { ReactNode } from "react"
import { splitAtFences } from "../../core/base/fenced-text.ts"

/** Plain text from a scenario, in which `backticks` and fenced blocks mark code. It can stand inside a paragraph. */
export function TextWithCode({ text }: { readonly text: string }): ReactNode {
  return splitAtFences(text).map(({ text: part, language }, i) =>
    language === undefined ? (
      <InlineCode key={i} text={part} />
    ) : (
      <code
        translate="no"
        key={i}
        className="my-1 block rounded bg-hover p-2 text-[0.92em] leading-[18px] whitespace-pre-wrap"
      >
        {part}
      </code>
    ),
  )
}

function InlineCode({ text }: { readonly text: string }): ReactNode {
  // The captured spans are at the odd positions.
  return text.split(/`([^`\n]+)`/).map((part, i) =>
    i % 2 === 0 ? (
      part
    ) : (
      <code
        translate="no"
        key={i}
        className="inline-block max-w-full rounded bg-hover px-1 text-[0.92em] leading-[18px] wrap-anywhere"
      >
        {part}
      </code>
    ),
  )
}
