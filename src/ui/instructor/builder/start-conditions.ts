// The conditions that the form of a step's `when` writes, and reads back.
import type { JsonObject } from "../../../core/base/json.ts"
import { qualified, type Inventory } from "./inventory.ts"
import { itemsOf, namesOf } from "./spec.ts"
import { whenFiring } from "./incident-additions.ts"

export interface StartCondition {
  readonly kind: "failed" | "fewerReady" | "moreReady" | "cordoned" | "alert"
  /** The traffic, workload, node or alert. */
  readonly subject: string
  /** The expression, up to its number if it has one. */
  readonly prefix: string
  readonly count?: number
}

export const expressionOf = ({ prefix, count }: StartCondition): string => `${prefix}${count ?? ""}`

/** Every kind of condition, on everything in the draft that it can be about. */
export function startConditions(
  spec: JsonObject,
  { workloads }: Pick<Inventory, "workloads">,
  nodes: readonly string[],
): readonly StartCondition[] {
  const ofWorkloads = (kind: StartCondition["kind"], test: string, count?: number): readonly StartCondition[] =>
    workloads.map((each) => ({
      kind,
      subject: qualified(each),
      prefix: `workload('${each.kind}', '${each.name}', '${each.namespace}').${test} `,
      count: count ?? each.replicas,
    }))
  return [
    ...namesOf(itemsOf(spec, "traffic")).map((subject): StartCondition => ({
      kind: "failed",
      subject,
      prefix: `traffic('${subject}').failed > `,
      count: 3,
    })),
    ...ofWorkloads("fewerReady", "ready <"),
    ...ofWorkloads("moreReady", "ready >"),
    ...nodes.map((subject): StartCondition => ({
      kind: "cordoned",
      subject,
      prefix: `node('${subject}').unschedulable`,
    })),
    ...namesOf(itemsOf(spec, "alerts")).map((subject): StartCondition => ({
      kind: "alert",
      subject,
      prefix: whenFiring(subject),
    })),
  ]
}

/** The condition that an expression states, with its number; undefined if the author wrote another. */
export function readCondition(expression: string, all: readonly StartCondition[]): StartCondition | undefined {
  const count = Number(/\d+$/.exec(expression)?.[0] ?? 0)
  return all
    .map((each) => (each.count === undefined ? each : { ...each, count }))
    .find((each) => expressionOf(each) === expression)
}
