// Web addresses, resolved the same way in the engine and on the page. `URL` differs between JavaScript engines.

const absolute = /^(https?):\/\/([\w.-]+)(?::(\d{1,5}))?([/?].*)?$/is

function withoutDotSegments(path: string): string {
  const segments: string[] = []
  const given = path.split("/").slice(1)
  for (const segment of given) {
    if (segment === "..") segments.pop()
    else if (segment !== ".") segments.push(segment)
  }
  const endsInDirectory = /\/\.\.?$/.test(path) && segments.length > 0
  return `/${segments.join("/")}${endsInDirectory ? "/" : ""}`
}

const encoded = (text: string): string => text.replaceAll(/[^!-~\p{Surrogate}]+|["<>]/gu, (run) => encodeURI(run))

/** The normal form of an absolute HTTP or HTTPS address, without its fragment. Undefined for anything else. */
export function normalizeUrl(text: string): string | undefined {
  const match = absolute.exec(text.replace(/#.*/s, ""))
  if (!match) return undefined
  const [, givenScheme = "", host = "", givenPort, target = ""] = match
  const scheme = givenScheme.toLowerCase()
  const defaultPort = scheme === "https" ? 443 : 80
  const port = Number(givenPort ?? defaultPort)
  if (port < 1 || port > 65_535) return undefined
  const [path = "", query = ""] = target.split(/(\?.*)/s)
  const origin = `${scheme}://${host.toLowerCase()}${port === defaultPort ? "" : `:${port}`}`
  return origin + encoded(withoutDotSegments(path) + query)
}

/** The address that a link on the page at `base` leads to. Undefined if that is not an HTTP or HTTPS address. */
export function resolveUrl(base: string, link: string): string | undefined {
  const reference = link.trim().replace(/#.*/s, "")
  if (/^[a-z][a-z\d+.-]*:/i.test(reference)) return normalizeUrl(reference)
  const [, scheme = "", authority = "", path = ""] = /^(\w+:)(\/\/[^/]*)([^?]*)/.exec(base) ?? []
  if (reference === "") return normalizeUrl(base)
  if (reference.startsWith("//")) return normalizeUrl(scheme + reference)
  const directory = path.slice(0, path.lastIndexOf("/") + 1)
  const start = reference.startsWith("/") ? "" : reference.startsWith("?") ? path : directory
  return normalizeUrl(scheme + authority + start + reference)
}

/** The host name of a normalized address. */
export const hostOf = (url: string): string => absolute.exec(url)?.[2] ?? ""

/** The address for what a user typed into an address bar, where the scheme is optional. */
export const urlOfTyped = (text: string): string | undefined =>
  normalizeUrl(/^\s*\w+:\/\//.test(text) ? text.trim() : `http://${text.trim()}`)

/**
 * Matches `url(…)` and `@import "…"` in a style sheet. One of the three groups has the reference. An unquoted one must
 * not be empty, or the two runs of spaces around it would make the search quadratic.
 */
export const cssReference =
  /url\(\s*(?:["']([^"'\n]{0,2000})["']|([^\s"'()]{1,2000}))\s*\)|@import\s*["']([^"'\n]{0,2000})["']/gi
