// Addresses are query strings, which a static host serves under any path. The fragment belongs to shared clusters.
import { pageNames, type Page } from "../state/page-names.ts"

/** What an address asks for. */
export type Destination =
  | { readonly type: "page"; readonly page: Page }
  | { readonly type: "lesson" | "scenario"; readonly target: string }
  | { readonly type: "example"; readonly name: string; readonly applies: boolean }
  /** "default" is the site's own address, which opens what the visitor had open last. */
  | { readonly type: "sandbox" | "quiz" | "grade" | "default" }

/** For links. Once the sandbox is shown, its address is the site's own. */
export const sandboxQuery = "?sandbox"

export function destinationOf(query: string): Destination {
  const parameters = new URLSearchParams(query)
  for (const type of ["grade", "quiz"] as const) if (parameters.has(type)) return { type }
  for (const type of ["scenario", "lesson"] as const) {
    const target = parameters.get(type)
    if (target !== null) return { type, target }
  }
  const example = parameters.get("example")
  if (example !== null) return { type: "example", name: example, applies: parameters.has("apply") }
  if (parameters.has("page")) {
    const name = pageNames.find((each) => each === parameters.get("page")) ?? "course"
    return { type: "page", page: { name, topic: parameters.get("topic") ?? undefined } }
  }
  return { type: parameters.has("sandbox") ? "sandbox" : "default" }
}

/** Whether a target is a URL or a path on this site, and not a name. */
export const isFileTarget = (target: string): boolean => /\/|\.\w/.test(target)

const ownParameters = new Set([
  "page",
  "topic",
  "lesson",
  "scenario",
  "exam",
  "quiz",
  "grade",
  "sandbox",
  "example",
  "apply",
])

/** Replaces the destination in a query string, and keeps its other parameters. */
export function withDestination(query: string, destination: string): string {
  const others = query
    .slice(1)
    .split("&")
    .filter((pair) => pair !== "" && !ownParameters.has(pair.replace(/=.*/, "")))
  const pairs = destination === "" ? others : [destination.slice(1), ...others]
  return pairs.length === 0 ? "" : `?${pairs.join("&")}`
}
