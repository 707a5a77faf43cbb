// How the plain web servers answer from a document root. They differ in their directory listings and error pages.
import { escapeHtml } from "../../../../core/base/html.ts"
import { statusLine, type WebRequest, type WebResponse } from "../../../net/web.ts"
import { http, splitTarget } from "./handler.ts"

export type FileServerName = keyof typeof fileServers

/** The files of a document root, by the path of their URL. */
export interface DocumentRoot {
  /** Undefined if the file does not exist, or the server may not read it. */
  read(path: string): string | undefined
  /** Whether the server may not read this file or directory, or may not search a directory above it. */
  isForbidden(path: string): boolean
  isDirectory(path: string): boolean
  list(path: string): readonly string[]
}

type ErrorStatus = 403 | 404 | 501

interface FileServer {
  /** The response for a directory without an index.html. The name of each subdirectory ends with a slash. */
  readonly directory: (path: string, names: readonly string[]) => WebResponse
  readonly error: (status: ErrorStatus, method: string) => WebResponse
  /** Without it, every method is served like GET. */
  readonly methods?: readonly string[]
  /** Whether it would run a .php file instead of sending it, and prefers index.php to index.html. */
  readonly runsPhp?: true
}

const html = (status: number, lines: readonly string[]): WebResponse =>
  http(status, `${lines.join("\n")}\n`, { "content-type": "text/html; charset=utf-8" })

const link = (name: string, indent = ""): string =>
  `<a href="${encodeURIComponent(name.replaceAll(/\p{Surrogate}/gu, "")).replace(/%2F$/, "/")}">${indent}${escapeHtml(name)}</a>`

const go: FileServer = {
  directory: (_, names) => html(200, ["<pre>", ...names.map((name) => link(name)), "</pre>"]),
  error: (status) => http(status, status === 404 ? "404 page not found\n" : `${statusLine(status)}\n`),
}

const python: FileServer = {
  methods: ["GET", "HEAD"],
  directory(path, names) {
    const title = `Directory listing for ${escapeHtml(path)}`
    const sorted = names.toSorted((a, b) => (a.toLowerCase() < b.toLowerCase() ? -1 : 1))
    return html(200, [
      `<!DOCTYPE HTML>\n<html lang="en">\n<head>\n<meta charset="utf-8">\n<title>${title}</title>\n</head>`,
      `<body>\n<h1>${title}</h1>\n<hr>\n<ul>`,
      ...sorted.map((name) => `<li>${link(name)}</li>`),
      "</ul>\n<hr>\n</body>\n</html>",
    ])
  },
  error(status, method) {
    const [code, message, explanation] =
      status === 501
        ? [501, `Unsupported method ('${escapeHtml(method)}')`, "Server does not support this operation"]
        : [404, "File not found", "Nothing matches the given URI"]
    return html(code, [
      '<!DOCTYPE HTML>\n<html lang="en">\n    <head>\n        <meta charset="utf-8">',
      "        <title>Error response</title>\n    </head>\n    <body>\n        <h1>Error response</h1>",
      `        <p>Error code: ${code}</p>\n        <p>Message: ${message}.</p>`,
      `        <p>Error code explanation: ${code} - ${explanation}.</p>\n    </body>\n</html>`,
    ])
  },
}

function apacheError(status: ErrorStatus): WebResponse {
  const [heading, text] =
    status === 403
      ? ["Forbidden", "You don't have permission to access this resource."]
      : ["Not Found", "The requested URL was not found on this server."]
  return html(status, [
    `<!DOCTYPE HTML PUBLIC "-//IETF//DTD HTML 2.0//EN">\n<html><head>\n<title>${status} ${heading}</title>`,
    `</head><body>\n<h1>${heading}</h1>\n<p>${text}</p>\n</body></html>`,
  ])
}

const httpd: FileServer = {
  directory(path, names) {
    const title = `Index of ${escapeHtml(path.replace(/(.)\/$/, "$1"))}`
    const parent =
      path === "/" ? [] : [`<li><a href="${escapeHtml(path.replace(/[^/]*\/$/, ""))}"> Parent Directory</a></li>\n`]
    const items = names.filter((name) => !name.startsWith(".ht")).map((name) => `<li>${link(name, " ")}</li>\n`)
    return html(200, [
      `<!DOCTYPE HTML PUBLIC "-//W3C//DTD HTML 3.2 Final//EN">\n<html>\n <head>\n  <title>${title}</title>\n </head>`,
      ` <body>\n<h1>${title}</h1>\n<ul>${[...parent, ...items].join("")}</ul>\n</body></html>`,
    ])
  },
  error: apacheError,
}

/** The real page also has a style sheet and a description. */
function tomcatError(status: ErrorStatus): WebResponse {
  const title = `HTTP Status ${statusLine(status).replace(" ", " – ")}`
  return html(status, [
    `<!doctype html><html lang="en"><head><title>${title}</title></head><body><h1>${title}</h1></body></html>`,
  ])
}

const fileServers = {
  go,
  python,
  httpd,
  /** The Apache of the php image has `Options -Indexes`. */
  php: { directory: () => apacheError(403), error: apacheError, runsPhp: true },
  tomcat: { directory: () => tomcatError(404), error: tomcatError },
} satisfies Readonly<Record<string, FileServer>>

function decoded(path: string): string {
  try {
    return decodeURIComponent(path)
  } catch {
    return path
  }
}

function indexOf({ runsPhp }: FileServer, root: DocumentRoot, directory: string): string {
  const script = `${directory}index.php`
  return runsPhp && root.read(script) !== undefined ? script : `${directory}index.html`
}

export function serveFile(name: FileServerName, root: DocumentRoot, request: WebRequest): WebResponse {
  const server: FileServer = fileServers[name]
  const { method = "GET" } = request
  if (server.methods?.includes(method) === false) return server.error(501, method)
  const [given, query] = splitTarget(request.path.replace(/#.*/, ""))
  const path = decoded(given)
  const file = path.endsWith("/") ? indexOf(server, root, path) : path
  const text = root.read(file)
  if (text !== undefined && server.runsPhp && file.endsWith(".php"))
    return http(501, "Orrery: running PHP is not simulated\n")
  if (text !== undefined) return http(200, text)
  if (!root.isDirectory(file) && root.isForbidden(file)) return server.error(403, method)
  if (!root.isDirectory(path)) return server.error(404, method)
  if (!path.endsWith("/")) return http(301, "", { location: `${given}/${query && `?${query}`}` })
  if (root.isForbidden(path)) return server.error(403, method)
  const names = root.list(path).map((each) => (root.isDirectory(path + each) ? `${each}/` : each))
  return server.directory(path, names)
}
