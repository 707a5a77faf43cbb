// A fault's target that is the node of some Pods, which is known only when the fault starts.
import type { JsonObject } from "../../../core/base/json.ts"
import { listOf } from "./spec.ts"

export interface Pods {
  readonly selector: string
  readonly namespace: string
}

export const nodeOfPods = ({ selector, namespace }: Pods): JsonObject => ({
  names: [`{{ pods('${selector}'${namespace === "default" ? "" : `, '${namespace}'`})[0].node }}`],
})

const written = /^\{\{\s*pods\('([^']*)'(?:,\s*'([^']*)')?\)\[0\]\.node\s*\}\}$/

/** The Pods whose node a target names; undefined for any other target. */
export function readNodeOfPods({ names, ...others }: JsonObject): Pods | undefined {
  const [name, second] = listOf(names)
  const [, selector, namespace = "default"] = (typeof name === "string" && written.exec(name)) || []
  const isAlone = second === undefined && Object.keys(others).length === 0
  return isAlone && selector !== undefined ? { selector, namespace } : undefined
}
