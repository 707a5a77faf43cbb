// pg_ctl, for a server that is its container's main process.
import { baseName } from "../../../../core/base/base-name.ts"
import { fail, print, processes, signal, toolOptions, withFiles, type Tool } from "../tools/tool.ts"

export const pgCtl: Tool = function* ({ args, env, process }) {
  if (process.security.user.uid === 0)
    return yield* fail(
      'pg_ctl: cannot be run as root\nPlease log in (using, e.g., "su") as the (unprivileged) user that will\nown the server process.',
    )
  const options = yield* toolOptions("pg_ctl", args, { valued: "D", long: { pgdata: "D" } })
  if (typeof options === "number") return options
  if (options.rest.join() !== "reload") return yield* fail("pg_ctl: only pg_ctl reload [-D DATADIR] is simulated")
  const directory = options.value("D") ?? env["PGDATA"] ?? ""
  if ((yield* withFiles((files) => files.read(`${directory}/PG_VERSION`))) === undefined)
    return yield* fail(`pg_ctl: directory "${directory}" is not a database cluster directory`)
  if (!(yield* processes()).some(({ argv: [program = ""] }) => baseName(program) === "postgres"))
    return yield* fail(`pg_ctl: PID file "${directory}/postmaster.pid" does not exist\nIs server running?`)
  yield* signal("hup")
  yield* print("server signaled\n")
  return 0
}
