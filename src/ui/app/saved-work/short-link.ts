// Links that name the site's own material instead of carrying a recording.
import { textAt } from "../../../core/base/json-path.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import type { Saved } from "../../../worker/protocol/time.ts"

export interface ShortLink {
  readonly type: "lesson" | "scenario" | "example"
  readonly query: string
}

/** The lesson, drill, incident or exam in the page's address. One that was imported from local files has no link. */
export function materialLink(search: string, isLocal: (target: string) => boolean): ShortLink | undefined {
  const parameters = new URLSearchParams(search)
  for (const type of ["scenario", "lesson"] as const) {
    const target = parameters.get(type)
    if (target === null || isLocal(target)) continue
    return { type, query: `?${type}=${encodeURIComponent(target)}${parameters.has("exam") ? "&exam" : ""}` }
  }
  return undefined
}

interface Sandbox {
  readonly saved: Pick<Saved, "branches" | "moments">
  /** Whether it has the machines of a new cluster. */
  readonly isDefault: boolean
  readonly editorText: string
}

/** The example that is all there is to a sandbox: in the editor of an untouched cluster, or applied as its only action. */
export function exampleLink(
  { saved, isDefault, editorText }: Sandbox,
  examples: Readonly<Record<string, string>>,
): ShortLink | undefined {
  const [first, ...others] = saved.branches.flatMap(({ inputs }) => inputs)
  if (!isDefault || others.length > 0 || saved.moments) return undefined
  const body = first?.body as JsonObject | undefined
  if (body && textAt(body, "line") !== "kubectl apply -f -") return undefined
  const text = body ? textAt(body, "stdin") : editorText
  const name = Object.keys(examples).find((each) => examples[each] === text)
  return name === undefined ? undefined : { type: "example", query: `?example=${name}${body ? "&apply" : ""}` }
}
