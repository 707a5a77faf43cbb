import { createServer, type IncomingMessage, type RequestListener, type Server, type ServerResponse } from "node:http"
import { extname } from "node:path"
import { unescape } from "node:querystring"
import { gzipSync } from "node:zlib"
import { integrityOf, type SiteFiles } from "../../tooling/site/files.ts"
import { notFoundPage } from "../../tooling/site/not-found.ts"

const plainText = "text/plain; charset=utf-8"
const htmlText = "text/html; charset=utf-8"
const contentTypes: Readonly<Record<string, string>> = {
  ".html": htmlText,
  ".js": "text/javascript; charset=utf-8",
  ".css": "text/css; charset=utf-8",
  ".json": "application/json",
  ".wasm": "application/wasm",
  ".svg": "image/svg+xml",
  ".png": "image/png",
  ".jpg": "image/jpeg",
  ".webp": "image/webp",
  ".ttf": "font/ttf",
  ".woff2": "font/woff2",
}

/**
 * An HTTP server for a site, not yet listening. It serves from memory, so no request can reach the disk.
 * `currentSite` is called for each request.
 */
export function createSiteServer(currentSite: () => SiteFiles): Server {
  return createServer(siteHandler(currentSite))
}

/** The request handler of {@link createSiteServer}. */
export function siteHandler(currentSite: () => SiteFiles): RequestListener {
  return (request, response) => {
    if (request.method !== "GET" && request.method !== "HEAD")
      return void response.writeHead(405, { allow: "GET, HEAD" }).end()
    const path = pathOf(request)
    const content = currentSite().get(path)
    if (content) sendFile(request, response, path, content)
    else sendNotFound(request, response, currentSite())
  }
}

/** A browser gets a page. Its links are relative, because a proxy may serve the site below a path. */
function sendNotFound({ url = "/", headers }: IncomingMessage, response: ServerResponse, site: SiteFiles): void {
  const isPage = headers.accept?.includes("text/html") === true
  const depth = (url.split("?")[0] ?? "").split("/").length - 2
  const root = depth > 0 ? (`${"../".repeat(depth - 1)}../` as const) : "./"
  response
    .writeHead(404, { "content-type": isPage ? htmlText : plainText, "cache-control": "no-cache" })
    .end(isPage ? notFoundPage(site, root) : "404 Not Found\n")
}

/** The path in a site of the file that a request asks for. */
export function pathOf({ url = "/" }: IncomingMessage): string {
  const [pathname = "/"] = url.split("?")
  return unescape(pathname).replace(/\/$/, "/index.html").slice(1)
}

const encoded = new WeakMap<Buffer, { readonly etag: string; readonly gzipped: Buffer }>()

function sendFile({ headers }: IncomingMessage, response: ServerResponse, path: string, content: Buffer): void {
  const file = encoded.get(content) ?? { etag: `W/"${integrityOf(content)}"`, gzipped: gzipSync(content) }
  encoded.set(content, file)
  response
    .setHeader("content-type", contentTypes[extname(path)] ?? plainText)
    .setHeader("x-content-type-options", "nosniff")
    .setHeader("cache-control", response.getHeader("cache-control") ?? "no-cache")
    .setHeader("vary", "accept-encoding")
    .setHeader("etag", file.etag)
  if (headers["if-none-match"] === file.etag) response.writeHead(304).end()
  else if (headers["accept-encoding"]?.includes("gzip"))
    response.setHeader("content-encoding", "gzip").end(file.gzipped)
  else response.end(content)
}
