// Runs a chart's templates. Upstream: Helm's pkg/engine.
import { byText } from "../../core/api/go-json.ts"
import type { Json } from "../../core/base/json.ts"
import { instantNow, type Run } from "../../machine/command-kit/effects.ts"
import { errorMessage } from "../../machine/command-kit/error-context.ts"
import { commandError } from "../../machine/command-kit/errors.ts"
import { deepCopy, own } from "../../machine/command-kit/mutable.ts"
import { cleanBaseName } from "../../machine/command-kit/paths.ts"
import { ExecutionError, LimitError, TemplateSet } from "../../machine/command-kit/go-template/execute.ts"
import { TemplateError } from "../../machine/command-kit/go-template/nodes.ts"
import {
  anyValue,
  CallError,
  fixed,
  shallow,
  string,
  type Functions,
  type Value,
  type ValueMap,
} from "../../machine/command-kit/go-template/values.ts"
import type { FileTree } from "./archive.ts"
import { capabilitiesObject, chartObject, filesObject, type Capabilities } from "./built-in-objects.ts"
import { plainFilesOf, templatesOf, type Chart } from "./chart.ts"
import { ChartFailure, templateFunctions } from "./functions/index.ts"
import { computedValues } from "./values.ts"

export type LookupKey = readonly [apiVersion: string, kind: string, namespace: string, name: string]

export interface RenderInput {
  readonly chart: Chart
  /** The user's values. */
  readonly values: ValueMap
  readonly release: {
    readonly name: string
    readonly namespace: string
    readonly revision: number
    readonly isUpgrade: boolean
  }
  readonly capabilities: Capabilities
  /** Reads from the cluster for `lookup`. Without a cluster, nothing is found. */
  readonly lookup?: (key: LookupKey) => Run<Json>
  /** `helm lint` does not fail on `required` and `fail`. */
  readonly linting?: true
}

const seedLimit = 0x7fff_ffff
const lookupsMax = 1_000
const roundsMax = 10

/**
 * The text of each template that is not a partial, by its path from the root chart's name on. Templates run
 * synchronously, so `lookup` only notes an object that has not been read, and they run again once all have been.
 */
export function* render(input: RenderInput): Run<FileTree> {
  const now = yield* instantNow()
  const seed = (yield { type: "draw", purpose: "helm templates", below: seedLimit }) as number
  const found = new Map<string, { readonly object: Json } | { readonly failure: string }>()
  const unread = new Map<string, LookupKey>()
  const lookup = fixed([string, string, string, string], (...key) => {
    const result = found.get(key.join(" "))
    if (input.lookup && !result) unread.set(key.join(" "), key)
    if (result && "failure" in result) throw new CallError(result.failure)
    return deepCopy(result?.object ?? {})
  })
  const lenient = { required: fixed([string, anyValue], (_, value) => value ?? ""), fail: fixed([string], () => "") }
  for (let round = 0; round < roundsMax; round++) {
    try {
      const files = renderOnce(input, { ...templateFunctions(now, seed), lookup, ...(input.linting ? lenient : {}) })
      if (unread.size === 0) return files
    } catch (error) {
      // A dictionary that contains itself exhausts the stack, and a runaway loop the length of a string.
      if (error instanceof RangeError || (error instanceof Error && error.name === "InternalError"))
        throw commandError("a template built a value that is circular or too large")
      if (!(error instanceof TemplateError)) throw error
      if (unread.size === 0 || exceedsLimit(error)) throw commandError(explain(error))
    }
    if (found.size + unread.size > lookupsMax) throw commandError(`more than ${lookupsMax} lookups are not simulated`)
    for (const [name, key] of unread)
      try {
        found.set(name, { object: (yield* input.lookup?.(key) ?? []) ?? {} })
      } catch (error) {
        found.set(name, { failure: errorMessage(error) })
      }
    unread.clear()
  }
  throw commandError(`a chain of more than ${roundsMax} lookups that depend on each other is not simulated`)
}

const exceedsLimit = (error: unknown): boolean =>
  error instanceof LimitError || (error instanceof Error && exceedsLimit(error.cause))

interface TemplateFile {
  readonly name: string
  readonly text: string
  readonly basePath: string
  readonly scope: ValueMap
}

/** Collects the templates of a chart and its subcharts, and returns the chart's top-level scope. */
function collect(chart: Chart, path: string, values: Value, shared: ValueMap, files: TemplateFile[]): ValueMap {
  const subcharts = chart.subcharts.map(
    (subchart) =>
      [
        subchart.name,
        collect(subchart, `${path}/charts/${subchart.name}`, own(values as ValueMap, subchart.name), shared, files),
      ] as const,
  )
  const scope = {
    ...shared,
    Chart: chartObject(chart, !path.includes("/")),
    Files: filesObject(plainFilesOf(chart)),
    Values: values,
    Subcharts: Object.fromEntries(subcharts),
  }
  for (const [name, text] of templatesOf(chart))
    if (chart.metadata["type"] !== "library" || isPartial(name))
      files.push({ name: `${path}/${name}`, text, basePath: `${path}/templates`, scope })
  return scope
}

const isPartial = (path: string): boolean => cleanBaseName(path).startsWith("_")
const withoutMissing = (text: string): string => text.replaceAll("<no value>", "")

function renderOnce({ chart, values, release, capabilities }: RenderInput, functions: Functions): FileTree {
  const { name, namespace, revision, isUpgrade } = release
  const shared = {
    Release: {
      Name: name,
      Namespace: namespace,
      Revision: revision,
      IsUpgrade: isUpgrade,
      IsInstall: !isUpgrade,
      Service: "Helm",
    },
    Capabilities: capabilitiesObject(capabilities),
  }
  const files: TemplateFile[] = []
  collect(chart, chart.name, computedValues(chart, values), shared, files)
  // The deepest files come first, so that a parent's definitions replace those of its subcharts.
  files.sort((a, b) => b.name.split("/").length - a.name.split("/").length || byText(b.name, a.name))
  const set: TemplateSet = new TemplateSet(
    {
      ...functions,
      include: shallow(fixed([string, anyValue], (included, data) => set.execute(included, data))),
      tpl: shallow(
        fixed([string, anyValue], (text, data) => {
          set.parse({ name: "gotpl", text })
          return withoutMissing(set.execute("gotpl", data))
        }),
      ),
    },
    "zero",
  )
  for (const file of files) set.parse(file)
  const rendered = new Map<string, string>()
  for (const file of files.filter((each) => !isPartial(each.name))) {
    file.scope["Template"] = { Name: file.name, BasePath: file.basePath }
    rendered.set(file.name, withoutMissing(set.execute(file.name, file.scope)))
  }
  return rendered
}

/** An error as Helm shows it: with one entry for each `include` that it passed through. */
function explain(error: TemplateError): string {
  if (!(error instanceof ExecutionError))
    return error.message.replace(/^template: (\S+:\d+): /, "parse error at ($1): ")
  const chain: ExecutionError[] = []
  let cause: unknown = error
  for (; cause instanceof ExecutionError; cause = cause.cause) chain.push(cause)
  if (cause instanceof ChartFailure) return `execution error at (${error.location}): ${cause.message}`
  const last = cause instanceof Error ? [cause.message] : []
  if (last.some((message) => !message.startsWith("template: "))) return error.message
  const entries = chain.map(({ location, action, reason }) => `${location}\n  ${action}:\n    ${reason}`)
  return [...new Set(entries), ...last].join("\n")
}
