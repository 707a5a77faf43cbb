import { addMessages } from "../../../../messages/format.ts"
import { metrics } from "../../../../messages/metrics.ts"
import type { Micros } from "../../../../core/base/time.ts"
import { alertEntryPrefix, usersEntry } from "../../../../worker/protocol/metrics.ts"
import { world } from "../../../cluster/engine/world.ts"
import { clockText } from "../../../platform/time.ts"

/** The view's messages load with its code. */
export const t = addMessages("metrics", metrics)

/** The time of day, as the page's clock, logs and `git log` have it. */
export const timeText = (at: Micros): string => clockText(world.getState().booted?.epochMicros ?? 0, at)

/** The name of an entry of the Workloads tab. */
export const entryText = (id: string): string =>
  id === usersEntry ? t("users") : id.startsWith(alertEntryPrefix) ? id.slice(alertEntryPrefix.length) : id
