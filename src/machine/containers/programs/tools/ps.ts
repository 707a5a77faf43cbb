// `ps` in a container, in BusyBox's format.
import { baseName } from "../../../../core/base/base-name.ts"
import { parseOptions } from "../../../shell/commands/options.ts"
import { nameOf } from "../../../shell/permissions.ts"
import { mainPidOf } from "../pid-namespace.ts"
import { fail, print, processes, withFiles, type Process, type Tool } from "./tool.ts"

interface Row extends Process {
  readonly uid: number
  readonly user: string
  readonly isMain: boolean
}

interface Column {
  readonly heading: string
  readonly width: number
  readonly cell: (row: Row) => string
}

const userColumn: Column = { heading: "USER", width: 8, cell: ({ user }) => user.slice(0, 8) }

/** nginx changes the title of its first process. */
const commandLine: Column = {
  heading: "COMMAND",
  width: 0,
  cell: ({ isMain, argv }) =>
    (isMain && argv[0] === "nginx" ? "nginx: master process " : "") + argv.join(" ").replaceAll("\n", " "),
}

/** `uid`, `cmd` and `command` are from procps, for which this program also stands. */
const columns: ReadonlyMap<string, Column> = new Map([
  ["pid", { heading: "PID", width: 5, cell: ({ pid }) => String(pid).padStart(5) }],
  ["user", userColumn],
  ["ruser", { ...userColumn, heading: "RUSER" }],
  ["uid", { heading: "UID", width: 5, cell: ({ uid }) => String(uid).padStart(5) }],
  ["time", { heading: "TIME", width: 5, cell: () => " 0:00" }],
  ["comm", { heading: "COMMAND", width: 16, cell: ({ argv }) => baseName(argv[0] ?? "").slice(0, 15) }],
  ["args", commandLine],
  ["command", commandLine],
  ["cmd", { ...commandLine, heading: "CMD" }],
])

/** Parses the values of -o, such as "pid,user=". Returns the name of a column that is not simulated, if there is one. */
function columnsOf(formats: readonly string[]): readonly Column[] | string {
  const chosen: Column[] = []
  for (const field of (formats.join() || "pid,user,time,args").split(/[, ]/)) {
    const [name = "", heading] = field.split("=")
    const column = columns.get(name)
    if (!column) return name
    chosen.push({ ...column, heading: heading ?? column.heading })
  }
  return chosen
}

/** It always lists all processes, so the usual options for that change nothing. */
export const ps: Tool = function* ({ args, process }) {
  const dashed = args.map((word, i) => (i === 0 && /^[a-z]+$/.test(word) ? `-${word}` : word))
  const options = parseOptions("ps", dashed, { flags: "aAefuwx", valued: "op" })
  if ("type" in options) return yield* fail(options.errors.trimEnd())
  if (options.rest.length > 0) return yield* fail(`ps: ${options.rest[0]} is not simulated`)
  const chosen = columnsOf(options.values("o"))
  if (typeof chosen === "string")
    return yield* fail(`ps: the column '${chosen}' is not simulated; use ${[...columns.keys()].join(", ")}`)
  const pids = options.values("p").flatMap((list) => list.split(",").map(Number))
  const listed = (yield* processes()).filter(({ pid }) => pids.length === 0 || pids.includes(pid))
  const rows = yield* withFiles((files) =>
    listed.map((each): Row => {
      const uid = each.uid ?? process.security?.user.uid ?? 0
      const isMain = each.uid !== undefined || each.pid === mainPidOf(process)
      return { ...each, uid, isMain, user: nameOf(files, "passwd", uid) ?? String(uid) }
    }),
  )
  const line = (textOf: (column: Column) => string): string => {
    const cells = chosen.map((column) => textOf(column).padEnd(column.width))
    return `${cells.join(" ").trimEnd()}\n`
  }
  const headings = chosen.some(({ heading }) => heading !== "") ? line(({ heading }) => heading) : ""
  yield* print(headings + rows.map((row) => line(({ cell }) => cell(row))).join(""))
  return rows.length > 0 ? 0 : 1
}
