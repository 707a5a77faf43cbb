import { textAt } from "../../core/base/json-path.ts"
import { milliValue, parseQuantity, wholeValue } from "../../core/base/quantity.ts"
import type { JsonObject } from "../../core/base/json.ts"
import { printError, type Run } from "../../machine/command-kit/effects.ts"
import type { Call } from "./command.ts"
import { fromBase64 } from "../../core/base/base64.ts"
import { compiledIn } from "./discovery.ts"
import { messageForError } from "../../machine/command-kit/errors.ts"
import type { Subject } from "./visitor.ts"
import { byText } from "../../core/api/go-json.ts"

/** Describes the source of an environment variable's value. */
export function referenceText(source: JsonObject): string {
  const at = (...path: readonly string[]): string => textAt(source, ...path)
  if (source["configMapKeyRef"])
    return `configmap ${at("configMapKeyRef", "name")}, key ${at("configMapKeyRef", "key")}`
  if (source["secretKeyRef"]) return `secret ${at("secretKeyRef", "name")}, key ${at("secretKeyRef", "key")}`
  if (source["fieldRef"]) return `field path ${at("fieldRef", "fieldPath")}`
  if (!source["resourceFieldRef"]) return "invalid valueFrom"
  const container = at("resourceFieldRef", "containerName")
  return `resource field ${container === "" ? "" : `${container}/`}${at("resourceFieldRef", "resource")}`
}

/** Resolves the `valueFrom` references of environment variables, and records the failures, grouped by reason. */
export class Resolver {
  readonly #call: Call
  readonly #subject: Subject
  readonly #failures = new Map<string, string[]>()
  failed = false

  constructor(call: Call, subject: Subject) {
    this.#call = call
    this.#subject = subject
  }

  /** The resolved value, or undefined if it cannot be resolved. */
  *value(name: string, source: JsonObject, container: JsonObject): Run<string | undefined> {
    const found = yield* this.#lookUp(source, container)
    if (typeof found === "string") return found
    this.failed = true
    this.#failures.set(found.why, [...(this.#failures.get(found.why) ?? []), name])
    return undefined
  }

  /** Prints and clears the failures recorded for one container. */
  *printErrors(): Run<void> {
    const lines = [...this.#failures].map(
      ([why, names]) => `error retrieving reference for ${names.toSorted(byText).join(", ")}: ${why}\n`,
    )
    for (const line of lines.toSorted(byText)) yield* printError(line)
    this.#failures.clear()
  }

  *#lookUp(source: JsonObject, container: JsonObject): Run<string | { readonly why: string }> {
    const at = (...path: readonly string[]): string => textAt(source, ...path)
    if (source["configMapKeyRef"])
      return yield* this.#keyOf("ConfigMap", "config map", at("configMapKeyRef", "name"), at("configMapKeyRef", "key"))
    if (source["secretKeyRef"])
      return yield* this.#keyOf("Secret", "secret", at("secretKeyRef", "name"), at("secretKeyRef", "key"))
    if (source["fieldRef"]) return fieldOf(this.#subject.object, at("fieldRef", "fieldPath"))
    if (source["resourceFieldRef"])
      return amountOf(container, at("resourceFieldRef", "resource"), at("resourceFieldRef", "divisor"))
    return { why: "invalid valueFrom" }
  }

  *#keyOf(kind: string, words: string, name: string, key: string): Run<string | { readonly why: string }> {
    const found = yield* this.#call.client.get(compiledIn("v1", kind), this.#call.namespace, name)
    if (!found.ok)
      return {
        why: found.failure.type === "status" ? (found.failure.status.message ?? "") : messageForError(found.failure),
      }
    const { data = {} } = found.body as { readonly data?: Readonly<Record<string, string>> }
    const value = Object.hasOwn(data, key) ? data[key] : undefined
    if (value === undefined) return { why: `key ${key} not found in ${words} ${name}` }
    return kind === "Secret" ? fromBase64(value) : value
  }
}

function fieldOf(object: JsonObject, path: string): string | { readonly why: string } {
  const [, map, key] = /^(metadata\.(?:labels|annotations))\['(.*)'\]$/.exec(path) ?? []
  if (map !== undefined) return textAt(object, ...map.split("."), key ?? "")
  if (["metadata.name", "metadata.namespace", "metadata.uid"].includes(path)) return textAt(object, ...path.split("."))
  return { why: `unsupported fieldPath: ${path}` }
}

function amountOf(container: JsonObject, resource: string, divisor: string): string | { readonly why: string } {
  const [which = "", name = ""] = resource.split(".")
  const amount = parseQuantity(textAt(container, "resources", which, name) || "0")
  if (!["limits", "requests"].includes(which) || !amount) return { why: `unsupported container resource : ${resource}` }
  const unit = parseQuantity(divisor === "" || divisor === "0" ? "1" : divisor) ?? parseQuantity("1")
  const [value, one] =
    name === "cpu"
      ? [milliValue(amount), unit ? milliValue(unit) : 1000]
      : [wholeValue(amount), unit ? wholeValue(unit) : 1]
  return String(Math.ceil(value / one))
}
