// Where nginx's log lines go: to the container's output, or to files.
import { instantAt, type Instant } from "../../../../core/base/instant.ts"
import type { Micros } from "../../../../core/base/time.ts"
import { stamped } from "../../log-lines.ts"
import { withErrno } from "../servers/data-directory.ts"
import type { Server } from "../servers/handler.ts"

type Process = Pick<Server<unknown>, "config" | "files" | "clock" | "log" | "writeLogFile">

/** A log file keeps its newest lines. */
const charactersMax = 64 * 1_024

/** The image links its two log files to stdout and stderr. A volume that is mounted over them hides the links. */
function destinationOf({ config }: Process, path: string): "output" | "file" | "nowhere" {
  if (/^(off$|\/dev\/null$|syslog:|memory:)/.test(path)) return "nowhere"
  const isLink =
    /^\/var\/log\/nginx\/(access|error)\.log$/.test(path) &&
    !config.mounts.some((mount) => `${path}/`.startsWith(mount.path.replace(/\/?$/, "/")))
  return isLink || /^\/(dev|proc)\/|^stderr$/.test(path) ? "output" : "file"
}

/** Creates the files, as nginx does before it serves anything. Returns the first error, if any. */
export function openLogs(server: Process, paths: readonly string[]): string | undefined {
  const { files } = server
  for (const path of paths.filter((each) => destinationOf(server, each) === "file" && !each.includes("$"))) {
    const problem = files.size(path) === undefined ? files.write(path, "") : undefined
    if (problem !== undefined) return `open() "${path}" failed (${withErrno(problem)})`
  }
  return undefined
}

export function writeLog(server: Process, path: string, line: string): void {
  const destination = destinationOf(server, path)
  if (destination === "output") server.log(line)
  if (destination !== "file") return
  const text = (server.files.read(path) ?? "") + stamped(line, instantAt(server.clock as Instant, 0 as Micros))
  server.writeLogFile(path, text.length > charactersMax ? text.slice(text.indexOf("\n", text.length / 2) + 1) : text)
}
