// The `files`, `url-map` and `preview` attributes: all that a cluster may fetch through its host page.
import { contentLimits, downloadBeside, type Download } from "../../worker/protocol/embed-files.ts"
import type { SuppliedFile } from "../../worker/protocol/embed-private.ts"
import { hostPage as words } from "../../messages/embedded.ts"

const entriesOf = (attribute: string): readonly string[] => attribute.split(/\s+/).filter((entry) => entry !== "")

function absolute(url: string, base?: string): string | undefined {
  try {
    return new URL(url, base).href
  } catch {
    return undefined
  }
}

/** The first entry of `url-map` that is not a pair of URLs. */
export const invalidMapping = (attribute: string): string | undefined =>
  entriesOf(attribute).find(
    (entry) => !/^https?:\/\/[^=]+=./.test(entry) || absolute(entry.split("=")[0] ?? "") === undefined,
  )

/** Where the page serves a URL, by the longest prefix that matches. Undefined if it is outside every prefix. */
export function mapUrl(attribute: string, url: string, base: string): string | undefined {
  const href = absolute(url) ?? ""
  const pairs = entriesOf(attribute).flatMap((entry) => {
    const at = entry.indexOf("=")
    const [from, to] = [absolute(entry.slice(0, at)), absolute(entry.slice(at + 1), base)]
    return at > 0 && from !== undefined && to !== undefined && href.startsWith(from) ? [{ from, to }] : []
  })
  const [pair] = pairs.toSorted((a, b) => b.from.length - a.from.length)
  if (!pair) return undefined
  const rest = href.slice(pair.from.length)
  const mapped = absolute(pair.to + rest)
  // Some servers decode a slash before they resolve the dots.
  return mapped?.startsWith(pair.to) && !/%2f|%5c/i.test(rest) ? mapped : undefined
}

/** Downloads a URL that a command names. Undefined if the page does not map it. */
export async function downloadMapped(attribute: string, url: string): Promise<Download | undefined> {
  const mapped = mapUrl(attribute, url, document.baseURI)
  return mapped === undefined ? undefined : downloadBeside(mapped, mapped)
}

/** The page names this file itself, so it may lie outside the experiment's folder. An inline experiment has no `source`. */
export async function downloadPreview(attribute: string | null, source: string): Promise<Download> {
  const url = attribute ? absolute(attribute, source || document.baseURI) : undefined
  return url === undefined ? { error: "not a URL" } : downloadBeside(url, url)
}

/** Each entry is a URL, whose last segment is then the file's name, or `PATH=URL`. */
export function listedFiles(attribute: string): readonly { readonly path: string; readonly url: string }[] {
  return entriesOf(attribute).map((entry) => {
    const [, path, url = entry] = /^([^=?]+)=(.*)$/.exec(entry) ?? []
    return { path: path ?? url.replace(/[?#].*/, "").replace(/.*\//, ""), url }
  })
}

export async function downloadListed(attribute: string): Promise<readonly SuppliedFile[]> {
  const files = listedFiles(attribute)
  if (files.length > contentLimits.files) return [{ path: "", error: words.tooManyFiles(contentLimits.files) }]
  return Promise.all(
    files.map(async ({ path, url }) => {
      const href = absolute(url, document.baseURI) ?? url
      return { path, ...(await downloadBeside(href, href)) }
    }),
  )
}
