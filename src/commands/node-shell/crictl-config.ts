// /etc/crictl.yaml, and `crictl config`.
import { readDocuments } from "../../core/api/yaml.ts"
import { isObject, type Json } from "../../core/base/json.ts"
import { refusal, success, type Result } from "../../core/base/result.ts"
import { crictlConfigPath } from "../../machine/config/runtimes.ts"
import { done, type CommandContext, type CommandResult } from "../../machine/shell/commands/contract.ts"
import { parseOptions } from "../../machine/shell/commands/options.ts"
import { own } from "../../machine/shell/variables.ts"
import { failed } from "./crictl-common.ts"
import { table } from "./crictl-table.ts"

type Settings = Readonly<Record<string, Json>>

const defaults: Settings = {
  "runtime-endpoint": "",
  "image-endpoint": "",
  timeout: 0,
  debug: false,
  "pull-image-on-create": false,
  "disable-pull-on-run": false,
}

export function readSettings({ files }: Pick<CommandContext, "files">): Result<Settings> {
  const read = readDocuments(files.read(crictlConfigPath) ?? "")
  if (read.problem) return refusal(`load config file: ${crictlConfigPath}: ${read.problem.message}`)
  const settings = read.documents[0]?.value
  return success({ ...defaults, ...(isObject(settings) && settings) })
}

const unknownOption = (key: string): string => `no configuration option named ${key}`

function parseValue(key: string, text: string): Result<Json> {
  const invalid = (parser: string): Result<Json> =>
    refusal(`parse ${key} value '${text}': strconv.${parser}: parsing "${text}": invalid syntax`)
  switch (typeof own(defaults, key)) {
    case "string":
      return success(text)
    case "number":
      return /^[-+]?\d+$/.test(text) ? success(Number(text)) : invalid("Atoi")
    case "boolean":
      return /^(1|t|true|0|f|false)$/i.test(text) ? success(/^[1t]/i.test(text)) : invalid("ParseBool")
    default:
      return refusal(unknownOption(key))
  }
}

const textOf = (value: Json | undefined): string => (typeof value === "string" ? value : JSON.stringify(value))

export function configure(args: readonly string[], ctx: CommandContext): CommandResult {
  const options = parseOptions("crictl", args, { long: { get: "=", set: "=", list: "" } })
  if ("type" in options) return options
  const read = readSettings(ctx)
  if (!read.ok) return failed(read.error)
  const settings = { ...read.value }
  const requested = options.value("get")
  if (requested !== undefined)
    return Object.hasOwn(defaults, requested)
      ? done(0, `${textOf(settings[requested])}\n`)
      : failed(unknownOption(requested))
  if (options.has("list"))
    return done(0, table([["KEY", "VALUE"], ...Object.keys(defaults).map((key) => [key, textOf(settings[key])])]))
  const assignments = options.values("set").flatMap((each) => each.split(","))
  const malformed = assignments.find((each) => each.split("=").length !== 2)
  if (malformed !== undefined) return failed(`incorrectly specified option: ${malformed}`)
  if (assignments.length + options.rest.length === 0) return failed("specify --get KEY, --set KEY=VALUE or --list")
  const pairs = options.has("set") ? assignments.map((each) => each.split("=")) : [options.rest]
  for (const [key = "", text = ""] of pairs) {
    const value = parseValue(key, text)
    if (!value.ok) return failed(value.error)
    settings[key] = value.value
  }
  const lines = Object.entries(settings).map(([key, value]) => `${key}: ${textOf(value) || '""'}\n`)
  const problem = ctx.files.write(crictlConfigPath, lines.join(""))
  if (problem !== undefined) return failed(`open ${crictlConfigPath}: ${problem}`)
  const ignored = pairs.flatMap(([key = ""]) => (key.endsWith("-endpoint") ? [] : key))
  return done(0, "", ignored.map((key) => `crictl: ${key} is not simulated and has no effect\n`).join(""))
}
