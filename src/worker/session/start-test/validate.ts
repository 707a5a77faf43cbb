// The faults for which kubectl or the API server would refuse a text, whatever the cluster has in it.
import { builtinRegistry } from "../../../core/api/kinds/index.ts"
import { stepsTo } from "../../../core/base/field-path.ts"
import { nameOf, textAt } from "../../../core/base/json-path.ts"
import { isObject, type JsonObject } from "../../../core/base/json.ts"
import { focusOf } from "../../../teaching/path/contract.ts"
import { workloadKinds } from "../../../teaching/path/pod/workload-tracks.ts"
import { placeholder } from "../../../teaching/resilience/assumptions/images.ts"
import { isCustomVersion, kindOf } from "../../../teaching/resilience/manifest.ts"
import { podLabelsOf } from "../../../teaching/resilience/pod-specs.ts"
import { withoutAssignedFields } from "../../../teaching/resilience/reading/assigned-fields.ts"
import type { Block } from "../../../teaching/resilience/reading/manifest-blocks.ts"
import { lineOf, type Source } from "../../../teaching/resilience/reading/pasted.ts"
import type { CheckedProblem } from "../../protocol/protocol.ts"
import type { Finding } from "../../protocol/start-test.ts"
import { checkText } from "../check-manifest.ts"
import { replaced } from "./bypass.ts"
import { checkLayout, type Layout } from "./layout.ts"
import { converted, type Conversion } from "./removed-versions.ts"
import { refused } from "./refused-track.ts"

export interface Validated {
  /** Also those that could be read once their layout was corrected. */
  readonly sources: readonly Source[]
  /** The valid objects, and those that became valid once their faults were taken out. */
  readonly objects: readonly JsonObject[]
  readonly findings: readonly Finding[]
  /** Whether a finding of a run may only follow from taking out such a fault. */
  readonly explains: (finding: Finding) => boolean
}

const faultsPerObjectMax = 6

export function validate(readable: readonly Source[], unreadable: readonly Block[]): Validated {
  const layouts = [
    ...readable.map((source): Layout => (source.item === "" ? checkLayout(source.document) : { source, findings: [] })),
    ...unreadable.map(checkLayout),
  ]
  const sources = layouts.flatMap(({ source }) => source ?? []).toSorted((a, b) => a.document.line - b.document.line)
  const checked = sources.map(checkObject)
  const explains = ({ track }: Finding): boolean => {
    const field = focusOf(track)?.evidence?.field
    return checked.some(({ object, removed }) => {
      if (!object || field?.kind !== kindOf(object) || field.name !== nameOf(object)) return false
      return removed.some((item) => stepsTo(object, field.path).join().startsWith(stepsTo(object, item).join()))
    })
  }
  return {
    sources,
    objects: checked.flatMap(({ object }) => (object ? [object] : [])),
    findings: [...layouts, ...checked].flatMap(({ findings }) => findings),
    explains,
  }
}

interface CheckedObject {
  readonly findings: readonly Finding[]
  /** Without its faults. Undefined if one of them could not be taken out. */
  readonly object: JsonObject | undefined
  /** The items of lists that have lost a field that way. */
  readonly removed: readonly string[]
}

function checkObject(source: Source): CheckedObject {
  const [problems, removed]: [CheckedProblem[], string[]] = [[], []]
  const conversion = converted(withoutAssignedFields(source.object))
  const outdated = conversion ? [outdatedVersion(source, conversion)] : []
  let object: JsonObject | undefined = conversion?.object ?? withoutAssignedFields(source.object)
  while (object && problems.length < faultsPerObjectMax) {
    const errors = errorsOf(object)
    const [first] = errors
    if (!first) return { findings: [...outdated, ...findingsOf(problems, source)], object, removed }
    // A missing selector is reported twice, and only the second error has advice.
    const hint = first.path === "spec.selector" && errors.find((each) => each.hint?.includes("selector"))?.hint
    object = withoutError(object, first)
    problems.push(hint ? { ...first, hint } : first, ...(object ? [] : errors.slice(1)))
    if (first.path.includes("].")) removed.push(first.path.replace(/\.[^.]*$/, ""))
  }
  return {
    findings: [...outdated, ...findingsOf(problems.slice(0, faultsPerObjectMax), source)],
    object: undefined,
    removed,
  }
}

