// Finds the addresses in the texts that a container is given, by their form and by the names of their settings.
//
// Each line is read twice. First come the forms that can only be addresses: URLs, and pairs such as "cart:7070". Then
// come the settings in what is left, such as DB_HOST=db and DB_PORT=5432, where a host gets the port with the same stem.
import type { Address } from "./contract.ts"
import { formsIn, isHost, isPort, type Form } from "./forms.ts"
import type { GivenText } from "./given-texts.ts"
import { linesOf, variablesBlock, type Line } from "./lines.ts"
import { isNotForCalling, namesHost, namesPort, namesSomethingElse, stemOf } from "./setting-names.ts"

export const addressesMax = 100

/** A key and its value within a line. */
interface Setting {
  readonly key: string
  readonly value: string
  readonly index: number
}

/** `key=value`, `key: value`, `"key": "value"` and `<key>value`. The value is not consumed, because it can hold further settings. */
const assignment =
  /(?<![\w.-])([\w.-]+(?: Source)?)["']?(?: *= *|: +|:(?=")|>)["'[]*(?=([\w.-]+(?:, +[\w.-]+)+$|[^\s"';<\]]*))/gi
/** `key value;`, as nginx writes it. */
const directive = /^\s*(\w+) +([^\s=:]+?);?\s*$/

function settingsIn(text: string): readonly Setting[] {
  const [, key, value = ""] = directive.exec(text) ?? []
  if (key !== undefined) return [{ key, value, index: 0 }]
  return Array.from(text.matchAll(assignment), (match) => ({
    key: match[1] ?? "",
    value: match[2] ?? "",
    index: match.index,
  }))
}

interface Candidate {
  readonly form: Form
  readonly key: string
  readonly line: Line
  readonly block: string
  readonly isWord?: true
}

/** A setting inside a variable's value, as in a connection string, is in a block of its own. */
const blockOf = ({ block, origin }: Line, { index }: Pick<Setting, "index">): string =>
  block === variablesBlock && index > 0 ? origin.field : block

/** A smaller number after a name is more likely a version, as in postgres:17. */
const isLikelyPort = (port: number): boolean => port >= 80 || [21, 22, 25, 53].includes(port)

const notHosts = /^(true|false|yes|no|on|off|none|null|nil|auto|enabled|disabled|default|0\.0\.0\.0)$/

/** The hosts of a setting whose value is a bare name, or a list of them. SQL Server writes its port after a comma. */
function bareHostsIn(line: Line, setting: Setting): readonly Candidate[] {
  const { key, value } = setting
  const [, list = "", port] = /^(?:tcp:)?(.*?)(?:,(\d+))?,?$/.exec(value) ?? []
  const hosts = list.toLowerCase().split(/, */)
  if (!hosts.every(isHost)) return []
  const isCertain = namesHost(key) || /\.svc(\.|$)/.test(list)
  // Files and connection strings are full of words, such as labels and names of databases.
  const standsAlone = line.origin.type !== "file" && blockOf(line, setting) === line.block
  if (!isCertain && (!standsAlone || namesSomethingElse(key) || list !== list.toLowerCase())) return []
  return hosts.map((host) => ({
    form: { host, ...(isPort(Number(port)) && { port: Number(port) }) },
    key,
    line,
    block: blockOf(line, setting),
    ...(!isCertain && { isWord: true }),
  }))
}

export function addressesIn(texts: readonly GivenText[]): readonly Address[] {
  const candidates: Candidate[] = []
  const ports = new Map<string, number>()
  /** The names that nginx's configuration defines for groups of servers. */
  const groups = new Set<string>()
  for (const line of linesOf(texts)) {
    const { found, rest } = formsIn(line.text)
    const settings = settingsIn(rest)
    for (const { form, index } of found) {
      const setting = settings.findLast((each) => each.index < index)
      const key = setting?.key ?? /^\s*(\w+)\s/.exec(rest)?.[1] ?? ""
      if (form.protocol || isLikelyPort(form.port ?? 80) || namesHost(key))
        candidates.push({ form, key, line, block: blockOf(line, setting ?? { index: 0 }) })
    }
    for (const setting of settings) {
      const port = Number.parseInt(setting.value)
      if (!namesPort(setting.key)) candidates.push(...bareHostsIn(line, setting))
      else if (isPort(port)) ports.set(`${blockOf(line, setting)} ${stemOf(setting.key)}`, port)
    }
    const [, group] = /^\s*upstream\s+([\w.-]+)\s*(\{|$)/.exec(line.text) ?? []
    if (group !== undefined) groups.add(group.toLowerCase())
  }
  // PORT alone is the one that the program listens on.
  ports.delete(`${variablesBlock} `)
  const addresses = candidates.flatMap(({ form: { usualPort, ...form }, key, line, block, isWord }): Address | [] => {
    const isGroup = groups.has(form.host) && form.port === undefined && key !== "server"
    if (isGroup || notHosts.test(form.host) || isExcluded(key, line)) return []
    const port = form.port ?? ports.get(`${block} ${stemOf(key)}`) ?? usualPort
    const { origin, parents } = line
    const setting = [origin.type === "variable" && origin.name !== key && origin.name, ...parents, key]
      .filter(Boolean)
      .join(".")
    return { ...form, ...(port !== undefined && { port }), setting, origin, ...(isWord && { isWord }) }
  })
  return [...addresses.filter(({ isWord }) => !isWord), ...addresses.filter(({ isWord }) => isWord)].slice(
    0,
    addressesMax,
  )
}

const isExcluded = (key: string, { parents, origin, block }: Line): boolean =>
  [key, key === "" || namesHost(key) ? parents.at(-1) : "", block === variablesBlock ? origin.name : ""].some(
    (name) => name && isNotForCalling(name),
  ) || /^(server_name|return|rewrite|proxy_set_header|add_header)$/.test(key)
