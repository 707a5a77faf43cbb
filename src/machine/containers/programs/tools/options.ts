// Command-line options in the styles that the images' programs use.

export interface Options {
  /** By the first name of each option; "" for one without a value. */
  readonly values: Readonly<Record<string, string>>
  readonly operands: readonly string[]
  /** The first option that is not listed. */
  readonly unknown?: string
}

/** An option's names, such as ["--host", "-h"]. An `attached` value is optional and is never the next word. */
export interface Option {
  readonly names: readonly string[]
  readonly value?: "required" | "attached"
}

export const valued = (...names: readonly string[]): Option => ({ names, value: "required" })
export const flag = (...names: readonly string[]): Option => ({ names })

/** getopt_long, where short options may be combined. With `stopAtOperand`, all that follows an operand is an operand. */
export function parseOptions(args: readonly string[], known: readonly Option[], stopAtOperand = false): Options {
  const values: Record<string, string> = {}
  const operands: string[] = []
  const words = [...args]
  for (let word = words.shift(); word !== undefined; word = words.shift()) {
    if (!/^--?[A-Za-z]/.test(word) || (stopAtOperand && operands.length > 0)) {
      operands.push(word)
      continue
    }
    const isLong = word.startsWith("--")
    const name = isLong ? word.replace(/=.*/s, "") : word.slice(0, 2)
    const attached = word === name ? undefined : word.slice(name.length + (isLong ? 1 : 0))
    const option = known.find(({ names }) => names.includes(name))
    if (!option) return { values, operands, unknown: name }
    if (!option.value && !isLong && attached) words.unshift(`-${attached}`)
    const next = option.value === "required" && attached === undefined ? words.shift() : attached
    values[option.names[0] ?? ""] = option.value ? (next ?? "") : ""
  }
  return { values, operands }
}

/** Flags of a Go program, by name without dashes: "-name=value", "--name value", or "true" for a bare flag. */
export function goFlags(args: readonly string[]): Readonly<Record<string, string>> {
  const entries = args.flatMap((word, index) => {
    const [, name, value] = /^--?([A-Za-z][\w-]*)(?:=(.*))?$/s.exec(word) ?? []
    const next = args[index + 1]
    return name ? [[name, value ?? (next === undefined || /^--?[A-Za-z]/.test(next) ? "true" : next)] as const] : []
  })
  return Object.fromEntries(entries)
}
