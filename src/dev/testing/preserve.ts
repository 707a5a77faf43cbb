// Compares objects as `preserve` does, without a cluster. Objects are written as for `yamlObject`.
import { instant } from "../../core/base/instant.ts"
import type { JsonObject } from "../../core/base/json.ts"
import { yamlObject } from "./yaml-object.ts"
import type { Change } from "../../world/scenarios/preserve/change.ts"
import { changesBetween } from "../../world/scenarios/preserve/compare.ts"

/** An object that is named web and in the namespace shop, unless a patch says otherwise. */
export const objectOf = (kind: string, ...patches: readonly string[]): JsonObject =>
  yamlObject(`kind: ${kind}, metadata: {name: web, namespace: shop}`, ...patches)

/** The aspects of changes, as they are written in `preserve.allow`. */
export const aspectsOf = (changes: readonly Change[]): string =>
  [...new Set(changes.map(({ aspect, details }) => [aspect, ...details].join(":")))].join(" ")

const script = { goals: [{ name: "goal", expect: "exists('Pod', 'web')" }] }
const openedAt = instant(Date.UTC(2026, 0, 1) * 1_000)

/** The harm of creating, changing or deleting one object, while the others stay as they are. */
export const harmOf = (
  old: JsonObject | undefined,
  now: JsonObject | undefined,
  ...others: readonly JsonObject[]
): string => aspectsOf(changesBetween(others.concat(old ?? []), others.concat(now ?? []), script, openedAt))
