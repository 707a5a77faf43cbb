// Brings variables, command lines and files of any format to one shape: lines in which keys precede values.
import { commandLines } from "./command-lines.ts"
import { lineLengthMax, variablesBlock, type Line } from "./contract.ts"
import { fileLines } from "./file-lines.ts"
import type { GivenText } from "./given-texts.ts"

/** Of a container's files, the smallest are read until they have this many characters together. */
const filesLengthMax = 100_000

/** Documents, data, keys and dashboards. An address in them is not one that the program calls. */
const notConfiguration = /\.(html?|css|svg|md|txt|csv|sql|pem|crt|key|pub)$|dashboard.*\.json$/i

function configurationFiles(texts: readonly GivenText[]): readonly GivenText[] {
  const files = texts.filter(
    ({ origin: { type, source, name } }) => type === "file" && !notConfiguration.test(`${source?.name} ${name}`),
  )
  let length = 0
  const small = new Set(
    files
      .toSorted((a, b) => a.text.length - b.text.length)
      .filter(({ text }) => (length += text.length) <= filesLengthMax),
  )
  return files.filter((file) => small.has(file))
}

function valueLines({ text, origin }: GivenText): readonly Line[] {
  const value = text.trim()
  // A file without spaces or keys is one value, as Secrets usually are.
  const isOneValue = origin.type === "variable" ? !/\n|^[{[]/.test(value) : !/\s|^[{[]|^[\w.]+=/.test(value)
  if (!isOneValue) return fileLines(text, origin)
  return value.length > lineLengthMax
    ? []
    : [{ text: `${origin.name}=${value}`, parents: [], block: variablesBlock, origin }]
}

export const linesOf = (texts: readonly GivenText[]): readonly Line[] => [
  ...texts.filter(({ origin }) => origin.type === "variable").flatMap(valueLines),
  ...commandLines(texts.filter(({ origin }) => origin.type === "command")),
  ...configurationFiles(texts).flatMap(valueLines),
]
