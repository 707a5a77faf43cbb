// Finds the addresses in the texts that a container is given, by their form and by the names of their settings.
//
// Each line is read twice. First come the forms that can only be addresses: URLs, and pairs such as "cart:7070". Then
// come the settings in what is left, such as DB_HOST=db and DB_PORT=5432, where a host gets the port with the same stem.
import { commandBlock, variablesBlock, type Address, type Line } from "./contract.ts"
import { formsIn, isHost, isPort, type Form } from "./forms.ts"
import type { GivenText } from "./given-texts.ts"
import { linesOf } from "./lines.ts"
import { isNotForCalling, namesCredential, namesHost, namesPort, namesSomethingElse, stemOf } from "./setting-names.ts"

const addressesMax = 100

/** A key and its value within a line. */
interface Setting {
  readonly key: string
  readonly value: string
  readonly index: number
}

/** `key=value`, `key: value`, `"key": "value"` and `<key>value`. The value is not consumed, because it can hold further settings. */
const assignment =
  /(?<![\w.-])([\w.-]+(?: Source)?)["']?(?: *= *|: +|:(?=")|>)["'[]*(?=([\w.-]+(?:, +[\w.-]+){1,20}$|[^\s"';&<\]}]{0,300}))/gi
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

/** A connection string inside a variable is a block of its own, and so is a mapping in braces. */
function blockOf({ block, origin, text }: Line, { index }: Pick<Setting, "index">): string {
  if (block === variablesBlock) return index > 0 ? origin.field : block
  const brace = text.lastIndexOf("{", index)
  return brace < 0 || block.startsWith(commandBlock) ? block : `${block} ${origin.line} ${brace}`
}

/** A smaller number after a name is more likely a version, as in postgres:17. */
const isLikelyPort = (port: number): boolean => port >= 80 || [21, 22, 25, 53].includes(port)

const notHosts = /^(true|false|yes|no|on|off|none|null|nil|auto|enabled|disabled|default|0\.0\.0\.0)$/

/** The URLs and pairs of a line. Each belongs to the nearest key before it, or else to the word before it. */
function formCandidates(
  line: Line,
  { found, rest }: ReturnType<typeof formsIn>,
  settings: readonly Setting[],
): readonly Candidate[] {
  return found.flatMap(({ form, index }) => {
    const setting = settings.findLast((each) => each.index < index)
    const key = setting?.key ?? /(\w+)\s+$/.exec(rest.slice(Math.max(0, index - 40), index))?.[1] ?? ""
    const isAddress =
      form.protocol !== undefined || namesHost(key) || (isLikelyPort(form.port ?? 80) && !namesCredential(key))
    return isAddress ? { form, key, line, block: blockOf(line, setting ?? { index: 0 }) } : []
  })
}

/** The hosts of a setting whose value is a bare name, or a list of them. A login may come first, and SQL Server writes its port after a comma. */
function bareCandidates(line: Line, setting: Setting): readonly Candidate[] {
  const { key, value } = setting
  const [, list = "", port] = /^(?:tcp:|\w+:[^@]+@)?(.*?)(?:,(\d+))?,?$/.exec(value) ?? []
  const hosts = list.toLowerCase().split(/, */)
  if (!hosts.every(isHost)) return []
  const block = blockOf(line, setting)
  const isCertain = namesHost(key) || /\.svc(\.|$)/.test(list)
  // Files and connection strings are full of words, such as labels and names of databases.
  const standsAlone = line.origin.type !== "file" && block === line.block
  if (!isCertain && (!standsAlone || namesSomethingElse(key) || list !== list.toLowerCase())) return []
  const ownPort = isPort(Number(port)) && { port: Number(port) }
  return hosts.map((host) => ({ form: { host, ...ownPort }, key, line, block, ...(!isCertain && { isWord: true }) }))
}

/** Whether another setting may have its port. PORT and --port alone are usually the ones that the program listens on. */
function takesPort({ form, key, block }: Candidate): boolean {
  if (form.usualPort !== undefined && !/host/i.test(key)) return false
  if (stemOf(key) !== "") return true
  return block.startsWith(commandBlock) ? /host/i.test(key) : block !== variablesBlock
}

const isExcluded = ({ key, line: { parents, origin, block } }: Candidate): boolean =>
  [key, key === "" || namesHost(key) ? parents.at(-1) : "", block === variablesBlock ? origin.name : ""].some(
    (name) => name && isNotForCalling(name),
  ) || /^(server_name|return|rewrite|30[1278]|proxy_set_header|add_header)$/.test(key)

function addressOf(candidate: Candidate, ports: ReadonlyMap<string, number>): Address {
  const {
    form: { usualPort, path, ...form },
    key,
    line: { origin, parents },
    block,
    isWord,
  } = candidate
  const port = form.port ?? (takesPort(candidate) ? ports.get(`${block} ${stemOf(key)}`) : undefined) ?? usualPort
  const variable = origin.type === "variable" && origin.name !== key ? origin.name : ""
  return {
    ...form,
    ...(port !== undefined && { port }),
    // The path of a webhook is often its secret.
    ...(path !== undefined && origin.source?.kind !== "Secret" && { path }),
    setting: [variable, ...parents, key].filter(Boolean).join("."),
    origin,
    ...(isWord && { isWord }),
  }
}

export function addressesIn(texts: readonly GivenText[]): readonly Address[] {
  const candidates: Candidate[] = []
  const ports = new Map<string, number>()
  /** The names that nginx's configuration defines for groups of servers. */
  const groups = new Set<string>()
  for (const line of linesOf(texts)) {
    const forms = formsIn(line.text)
    const settings = settingsIn(forms.rest)
    candidates.push(...formCandidates(line, forms, settings))
    for (const setting of settings) {
      const port = Number.parseInt(setting.value)
      if (!namesPort(setting.key)) candidates.push(...bareCandidates(line, setting))
      else if (isPort(port)) ports.set(`${blockOf(line, setting)} ${stemOf(setting.key)}`, port)
    }
    for (const [, group = ""] of line.text.matchAll(/\bupstream +([\w.-]+) *(?:\{|$)/g)) groups.add(group.toLowerCase())
  }
  const isGroup = ({ form, key }: Candidate): boolean =>
    groups.has(form.host) && form.port === undefined && key !== "server"
  return candidates
    .filter((candidate) => !isGroup(candidate) && !notHosts.test(candidate.form.host) && !isExcluded(candidate))
    .toSorted((a, b) => Number(a.isWord ?? false) - Number(b.isWord ?? false))
    .slice(0, addressesMax)
    .map((candidate) => addressOf(candidate, ports))
}
