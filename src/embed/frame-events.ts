import type { ClusterNews } from "../worker/protocol/embed.ts"

/** An example of each event type, which defines its fields and their types. */
const examples: { readonly [T in ClusterNews["type"]]: Omit<Extract<ClusterNews, { type: T }>, "type"> } = {
  ready: { seed: 1 },
  predicted: { lesson: "", prediction: "", guess: "" },
  check: { lesson: "", goal: "", passed: true },
  passed: { lesson: "" },
  finished: { lesson: "", passed: true, points: 1, pointsMax: 1 },
  result: { command: "", stdout: "", stderr: "", exitCode: 1 },
  failed: { message: "" },
  resize: { height: 1 },
}

/**
 * Extracts the known fields of an event from the embed's iframe. Undefined if the message is not a valid event of this
 * protocol version.
 */
export function readFrameEvent(
  message: unknown,
): { readonly type: ClusterNews["type"]; readonly detail: Readonly<Record<string, unknown>> } | undefined {
  const data = Object(message) as Readonly<Record<string, unknown>>
  const type = data["type"] as ClusterNews["type"]
  if (data["orrery"] !== 1 || !Object.hasOwn(examples, type)) return undefined
  const fields = Object.entries(examples[type])
  return fields.every(([name, example]) => typeof data[name] === typeof example)
    ? { type, detail: Object.fromEntries(fields.map(([name]) => [name, data[name]])) }
    : undefined
}
