// The `template` plugin: answers that are rendered from the question. https://coredns.io/plugins/template/
import { parseAddress } from "../../../core/base/cidr.ts"
import { GoTemplate } from "../../../machine/command-kit/go-template/execute.ts"
import { TemplateError } from "../../../machine/command-kit/go-template/nodes.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import { memoised } from "../../../core/base/memo.ts"
import type { DnsQuery, DnsResponse } from "../../../machine/net/resolver.ts"
import { compiled } from "../../../machine/shell/commands/patterns.ts"
import { argumentError, CorefileError, parseError, type Directive } from "./syntax.ts"
import { closest, inZones, normalName } from "./zones.ts"

export interface Template {
  readonly zones: readonly string[]
  /** A record type, or "ANY". */
  readonly type: string
  readonly patterns: readonly string[]
  /** Go templates, each of one record in the format of a zone file. */
  readonly answers: readonly string[]
  readonly code: DnsResponse["code"]
  /** In these zones, a name that no pattern matches goes on to the next template or plugin. */
  readonly fallthrough: readonly string[]
}

const classes = ["IN", "CS", "CH", "HS", "NONE", "ANY"]
const types = "A AAAA ANY CAA CNAME DNAME HINFO HTTPS MX NAPTR NS PTR SOA SRV SVCB TXT".split(" ")
const codes = ["NOERROR", "NXDOMAIN", "SERVFAIL", "REFUSED"] as const
const otherCodes = ["FORMERR", "NOTIMP", "YXDOMAIN", "YXRRSET", "NXRRSET", "NOTAUTH", "NOTZONE"]
const defaultTtl = 3_600

const parsed = memoised((text) => new GoTemplate(text, { allowMissingKeys: true }), 100)

/** `note` is called for each setting that is not simulated. No client asks for a class other than IN. */
export function readTemplate(directive: Directive, zone: string, note: (what: string) => void): readonly Template[] {
  const { line, args, options } = directive
  const [dnsClass, type, ...zones] = args
  if (dnsClass === undefined || type === undefined) throw argumentError(directive)
  if (!classes.includes(dnsClass)) throw parseError(line, `invalid query class ${dnsClass}`)
  if (!types.includes(type)) throw parseError(line, `invalid RR class ${type}`)
  for (const option of options) checkOption(option, note)
  const valuesOf = (name: string): readonly string[] =>
    options.flatMap((option) => (option.name === name ? option.args : []))
  const fallsThrough = options.some(({ name }) => name === "fallthrough")
  const orDefault = (values: readonly string[], fallback: string) => (values.length > 0 ? values : [fallback])
  const rcode = valuesOf("rcode").at(-1) ?? "NOERROR"
  const template: Template = {
    zones: orDefault(zones, zone).map(normalName),
    type,
    patterns: orDefault(valuesOf("match"), ".*"),
    answers: valuesOf("answer"),
    code: codes.find((code) => code === rcode) ?? "SERVFAIL",
    fallthrough: fallsThrough ? orDefault(valuesOf("fallthrough"), "").map(normalName) : [],
  }
  return dnsClass === "IN" || dnsClass === "ANY" ? [template] : []
}

function checkOption(option: Directive, note: (what: string) => void): void {
  const { name, args, line } = option
  if (name === "fallthrough" || name === "upstream") return
  if (args.length === 0) throw argumentError(option)
  for (const value of args)
    if (name === "match") {
      if (!compiled(value, 0)) throw parseError(line, `could not parse regex: ${value}`)
    } else if (name === "rcode") {
      if (otherCodes.includes(value)) note(`template rcode ${value}`)
      else if (!codes.some((code) => code === value)) throw parseError(line, `unknown rcode ${value}`)
    } else if (name === "answer") checkAnswer(value, line, note)
    else if (["additional", "authority", "ederror"].includes(name)) note(`template ${name}`)
    else throw argumentError(option)
}

function checkAnswer(text: string, line: string, note: (what: string) => void): void {
  if (/\{\{.*(\.(Remote|Message|Question|Meta)|parseInt)\b/.test(text))
    return note("template answers with parseInt, .Remote, .Message, .Question or .Meta")
  if (/\s(AAAA|MX|NS|SOA|TXT)\s/.test(text)) note("template answers other than A, CNAME, PTR and SRV")
  try {
    parsed(text)
  } catch (error) {
    if (!(error instanceof TemplateError)) throw error
    throw parseError(line, `could not compile template: ${text}, ${error.message}`)
  }
}

/** The answer of the first template that applies, an error for the log, or undefined for the next plugin. */
export function fromTemplates(templates: readonly Template[], question: DnsQuery): DnsResponse | string | undefined {
  const { id, name, type } = question
  const empty = (code: DnsResponse["code"]): DnsResponse => ({ id, name, code, ttl: 0, addresses: [] })
  for (const template of templates) {
    const zone = closest(template.zones, name, (each) => each)
    if (zone === undefined || (template.type !== "ANY" && template.type !== type)) continue
    const match = template.patterns.map((pattern) => matchOf(pattern, `${name}.`)).find((each) => each)
    if (!match && inZones(name, template.fallthrough)) continue
    if (!match || template.code === "SERVFAIL") return empty("SERVFAIL")
    const data = { ...match, Zone: `${zone}.`, Name: `${name}.`, Class: "IN", Type: type }
    try {
      return template.answers.reduce(
        (answer, text) => withRecord(answer, render(text, data), type),
        empty(template.code),
      )
    } catch (error) {
      if (error instanceof CorefileError || error instanceof TemplateError) return error.message
      throw error
    }
  }
  return undefined
}

function matchOf(pattern: string, name: string): JsonObject | undefined {
  const regex = compiled(pattern, 0)
  const found = regex?.exec(name)
  if (!regex || !found) return undefined
  const groups = Array.from(found, (group) => group ?? "")
  const named = Object.entries(regex.namedGroups()).map(([key, index]) => [key, groups[index] ?? ""] as const)
  return { Regex: pattern, Match: groups, Group: Object.fromEntries([...groups.entries(), ...named]) }
}

function render(template: string, data: JsonObject): string {
  const { text, problem } = parsed(template).text(data)
  if (problem !== undefined) throw new CorefileError(problem)
  return text
}

/** Adds a record such as "web.example. 60 IN A 10.0.0.1". */
function withRecord(answer: DnsResponse, record: string, asked: DnsQuery["type"]): DnsResponse {
  const [, ttl = defaultTtl, type = "", data = ""] =
    /^\S+\s+(?:IN\s+)?(?:(\d+)\s+)?(?:IN\s+)?([A-Z]+)\s+(.+)$/.exec(record.trim()) ?? []
  if (!types.includes(type)) throw new CorefileError(`dns: bad RR: "${record}"`)
  if (type === "A" && parseAddress(data)?.family !== 4) throw new CorefileError(`dns: bad A A: "${data}"`)
  const timed = { ...answer, ttl: Number(ttl) }
  if (type === "A") return asked === "A" ? { ...timed, addresses: [...answer.addresses, data] } : timed
  if (type === "SRV") return { ...timed, services: [...(answer.services ?? []), normalName(data)] }
  return type === "CNAME" || type === "PTR" ? { ...timed, leads: [...(answer.leads ?? []), normalName(data)] } : timed
}
