import { isObject, type JsonObject } from "../../../core/base/json.ts"

const hashLabels = ["pod-template-hash", "controller-revision-hash", "controller.kubernetes.io/hash"]

/**
 * Replaces generated names with numbered placeholders (masks) in order of appearance, so that two runs can be compared.
 * It covers random name suffixes, template hashes and the minute in a CronJob's Job names.
 */
export class Names {
  readonly #masks = new Map<string, string>()
  readonly #counts = new Map<string, number>()
  #longestFirst: readonly (readonly [name: string, mask: string])[] = []

  /** Registers the generated names in an object that was just written. */
  learn(object: JsonObject | undefined): void {
    const metadata = object?.["metadata"]
    if (!isObject(metadata)) return
    const { name, generateName, labels, annotations } = metadata
    if (isObject(labels))
      for (const label of hashLabels) if (typeof labels[label] === "string") this.#number(labels[label], "hash#")
    // A CronJob's Jobs are named after their scheduled minute.
    if (
      isObject(annotations) &&
      annotations["batch.kubernetes.io/cronjob-scheduled-timestamp"] !== undefined &&
      typeof name === "string"
    )
      this.#number(name, name.replace(/\d+$/, "#"))
    if (typeof generateName === "string" && typeof name === "string") this.#number(name, `${this.mask(generateName)}#`)
  }

  mask(text: string): string {
    let masked = text
    // Longest first, because a Pod's name contains its template's hash.
    for (const [name, mask] of this.#longestFirst) masked = masked.replaceAll(name, mask)
    return masked
  }

  /** Replaces masks with this run's actual names. */
  nameOf(text: string): string {
    let name = text
    for (const [own, mask] of [...this.#masks].toSorted(([, a], [, b]) => b.length - a.length))
      name = name.replaceAll(mask, own)
    return name
  }

  #number(name: string, prefix: string): void {
    if (this.#masks.has(name)) return
    const count = (this.#counts.get(prefix) ?? 0) + 1
    this.#counts.set(prefix, count)
    this.#masks.set(name, `${prefix}${count}`)
    this.#longestFirst = [...this.#masks].toSorted(([a], [b]) => b.length - a.length)
  }
}
