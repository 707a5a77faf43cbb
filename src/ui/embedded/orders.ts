import { isObject } from "../../base/json.ts"
import type { ClusterOrder } from "../../protocol/embed.ts"
import { themes } from "../state/settings.ts"

/** The latest moment that may be asked for: a day. Whoever asks for it has the reader's machine run it. */
const secondsMax = 86_400

/** What a message of the page around it asks; undefined where it is nothing that an embed knows. Only what is known is taken over, and none of it is trusted. */
export function readOrder(message: unknown): ClusterOrder | undefined {
  if (!isObject(message) || message["orrery"] !== 1) return undefined
  const { type, theme, seconds, manifest } = message
  if (type === "reset") return { type }
  if (type === "theme") {
    const known = themes.find((each) => each === theme)
    return known && { type, theme: known }
  }
  if (type === "seek")
    return typeof seconds === "number" && seconds >= 0 && seconds <= secondsMax ? { type, seconds } : undefined
  if (type === "apply") return typeof manifest === "string" ? { type, manifest } : undefined
  return undefined
}
