// The forms of an address within one line of text.
import type { Address } from "./contract.ts"
import { schemeOf } from "./protocols.ts"

export type Form = Pick<Address, "host" | "port" | "protocol" | "path"> & {
  /** The scheme's port, which applies if no other setting has one. */
  readonly usualPort?: number
}

export interface FormInLine {
  readonly form: Form
  readonly index: number
}

const host = String.raw`(?:[a-z][\w-]*(?:\.[\w-]+)*\.?|\d{1,3}(?:\.\d{1,3}){3})`
const member = String.raw`${host}(?::\d{1,5})?`
/** A password may contain "@", so this ends at the last one. In a database's URL, it may contain a slash or a comma too. */
const login = String.raw`(?:[^\s"'/,]*@(?![^\s"'/,]*@)|(?<!https?:\/\/)[\w.-]*:(?:(?!:\/\/)[^\s"']){0,200}@)`
/** The hosts may be a list. */
const url = String.raw`(?<![\w+])(?<scheme>[a-z][\w+]*):\/\/\/?${login}?(?<members>${member}(?:,${member}(?![\w.-]*:\/))*)(?![\w.$%{-]|:[\w$%{])(?<path>\/[^\s"'\x60,;?#)<]*)?(?:\?[^\s"',]*)?`
/** A URL whose host is a placeholder must not be read as something else. */
const otherUrl = String.raw`\/\/[^\s"',]*`
const pair = String.raw`(?<![\w./$\{%-])(?<pair>${host}:\d{1,5})(?![\w@-]|\.\w|:\d)(?<pairPath>\/[^\s"'\x60,;?#)<]*)?`
const anyForm = new RegExp(`${url}|${otherUrl}|${pair}`, "gi")
const bareHost = new RegExp(`^${host}$`, "i")

const portMax = 65_535
export const isPort = (port: number): boolean => Number.isInteger(port) && port > 0 && port <= portMax

export const isHost = (text: string): boolean => bareHost.test(text)

function memberOf(text: string): Pick<Form, "host" | "port"> {
  const [name = "", port] = text.toLowerCase().split(":")
  return { host: name, ...(port !== undefined && { port: Number(port) }) }
}

function formsOf({
  scheme = "",
  members,
  path,
  pair: hostAndPort,
  pairPath,
}: Partial<Record<string, string>>): readonly Form[] {
  if (hostAndPort !== undefined) return [{ ...memberOf(hostAndPort), ...(pairPath && { path: pairPath }) }]
  const known = schemeOf(scheme)
  const { protocol, port: usualPort } = known ?? {}
  const details = { ...(protocol && { protocol }), ...(usualPort && { usualPort }), ...(path && { path }) }
  const forms = (members?.split(",") ?? []).map((each) => ({ ...memberOf(each), ...details }))
  // In "redis://cache,abortConnect=false", only the first is a host.
  return forms.filter(({ port }, i) => port !== undefined || (known && (i === 0 || path !== undefined)))
}

/** The URLs and pairs of host and port in a line. `rest` is the line with asterisks in their place. */
export function formsIn(line: string): { readonly found: readonly FormInLine[]; readonly rest: string } {
  if (!line.includes(":")) return { found: [], rest: line }
  const found = [...line.matchAll(anyForm)].flatMap(({ groups = {}, index }) =>
    formsOf(groups).flatMap((form) => (isPort(form.port ?? 1) ? { form, index } : [])),
  )
  return { found, rest: line.replaceAll(anyForm, (match) => "*".repeat(match.length)) }
}

/** Reads a text that is meant to be exactly one address: a URL, a host and a port, or a host. */
export function parseAddress(text: string): Omit<Form, "usualPort"> | undefined {
  const [, plain, path] = /^([^/]+?)(?:(?<!:)(\/.*))?$/.exec(text) ?? []
  const { found, rest } = formsIn(text)
  const isPlain = plain !== undefined && new RegExp(`^${member}$`, "i").test(plain)
  const form: Form | undefined = isPlain
    ? { ...memberOf(plain), ...(path && { path }) }
    : found.length === 1 && /^(jdbc:)?\*+$/.test(rest)
      ? found[0]?.form
      : undefined
  if (!form || !isPort(form.port ?? 1)) return undefined
  const { usualPort, ...own } = form
  return { ...(usualPort && { port: usualPort }), ...own }
}
