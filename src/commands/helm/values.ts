// Where values come from and how they are merged. https://helm.sh/docs/chart_template_guide/values_files/
import { goQuote } from "../../core/api/go-text.ts"
import { isUrl, readFile, type Run } from "../../machine/command-kit/effects.ts"
import { commandError } from "../../machine/command-kit/errors.ts"
import type { Flag } from "../../machine/command-kit/flags.ts"
import { deepCopy, own, put, valueAt } from "../../machine/command-kit/mutable.ts"
import {
  isList,
  isMap,
  toJson,
  withFloats,
  type Value,
  type ValueMap,
} from "../../machine/command-kit/go-template/values.ts"
import type { Invocation } from "../../machine/command-kit/subcommands.ts"
import { parseYamlMap, type Chart, type Dependency } from "./chart.ts"
import { parseVersion, satisfies } from "./semver.ts"

/** In the order in which Helm applies them, whatever their order on the command line. */
const setFlags = ["set-json", "set", "set-string", "set-file", "set-literal"] as const
type SetFlag = (typeof setFlags)[number]

export const valueFlags: readonly Flag[] = [
  { name: "values", short: "f", type: "list" },
  ...setFlags.map((name): Flag => ({ name, type: "array" })),
]

/** Merges maps recursively; any other value of `overrides` wins. */
export function mergeValues(base: ValueMap, overrides: ValueMap): ValueMap {
  const merged = deepCopy(base)
  for (const [key, value] of Object.entries(overrides)) {
    const existing = own(merged, key)
    put(merged, key, isMap(existing) && isMap(value) ? mergeValues(existing, value) : deepCopy(value))
  }
  return merged
}

export const asValues = (json: ValueMap): ValueMap => withFloats(json) as ValueMap

function* readText(path: string): Run<string> {
  const text = yield* readFile(path)
  if (typeof text === "string") return text
  throw commandError(`${isUrl(path) ? "Get" : "open"} ${path}: ${text.problem}`)
}

/** The values of `-f` and the `--set` flags. */
export function* userValues({ flags, stdin }: Invocation): Run<ValueMap> {
  let values: ValueMap = {}
  for (const path of flags.list("values")) {
    const text = path === "-" ? (stdin ?? "") : yield* readText(path)
    values = mergeValues(values, asValues(parseYamlMap(text, `failed to parse ${path}`)))
  }
  for (const flag of setFlags)
    for (const line of flags.list(flag))
      for (const [key, text] of assignmentsOf(flag, line)) {
        const value = flag === "set-file" ? yield* readText(text) : valueOf(flag, text)
        values = assigned(values, pathOf(flag, key), value) as ValueMap
      }
  return values
}

const malformed = (flag: SetFlag, reason: string): Error => commandError(`failed parsing --${flag} data: ${reason}`)
const unescaped = (text: string): string => text.replaceAll(/\\(.)/gs, "$1")

/** Splits at the commas that are neither escaped nor inside a list or JSON value. */
function splitAtCommas(text: string, isJson: boolean): string[] {
  const parts = [""]
  let depth = 0
  let previous = ""
  for (const token of text.match(isJson ? /"(?:\\.|[^"\\])*"|[^]/g : /\\.|[^]/g) ?? []) {
    if (isJson ? token === "{" || token === "[" : token === "{" && previous === "=") depth++
    if (depth > 0 && (token === "}" || (isJson && token === "]"))) depth--
    if (token === "," && depth === 0) parts.push("")
    else parts[parts.length - 1] += token
    previous = token
  }
  return parts
}

function assignmentsOf(flag: SetFlag, line: string): (readonly [key: string, value: string])[] {
  const parts = flag === "set-literal" ? [line] : splitAtCommas(line, flag === "set-json")
  return parts
    .filter((part) => part !== "")
    .map((part) => {
      const [, key, value = ""] = /^((?:\\.|[^\\=])*)=(.*)$/s.exec(part) ?? []
      if (key === undefined) throw malformed(flag, `key ${goQuote(part.split(".").at(-1) ?? "")} has no value`)
      return [key, value]
    })
}

const indexMax = 65_536
const depthMax = 30

/** The keys and list indexes of `a.b[0].c`. */
function pathOf(flag: SetFlag, key: string): (string | number)[] {
  const steps = key.match(/\[[^\]]*\]|(?:\\.|[^.[\\])+/g) ?? []
  if (steps.length === 0 || key.startsWith("[")) throw malformed(flag, `${goQuote(key)} is not a key`)
  if (steps.length > depthMax)
    throw malformed(flag, `value name nested level is greater than maximum supported nested level of ${depthMax}`)
  return steps.map((step) => {
    if (!step.startsWith("[")) return unescaped(step)
    const index = step.slice(1, -1)
    if (!/^\d+$/.test(index) || Number(index) > indexMax)
      throw malformed(flag, `error parsing index: ${goQuote(index)}`)
    return Number(index)
  })
}