function findingsOf(problems: readonly CheckedProblem[], source: Source): readonly Finding[] {
  const isAboutVersion = ({ message, hint }: CheckedProblem): boolean =>
    message.startsWith("no matches") && Boolean(hint?.includes("apiVersion"))
  // A field that is misspelt is reported as unknown, and again as missing.
  const distinct = problems.filter(
    ({ path }, i) => problems.findIndex((each) => lineOf(source, each.path) === lineOf(source, path)) === i,
  )
  return distinct.map((problem) => {
    const { message } = problem
    const { path, hint } = message.includes("illegal base64") ? plainTextIn(source.object) : problem
    const isLeftOut = source.document.omission !== undefined && /Required value|does not match template/.test(message)
    const isPlaceholder = placeholder.test(/^Invalid value: "(.*?)":/.exec(message)?.[1] ?? "")
    const advice = isPlaceholder
      ? "This looks like a placeholder. kubectl does not replace it, so your pipeline must."
      : hint
    const line = lineOf(source, isAboutVersion(problem) ? "apiVersion" : path)
    return refused(source.object, line, {
      path,
      message,
      advice,
      type: isLeftOut || isPlaceholder ? "doubt" : "invalid",
    })
  })
}

function outdatedVersion(source: Source, { advice }: Conversion): Finding {
  const message = `no matches for kind "${kindOf(source.object)}" in version "${textAt(source.object, "apiVersion")}"`
  return { ...refused(source.object, lineOf(source, "apiVersion"), { message, advice }), isOutdated: true }
}

/** Go's error does not say which value it is about. */
function plainTextIn(secret: JsonObject): Pick<CheckedProblem, "path" | "hint"> {
  const isEncoded = (key: string): boolean =>
    /^([\w+/]{4})*([\w+/]{2}==|[\w+/]{3}=)?$/.test(textAt(secret, "data", key).replaceAll(/[\r\n]/g, ""))
  const key = Object.keys(isObject(secret["data"]) ? secret["data"] : {}).find((each) => !isEncoded(each)) ?? ""
  return {
    path: `data[${key}]`,
    hint: "A value under `data` must be encoded in base64. Plain text goes under `stringData`.",
  }
}

/** Custom resources are left to the cluster. */
function errorsOf(object: JsonObject): readonly CheckedProblem[] {
  const missing = ["apiVersion", "kind"].filter((field) => textAt(object, field) === "")
  if (missing.length === 2)
    return [
      {
        path: "",
        message: "apiVersion not set, kind not set",
        severity: "error",
        hint: "Every object needs `apiVersion` and `kind`.",
      },
    ]
  if (isCustomVersion(textAt(object, "apiVersion"))) return []
  return checkText(JSON.stringify(object)).documents.flatMap(({ problems }) =>
    problems.filter(({ severity }) => severity === "error"),
  )
}

/** Undefined if that brings other errors, which would then be about a text that the reader does not have. */
function withoutError(object: JsonObject, { path, message }: CheckedProblem): JsonObject | undefined {
  const served = builtinRegistry.kinds.find(({ kind, verbs }) => kind === kindOf(object) && verbs.includes("create"))
  if (message.startsWith("no matches"))
    return served && served.apiVersion !== object["apiVersion"]
      ? { ...object, apiVersion: served.apiVersion }
      : undefined
  const isAboutSelector =
    workloadKinds.includes(kindOf(object)) &&
    object["apiVersion"] !== "v1" &&
    /^spec\.(selector|template\.metadata\.labels)/.test(path)
  const next = isAboutSelector
    ? replaced(object, ["spec", "selector"], { matchLabels: podLabelsOf(object) })
    : replaced(object, stepsTo(object, path), undefined)
  const before = errorsOf(object).map((each) => each.message)
  const after = errorsOf(next).map((each) => each.message)
  // A value that cannot be decoded hides all other errors.
  const hidesOthers = /cannot unmarshal|quantities must match|base64/.test(message)
  const isBetter = hidesOthers
    ? !after.some((each) => each.startsWith("Required"))
    : after.length < before.length && after.every((each) => before.includes(each))
  return isBetter && path !== "" && path !== "metadata.name" ? next : undefined
}
