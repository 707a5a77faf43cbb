import { addMessages } from "../../../../messages/format.ts"
import { metrics } from "../../../../messages/metrics.ts"
import { alertEntryPrefix, usersEntry } from "../../../../worker/protocol/metrics.ts"

/** The view's messages load with its code. */
export const t = addMessages("metrics", metrics)

/** The name of an entry of the Workloads tab. */
export const entryText = (id: string): string =>
  id === usersEntry ? t("users") : id.startsWith(alertEntryPrefix) ? id.slice(alertEntryPrefix.length) : id
