// Guesses which object a selector that matches none was meant for.
import { isNear } from "../../base/spelling.ts"
import type { ApiObject } from "../meta.ts"
import type { LabelSelector, Requirement } from "../selectors.ts"

export interface ClosestMatch<T extends ApiObject> {
  readonly object: T
  /** Its labels with the selector's keys or, if it has none of those, all that its author has set: "app=web,tier=front". */
  readonly labels: string
  /** Set if it has only a key in common with the selector. */
  readonly isWeak: boolean
}

const addedLabel = /-hash$|^topology\.kubernetes\.io\//

function resemblance({ metadata: { name, labels = {} } }: ApiObject, { key, values }: Requirement): number {
  const [value = ""] = values
  const own = labels[key]
  if (own === value) return 4
  if ((own !== undefined && isNear(value, own)) || Object.values(labels).includes(value)) return 3
  if (`-${name}-`.includes(`-${value}-`)) return 2
  return own === undefined ? 0 : 1
}

/** Undefined if no object resembles the selector, or if several have only its keys, with different values. */
export function closestMatch<T extends ApiObject>(
  selector: LabelSelector,
  objects: readonly T[],
): ClosestMatch<T> | undefined {
  const scored = objects.map((object) => {
    const own = Object.entries(object.metadata.labels ?? {}).filter(([label]) => !addedLabel.test(label))
    const shared = own.filter(([label]) => selector.some(({ key }) => key === label))
    return {
      object,
      score: selector.reduce((sum, term) => sum + resemblance(object, term), 0),
      labels: (shared.length > 0 ? shared : own).map((pair) => pair.join("=")).join(","),
    }
  })
  const [best, ...others] = scored.toSorted((a, b) => b.score - a.score)
  if (!best || best.score === 0 || best.labels === "") return undefined
  const isWeak = best.score <= selector.length
  if (isWeak && others.some(({ score, labels }) => score === best.score && labels !== best.labels)) return undefined
  return { object: best.object, labels: best.labels, isWeak }
}
