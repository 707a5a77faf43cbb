// BusyBox's web server. It serves the files of one directory.
import { mediaTypeOf } from "../../../net/media-types.ts"
import { statusLine, type WebRequest, type WebResponse } from "../../../net/web.ts"
import { done } from "../../../shell/commands/contract.ts"
import { launch } from "../../../shell/commands/launchers.ts"
import { withOptions } from "../../../shell/commands/options.ts"
import { quoted } from "../../../shell/index.ts"
import { normalizePath, type FileSystem } from "../../files/filesystem.ts"
import { http, splitTarget } from "../servers/handler.ts"
import type { Command, ContainerCommandContext, ContainerCommandResult } from "./contract.ts"

export const httpd: Command = withOptions(
  "httpd",
  { flags: "fv", valued: "ph" },
  ({ has, value }, ctx: ContainerCommandContext): ContainerCommandResult => {
    const [address, home] = [value("p") ?? "80", value("h") ?? "."]
    const port = Number(/^(?:0\.0\.0\.0:)?(\d{1,5})$/.exec(address)?.[1] ?? 0)
    const root = normalizePath(home.startsWith("/") ? home : `${ctx.directory}/${home}`)
    if (port === 0 && address.includes(":")) return done(1, "", `httpd: listening on ${address} is not simulated\n`)
    if (port === 0 || port > 65_535) return done(1, "", `httpd: bad address '${address}'\n`)
    if (!ctx.files.isDirectory(root))
      return done(1, "", `httpd: can't change directory to '${home}': No such file or directory\n`)
    // Without -f it leaves a daemon behind and exits.
    if (!has("f")) return launch(`${quoted(["httpd", "-f", "-p", address, "-h", root])} &`, ctx)
    return { type: "listen", port, text: "", site: { root, isVerbose: has("v") } }
  },
)

const errorPage = (status: number): WebResponse =>
  http(
    status,
    `<HTML><HEAD><TITLE>${statusLine(status)}</TITLE></HEAD>\n<BODY><H1>${statusLine(status)}</H1>\n</BODY></HTML>\n`,
    {
      "content-type": "text/html",
    },
  )

export function serveFile(files: FileSystem, root: string, { path: target, method = "GET" }: WebRequest): WebResponse {
  if (method !== "GET" && method !== "HEAD") return errorPage(501)
  const [path] = splitTarget(target)
  const file = `${root}/${normalizePath(path.endsWith("/") ? `${path}index.html` : path)}`
  if (files.isDirectory(normalizePath(file))) return http(302, "", { location: `${path}/` })
  const body = files.read(normalizePath(file))
  const type = mediaTypeOf(file)
  return body === undefined ? errorPage(404) : http(200, body, type === undefined ? {} : { "content-type": type })
}
