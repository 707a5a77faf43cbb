// The values in HAProxy's configuration. Each reader throws a `LineError` with HAProxy's message.
import { parseAddress } from "../../../core/base/cidr.ts"
import type { Micros } from "../../../core/base/time.ts"

export class LineError extends Error {}

export function fail(message: string): never {
  throw new LineError(message)
}

/** What the reader of a line needs from outside it. */
export interface LineContext {
  /** Reports a setting that is accepted, but not simulated. */
  readonly note: (setting: string) => void
  readonly warn: (message: string) => void
  /** Resolves a machine's name to its address. Any other text is returned unchanged. */
  readonly resolve: (host: string) => string
}

const units: Readonly<Record<string, number>> = { us: 1, ms: 1e3, s: 1e6, m: 6e7, h: 3.6e9, d: 8.64e10 }
/** HAProxy counts milliseconds in 31 bits. */
const timeMax = 2_147_483_647_000

/** A time without a unit is in milliseconds. */
export function timeIn(text: string, setting: string): Micros {
  const [, digits = "", unit = "ms", rest = ""] = /^(\d*)(us|ms|s|m|h|d)?(.*)$/.exec(text) ?? []
  if (text === "") fail(`'${setting}' expects an integer value (in milliseconds)`)
  if (digits === "" || rest !== "") fail(`unexpected character '${(digits ? rest : text).charAt(0)}' in '${setting}'`)
  const micros = Number(digits) * (units[unit] ?? 1)
  return micros > timeMax ? fail(`timer overflow in argument '${text}' to '${setting}'`) : (micros as Micros)
}

export const integerIn = (text: string, setting: string): number =>
  /^\d{1,9}$/.test(text) ? Number(text) : fail(`'${setting}' expects an integer argument.`)

export const portIn = (text: string): number =>
  /^\d+$/.test(text) && Number(text) >= 1 && Number(text) <= 65_535 ? Number(text) : fail(`invalid port '${text}'`)

export function addressIn(host: string, { resolve }: LineContext): string {
  const address = resolve(host)
  return parseAddress(address)?.family === 4 ? address : fail(`could not resolve address '${host}'.`)
}

/** "HOST:PORT" or "HOST" */
export function splitEndpoint(text: string): readonly [host: string, port: string | undefined] {
  const at = text.lastIndexOf(":")
  return at < 0 ? [text, undefined] : [text.slice(0, at), text.slice(at + 1)]
}
