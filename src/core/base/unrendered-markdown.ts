// Finds Markdown that other tools render, and that a learner would see as it was typed.
import { splitAtFences } from "./fenced-text.ts"

type Rule = readonly [pattern: RegExp, what: string, advice?: string]

/** Extensions of CommonMark. */
const extensions: readonly Rule[] = [
  [/~~\S[^~]*~~/, "strikethrough (~~text~~)"],
  [/^\s*(?:[-*+]|\d+[.)]) +\[[ xX]\] /, "a task list (- [ ])", "use a plain list"],
  [/\[\^[\w-]+\]/, "a footnote ([^1])", "put the note in the text"],
  [/^\s*> *\[![A-Za-z]+\]/, "an alert (> [!NOTE])", "start the quote with a word in bold"],
  [/^\s*(?:!!!|\?\?\?) +\w/, "an admonition (!!! note)", "use a quote"],
  [/\$\$|(?<![\w$])\$(?=[^$\s])[^$]*[\\^][^$]*(?<=\S)\$(?!\w)/, "math ($…$)", "use code or an image"],
  [/(?<!\S)==[^\s=][^=]*(?<=\S)==(?!\w)/, "highlighting (==text==)", "use bold"],
  [/(?<!\S):[a-z][a-z_]+:(?![\w:/])/, "an emoji shortcode (:name:)", "type the emoji itself"],
  [/\[\[[^[\]]+\]\]/, "a wiki link ([[page]])", "write [words](https://…)"],
  [/(?<![\w\]])\[[^[\]]+\]\[[^[\]]*\]/, "a reference link ([words][name])", "write [words](https://…)"],
  [/^#+ .*\{#[\w-]+\}\s*$/, "a heading id ({#id})"],
  [/\{%.*%\}/, "a template tag ({% … %})"],
]

const image: Rule = [/!\[[^[\]]*\]\([^()]+\)/, "an image"]
const html: Rule = [/<\/[a-z]\w*>|<(?:br|hr|img)\b|<!--/, "HTML"]
const rule: Rule = [/^ {0,3}(?:\*{3,}|_{3,})\s*$/, "a horizontal rule"]
const onlyCode = "this text shows only code, in backticks or a fenced block"

const rulesOf = {
  lesson: [
    ...extensions,
    [/(?<!\S)https:\/\/\S/, "a bare address as a link", "write [words](https://…), or use backticks"],
  ],
  debrief: [...extensions, image, html, rule],
  plain: [
    ...extensions.map(([pattern, what]): Rule => [pattern, what]),
    image,
    html,
    [/(?<![\w*])(\*\*|__)(?=\S)[^*_]+(?<=\S)\1(?!\w)/, "bold text", onlyCode],
    [/(?<![\w*./])\*(?=\w)[^*]+(?<=\w)\*(?![\w*])/, "emphasis", onlyCode],
    [/(?<![!\w])\[[^[\]]+\]\([^()\s]+\)/, "a link", onlyCode],
    [/^#{1,6} \S/, "a heading", onlyCode],
    [/^\s*\|? *:?-{3,}:? *\|/, "a table", onlyCode],
  ],
} as const satisfies Readonly<Record<string, readonly Rule[]>>

/** Languages of code blocks that other tools turn into pictures. */
const pictureLanguages = new Set(["mermaid", "plantuml", "dot", "graphviz", "math"])

/** A longer line is searched only this far, which bounds the time that the patterns take. */
const lineMax = 2_000

export interface Unrendered {
  /** Starts at 1. */
  readonly line: number
  readonly message: string
}

/** `style` is how the text is shown: as a lesson, as a scenario's debrief, or as plain text with code. */
export function findUnrendered(text: string, style: keyof typeof rulesOf): readonly Unrendered[] {
  const rules: readonly Rule[] = rulesOf[style]
  return splitAtFences(text).flatMap(({ text: part, language, offset }): readonly Unrendered[] => {
    if (language !== undefined)
      return pictureLanguages.has(language)
        ? [{ line: offset, message: `a ${language} block is shown as code, not drawn` }]
        : []
    return part.split("\n").flatMap((line, i) => {
      const prose = line.slice(0, lineMax).replaceAll(/(`+).*?\1|\{\{.*?\}\}|\\[[\]*_~$:]|^:::.*/g, "x")
      return rules
        .filter(([pattern]) => pattern.test(prose))
        .map(([, what, advice]) => ({
          line: offset + i + 1,
          message: `Orrery does not render ${what}${advice === undefined ? "" : `; ${advice}`}`,
        }))
    })
  })
}
