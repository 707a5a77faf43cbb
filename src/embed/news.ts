import type { ClusterNews } from "../protocol/embed.ts"

/** What each sort of news holds, by an example. */
const examples: { readonly [T in ClusterNews["type"]]: Omit<Extract<ClusterNews, { type: T }>, "type"> } = {
  ready: { seed: 1 },
  predicted: { lesson: "", prediction: "", guess: "" },
  check: { lesson: "", goal: "", passed: true },
  passed: { lesson: "" },
  finished: { lesson: "", passed: true, points: 1, pointsMax: 1 },
  failed: { message: "" },
  resize: { height: 1 },
}

/** What a message of the frame tells, whatever else it holds: undefined where it is no news of this version. */
export function readNews(
  message: unknown,
): { readonly type: ClusterNews["type"]; readonly detail: Readonly<Record<string, unknown>> } | undefined {
  const said = Object(message) as Readonly<Record<string, unknown>>
  const type = said["type"] as ClusterNews["type"]
  if (said["orrery"] !== 1 || !Object.hasOwn(examples, type)) return undefined
  const fields = Object.entries(examples[type])
  return fields.every(([name, example]) => typeof said[name] === typeof example)
    ? { type, detail: Object.fromEntries(fields.map(([name]) => [name, said[name]])) }
    : undefined
}
