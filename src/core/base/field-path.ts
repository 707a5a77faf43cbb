// Follows the field paths of Kubernetes' messages, such as "spec.containers[web].ports[0]", through a value.
import { textAt, valueAt } from "./json-path.ts"
import { isObject, type Json } from "./json.ts"

export type Step = string | number

/** "spec.containers[0].ports[name]" → spec, containers, 0, ports, name. Text in brackets is one segment, even with dots. */
export const segmentsOf = (path: string): string[] =>
  [...path.matchAll(/\[([^\]]*)\]|[^.[\]]+/g)].map(([whole, inner]) => (inner ?? whole).replace(/^"(.*)"$/, "$1"))

/** The keys and indexes that lead to a field, as far as the value has them, and whether it has the field itself. */
export function followPath(root: Json, path: string): { readonly steps: readonly Step[]; readonly isFound: boolean } {
  const segments = segmentsOf(path)
  const steps: Step[] = []
  let value: Json | undefined = root
  while (segments.length > 0) {
    const step: Step | undefined = takeStep(value, segments)
    if (step === undefined) break
    steps.push(step)
    value = typeof step === "number" ? (value as readonly Json[])[step] : valueAt(value, [step])
  }
  return { steps, isFound: segments.length === 0 }
}

export const stepsTo = (root: Json, path: string): readonly Step[] => followPath(root, path).steps

/** Removes the segments that it uses. */
function takeStep(value: Json | undefined, segments: string[]): Step | undefined {
  if (Array.isArray(value)) {
    const [first = ""] = segments
    const items: readonly Json[] = value
    const index = /^\d+$/.test(first) ? Number(first) : items.findIndex((each) => textAt(each, "name") === first)
    if (index >= 0 && index < items.length) {
      segments.shift()
      return index
    }
    // Go's type errors have no indexes, so take the first item that has the field.
    const withField = items.findIndex((each) => keyLength(each, segments) > 0)
    return withField < 0 ? undefined : withField
  }
  const length = keyLength(value, segments)
  return length === 0 ? undefined : segments.splice(0, length).join(".")
}

/** How many of the segments form a key of the value. A key may have dots ("index.html"), so the longest match wins. */
const keyLength = (value: Json | undefined, segments: readonly string[]): number =>
  isObject(value) ? segments.findLastIndex((_, i) => Object.hasOwn(value, segments.slice(0, i + 1).join("."))) + 1 : 0