function valueOf(flag: SetFlag, text: string): Value {
  if (flag === "set-literal") return text
  if (flag === "set-json") {
    try {
      return withFloats(JSON.parse(text) as Value)
    } catch {
      throw malformed(flag, `${goQuote(text)} is not valid JSON`)
    }
  }
  if (/^\{.*\}$/s.test(text)) return splitAtCommas(text.slice(1, -1), false).map((item) => valueOf(flag, item))
  if (flag === "set-string") return unescaped(text)
  if (/^(true|false|null)$/i.test(text)) return JSON.parse(text.toLowerCase()) as Value
  // Only integers are converted: 1.5 and 007 stay strings.
  return /^(0|[-+]\d{1,15}|[1-9]\d{0,14})$/.test(text) ? Number(text) : unescaped(text)
}

function assigned(current: Value, [step, ...rest]: readonly (string | number)[], value: Value): Value {
  if (step === undefined) return value
  if (typeof step === "string") {
    const map = isMap(current) ? current : {}
    return { ...map, [step]: assigned(own(map, step), rest, value) }
  }
  const list = isList(current) ? current : []
  return Array.from({ length: Math.max(list.length, step + 1) }, (_, i) =>
    i === step ? assigned(list[i], rest, value) : (list[i] ?? null),
  )
}

/** Fills in a chart's defaults. A null removes a default, and a default that is null is left out. */
function withDefaults(values: ValueMap, defaults: ValueMap): ValueMap {
  const result = deepCopy(values)
  for (const [key, fallback] of Object.entries(defaults)) {
    const value = own(result, key)
    if (fallback === null) continue
    if (value === null) delete result[key]
    else if (isMap(fallback) && (value === undefined || isMap(value)))
      put(result, key, withDefaults(value ?? {}, fallback))
    else if (value === undefined) put(result, key, fallback)
  }
  return result
}

const mapUnder = (values: ValueMap, key: string): ValueMap => {
  const value = own(values, key)
  return isMap(value) ? value : {}
}

/** The `.Values` of templates. A subchart gets the values under its name, and `global`. */
export function computedValues(chart: Chart, given: ValueMap): ValueMap {
  const defaults = asValues(chart.values)
  const values = withDefaults(given, defaults)
  for (const subchart of chart.subcharts) {
    const fromParent = mergeValues(mapUnder(defaults, subchart.name), mapUnder(given, subchart.name))
    const global = mergeValues(mapUnder(fromParent, "global"), mapUnder(values, "global"))
    put(values, subchart.name, computedValues(subchart, { ...fromParent, global }))
  }
  return values
}

/** A subchart whose version does not fit its declaration keeps its own name. */
function withAliases(chart: Chart): Chart {
  const fits = (subchart: Chart, { name, version }: Dependency): boolean => {
    const parsed = parseVersion(subchart.version)
    return subchart.name === name && parsed !== undefined && satisfies(parsed, version || "*") === true
  }
  const declared = chart.dependencies.flatMap((dependency) => {
    const found = chart.subcharts.find((subchart) => fits(subchart, dependency))
    return found ? [{ ...found, name: dependency.alias || dependency.name }] : []
  })
  const undeclared = chart.subcharts.filter((subchart) => !chart.dependencies.some((each) => fits(subchart, each)))
  return { ...chart, subcharts: [...undeclared, ...declared].map(withAliases) }
}

/** Renames subcharts to their aliases, and drops those that a condition or tag turns off. */
export function withEnabledSubcharts(root: Chart, given: ValueMap): Chart {
  const aliased = withAliases(root)
  const all = computedValues(aliased, given)
  const prune = (chart: Chart, values: ValueMap): Chart => {
    const isEnabled = ({ name }: Chart): boolean => {
      const { condition = "", tags = [] } = chart.dependencies.find((each) => (each.alias || each.name) === name) ?? {}
      const conditions = condition.split(",").map((path) => valueAt(values, ...path.trim().split(".")))
      const switches = tags.map((tag) => valueAt(all, "tags", tag))
      return (
        conditions.find((value) => typeof value === "boolean") ?? (switches.includes(true) || !switches.includes(false))
      )
    }
    return {
      ...chart,
      subcharts: chart.subcharts.filter(isEnabled).map((each) => prune(each, mapUnder(values, each.name))),
    }
  }
  return withImports(prune(aliased, all))
}

/** Copies the `import-values` of subcharts into the defaults of their parents, whose own values win. */
function withImports(parent: Chart): Chart {
  const chart = { ...parent, subcharts: parent.subcharts.map(withImports) }
  const imports = chart.dependencies.flatMap(({ name, alias, imports }) =>
    imports.map((each) => ({ ...each, child: `${alias || name}.${each.child}` })),
  )
  if (imports.length === 0) return chart
  const defaults = computedValues(chart, {})
  const imported = imports.reduce<ValueMap>((earlier, { child, parent: path }) => {
    const table = valueAt(defaults, ...child.split(".")) as Value
    if (!isMap(table)) return earlier
    const keys = path.split(".").filter((key) => key !== "")
    return mergeValues(assigned({}, keys, table) as ValueMap, earlier)
  }, {})
  return { ...chart, values: toJson(mergeValues(imported, chart.values)) as Chart["values"] }
}
