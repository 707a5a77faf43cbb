/** js-yaml error messages, each with its go-yaml equivalent. */
const goMessages: readonly (readonly [reason: RegExp, words: string])[] = [
  [/^tab characters must not be used/, "found character that cannot start any token"],
  [/^bad indentation of a sequence entry/, "did not find expected key"],
  [/^can not read a block mapping entry/, "could not find expected ':'"],
  [/^end of the stream or a document separator is expected/, "did not find expected <document start>"],
  [/^expected ':' after a mapping key/, "could not find expected ':'"],
  [/^unknown escape sequence/, "found unknown escape character"],
]

/** Translates a js-yaml error to go-yaml's message for the same text. */
export function toGoMessage(reason: string, text: string, position: number): string {
  const anchor = /^unidentified alias "(.*)"$/.exec(reason)
  if (anchor) return `unknown anchor '${anchor[1]}' referenced`
  if (reason === "bad indentation of a mapping entry") return badEntry(text.slice(position))
  if (/^(deficient indentation|unexpected end of the stream within)/.test(reason))
    return leftOpen(text.slice(0, position))
  if (reason.startsWith("missed comma"))
    return leftOpen(text.slice(0, position).replaceAll(/"[^"\n]*"|'[^'\n]*'|[[{][^[\]{}]*[\]}]/g, "item"))
  const template = reason.startsWith("object-based map does not support") && templates.exec(text)
  if (template)
    return `invalid map key: map[interface {}]interface {}{${JSON.stringify(template[1])}:interface {}(nil)}`
  return goMessages.find(([shape]) => shape.test(reason))?.[1] ?? reason
}

/** Matches an unrendered template expression, such as Helm's. YAML parses it as a mapping whose key is a mapping. */
const templates = /\{\{-?\s*([^{}]*?)\s*-?\}\}/

/**
 * go-yaml's message for js-yaml's "bad indentation of a mapping entry". `rest` is the text from the error's position.
 * If it starts with a colon, the line has a second colon, which go-yaml reads as a mapping inside a scalar.
 */
function badEntry(rest: string): string {
  if (/^[@`%]/.test(rest)) return "found character that cannot start any token"
  return /^:(\s|$)/.test(rest) ? "mapping values are not allowed in this context" : "did not find expected key"
}

/** The error for the innermost unclosed quote or bracket. */
function leftOpen(before: string): string {
  const [, opener = "[", inside = ""] = /([[{]|(?<=[\s[{,])["'])([^[\]{}"']*)$/.exec(before) ?? []
  if (opener === '"' || opener === "'") return "found unexpected end of stream"
  return /(^|,)\s*$/.test(inside)
    ? "did not find expected node content"
    : `did not find expected ',' or '${opener === "[" ? "]" : "}"}'`
}

/**
 * Formats an error as go-yaml does. Parser errors ("did not find …") report the previous line, because go-yaml counts
 * their lines from 0. Alias and key errors have no line. Upstream: the decoder's `fail`.
 */
export function formatYamlError({ line, message }: { readonly line: number; readonly message: string }): string {
  const shown = /^(unknown anchor|invalid map key)/.test(message)
    ? 0
    : message.startsWith("did not find")
      ? line - 1
      : line
  return `yaml: ${shown > 0 ? `line ${shown}: ` : ""}${message}`
}
