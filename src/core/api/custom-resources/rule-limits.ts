import { readExpression } from "../../cel/evaluate.ts"
import { bytesMin, estimateCost, requestBytesMax } from "../cel/cost.ts"
import { kubernetesLibrary } from "../cel/library.ts"
import { forbidden, invalid, type FieldError } from "../field-error.ts"
import { isSingleSchema, type Schema } from "./structural-schema.ts"

const ruleCostMax = 10_000_000
const schemaCostMax = 100_000_000
/** How many of the most expensive rules an error names. */
const namedRulesMax = 4

interface Place {
  readonly schema: Schema
  readonly at: string
  /** How many values of this schema one object can hold; undefined below a list or map without a limit. */
  readonly count: number | undefined
  /** The enclosing list whose items cannot be matched with those of the old object. */
  readonly uncorrelatable: string | undefined
}

function placesIn(place: Place): Place[] {
  const { schema, at, count, uncorrelatable } = place
  const { properties = {}, items, additionalProperties: values } = schema
  const times = (limit: number | undefined): number | undefined =>
    count === undefined || limit === undefined ? undefined : count * limit
  const children: Place[] = Object.entries(properties).map(([name, property]) => ({
    ...place,
    schema: property,
    at: `${at}.properties[${name}]`,
  }))
  if (isSingleSchema(values))
    children.push({ ...place, schema: values, at: `${at}.additionalProperties`, count: times(schema.maxProperties) })
  if (isSingleSchema(items))
    children.push({
      schema: items,
      at: `${at}.items`,
      count: times(schema.maxItems),
      uncorrelatable: uncorrelatable ?? (schema["x-kubernetes-list-type"] === "map" ? undefined : at),
    })
  return [...children.flatMap(placesIn), place]
}

/** Validation rules that compile, but could cost too much or refer to an old value that cannot be found. */
export function ruleLimitErrors(root: Schema, rootPath: string): FieldError[] {
  const errors: FieldError[] = []
  const costs: { readonly path: string; readonly cost: number }[] = []
  for (const place of placesIn({ schema: root, at: rootPath, count: 1, uncorrelatable: undefined })) {
    const { schema, at, uncorrelatable } = place
    for (const [i, rule] of (schema["x-kubernetes-validations"] ?? []).entries()) {
      const rulePath = `${at}.x-kubernetes-validations[${i}]`
      for (const field of ["rule", "messageExpression"] as const) {
        const read = rule[field] ? readExpression(rule[field], kubernetesLibrary) : undefined
        if (!read || !("node" in read)) continue
        const runs = field === "rule" ? (place.count ?? Math.floor(requestBytesMax / (bytesMin(schema) + 1))) : 1
        const cost = runs && runs * estimateCost(read.node, schema)
        const path = `${rulePath}.${field}`
        costs.push({ path, cost })
        if (cost > ruleCostMax) errors.push(forbidden(path, overBudget(`estimated ${field} cost`, cost / ruleCostMax)))
      }
      if (uncorrelatable && /\boldSelf\b/.test(rule.rule ?? "")) {
        const why = `oldSelf cannot be used on the uncorrelatable portion of the schema within ${uncorrelatable}`
        errors.push(invalid(`${rulePath}.rule`, rule.rule, why))
      }
    }
  }
  const total = costs.reduce((sum, { cost }) => sum + cost, 0)
  if (total <= schemaCostMax) return errors
  const contributions = costs
    .filter(({ cost }) => cost >= schemaCostMax / 100)
    .toSorted((a, b) => Number(b.cost > a.cost) - Number(a.cost > b.cost))
    .slice(0, namedRulesMax)
    .map(({ path }) =>
      forbidden(path, "contributed to estimated rule cost total exceeding cost limit for entire OpenAPIv3 schema"),
    )
  const what = "x-kubernetes-validations estimated rule cost total for entire OpenAPIv3 schema"
  return [...errors, ...contributions, forbidden(rootPath, overBudget(what, total / schemaCostMax))]
}

function overBudget(what: string, factor: number): string {
  const shown = factor > 100 ? "more than 100" : factor.toFixed(factor < 1.5 ? 6 : 1)
  return `${what} exceeds budget by factor of ${shown}x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)`
}
