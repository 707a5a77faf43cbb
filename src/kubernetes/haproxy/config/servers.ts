// The options of `server` and `default-server` lines.
import { millis } from "../../../core/base/time.ts"
import type { defaultServer } from "../settings.ts"
import { isKnown, serverFlags, serverValues } from "./keywords.ts"
import { fail, integerIn, portIn, timeIn, type LineContext } from "./values.ts"

export type ServerOptions = typeof defaultServer & {
  /** Whether `verify none` or a `ca-file` says how to treat the server's certificate. */
  readonly setsVerification?: boolean
}

/** More frequent checks would only slow the simulation down. */
const interMin = millis(100)

const flags: ReadonlyMap<string, Partial<ServerOptions>> = new Map([
  ["check", { check: true }],
  ["no-check", { check: false }],
  ["check-ssl", { checkUsesTls: true }],
  ["no-check-ssl", { checkUsesTls: false }],
  ["backup", { backup: true }],
  ["no-backup", { backup: false }],
  ["disabled", { disabled: true }],
])

const positive = (text: string, name: string): number => integerIn(text, name) || fail(`'${name}' has to be > 0.`)

function valueOption(name: string, value: string, line: LineContext): Partial<ServerOptions> | undefined {
  switch (name) {
    case "inter": {
      const inter = timeIn(value, name)
      if (inter < interMin) line.note("an interval below 100 ms")
      return { inter: inter < interMin ? interMin : inter }
    }
    case "rise":
    case "fall":
      return { [name]: positive(value, name) }
    case "weight":
      return { weight: integerIn(value, name) }
    case "port":
      return { checkPort: portIn(value) }
    case "on-marked-down":
      return value === "shutdown-sessions" ? { closesWhenDown: true } : fail(`'${name}' expects 'shutdown-sessions'`)
    case "verify":
      if (value !== "none" && value !== "required") fail("'verify' : expects 'none' or 'required'")
      return value === "none" ? { setsVerification: true } : {}
    default:
      if (serverValues.notSimulated.has(name)) line.note(`'${name}'`)
      if (name === "ca-file") return { setsVerification: true }
      return isKnown(serverValues, name) ? {} : undefined
  }
}

export function serverOptions(words: readonly string[], defaults: ServerOptions, line: LineContext): ServerOptions {
  let options = defaults
  for (let i = 0; i < words.length; i++) {
    const word = words[i] as string
    if (serverFlags.notSimulated.has(word)) line.note(`'${word}'`)
    const change = flags.get(word) ?? (isKnown(serverFlags, word) ? {} : valueOption(word, words[++i] ?? "", line))
    options = { ...options, ...(change ?? fail(`unknown keyword '${word}'`)) }
  }
  return options
}
