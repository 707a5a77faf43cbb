// What the browser reads from a response's body: its type, and the resources that it needs.
import { cssReference, resolveUrl } from "../../core/base/url.ts"
import { mediaTypeOf } from "../../machine/net/media-types.ts"

/** The media type that the server states. The simplest simulated servers state none, and then it is guessed. */
export function contentTypeOf(url: string, header: string | undefined, body: string): string {
  if (header) return header.replace(/;.*/s, "").trim().toLowerCase()
  return mediaTypeOf(url.replace(/\?.*/, "")) ?? (/^\s*<[a-z!]/i.test(body) ? "text/html" : "text/plain")
}

function attributeOf(tag: string, name: "href" | "src" | "rel"): string | undefined {
  const match = new RegExp(`\\s${name}\\s*=\\s*(?:"([^"]*)"|'([^']*)'|([^\\s>]+))`, "i").exec(tag)
  return (match?.[1] ?? match?.[2] ?? match?.[3])?.replaceAll("&amp;", "&")
}

function* referencesIn(contentType: string, body: string): Generator<string | undefined> {
  if (contentType !== "text/html" && contentType !== "text/css") return
  for (const [tag, name = ""] of contentType === "text/html" ? body.matchAll(/<(link|img)\s[^<>]*>/gi) : []) {
    if (name.toLowerCase() === "img") yield attributeOf(tag, "src")
    else if (/\bstylesheet\b/i.test(attributeOf(tag, "rel") ?? "")) yield attributeOf(tag, "href")
  }
  for (const [, quoted, bare, imported] of body.matchAll(cssReference)) yield quoted ?? bare ?? imported
}

/** The addresses of the first `max` style sheets and images that a page or a style sheet refers to. */
export function resourcesOf(url: string, contentType: string, body: string, max: number): readonly string[] {
  const found = new Set<string>()
  for (const reference of referencesIn(contentType, body)) {
    const resolved = reference && !reference.startsWith("#") ? resolveUrl(url, reference) : undefined
    if (resolved !== undefined) found.add(resolved)
    if (found.size === max) break
  }
  return [...found]
}
