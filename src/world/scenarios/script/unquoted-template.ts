import { readDocuments, type YamlProblem } from "../../../core/api/yaml.ts"
import { positionAt } from "../../../core/api/yaml-positions.ts"

/** If a text is invalid YAML only because of an unquoted `{{ expression }}`, says where the first one is. */
export function unquotedTemplate(source: string): YamlProblem | undefined {
  const template = /\{\{[^{}\n]*\}\}/g
  const found = [...source.matchAll(template)]
  // The parser decides what counts as quoted: keep the first `count` templates, and replace the rest with a word.
  const parsesWith = (count: number): boolean => {
    const cut = found[count]?.index ?? source.length
    return !readDocuments(source.slice(0, cut) + source.slice(cut).replace(template, "x")).problem
  }
  let [good, bad] = [0, found.length]
  if (bad === 0 || !parsesWith(good) || parsesWith(bad)) return undefined
  while (bad - good > 1) {
    const middle = Math.floor((good + bad) / 2)
    if (parsesWith(middle)) good = middle
    else bad = middle
  }
  const culprit = found[good]
  return (
    culprit && {
      ...positionAt(source, culprit.index),
      message: `put quotes around the value that contains ${culprit[0]}: YAML reads an unquoted { as a mapping`,
    }
  )
}
