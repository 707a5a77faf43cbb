// What a site gains once its address is known. The installed CLI uses this module too.
import { escapeHtml } from "../../core/base/html.ts"
import { notFoundPath, withFiles, type SiteFiles } from "./files.ts"
import { notFoundPage } from "./not-found.ts"

const isStaticPage = (path: string): boolean =>
  /^((answers|lessons|glossary|manual|rollout)\/[^/]+|embed)\.html$/.test(path)

/** Adds a sitemap, a 404 page, and the absolute addresses that search engines and chats need. `address` ends with a slash. */
export function withAddress(site: SiteFiles, address: string): SiteFiles {
  const urlOf = (path: string): string => escapeHtml(address + encodeURI(path))
  const paths = [...site.keys()].filter(isStaticPage).toSorted()
  function addressed(path: string, tags: string): readonly [string, Buffer] {
    const html = String(site.get(path))
      .replace(/(?<=property="og:image" content=")\.\.?\//, () => urlOf(""))
      .replace("</head>", (end) => tags + end)
    return [path, Buffer.from(html)]
  }
  const urlTag = (path: string): string => `<meta property="og:url" content="${urlOf(path)}" />\n`
  const pages = paths.map((path) => addressed(path, `<link rel="canonical" href="${urlOf(path)}" />\n${urlTag(path)}`))
  // index.html has no canonical address, because its query chooses what it shows.
  if (site.has("index.html")) pages.push(addressed("index.html", urlTag("")))
  const sitemap = `<?xml version="1.0" encoding="UTF-8"?>
<urlset xmlns="http://www.sitemaps.org/schemas/sitemap/0.9">
${["", ...paths].map((path) => `<url><loc>${urlOf(path)}</loc></url>`).join("\n")}
</urlset>
`
  // The 404 page needs the manual's styles. A static host shows it at any depth, so its links must be absolute.
  if (site.has("manual/index.html"))
    pages.push([notFoundPath, Buffer.from(notFoundPage(site, `${escapeHtml(address.slice(0, -1))}/`))])
  return withFiles(site, new Map([...pages, ["sitemap.xml", Buffer.from(sitemap)]]))
}
