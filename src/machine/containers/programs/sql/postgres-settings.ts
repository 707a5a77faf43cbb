// The settings on the command line of postgres, and in its configuration file.
import { whyUnreadable } from "../../../shell/permissions.ts"
import { isPort, noticeOf, serverOptions } from "../../../options/server.ts"
import { isLoopbackList } from "../servers/handler.ts"
import type { SqlServer } from "./storage.ts"

export interface Settings {
  readonly directory: string
  readonly port: number
  readonly isLocalOnly: boolean
  readonly hasTcp: boolean
  readonly hbaFile: string
  readonly notice: string
  /** Why the server refuses its command line or its settings. */
  readonly error: string | undefined
}

const byLetter: Readonly<Record<string, string>> = { D: "data_directory", h: "listen_addresses", p: "port" }
const simulated: readonly string[] = [...Object.values(byLetter), "config_file", "hba_file"]

function assignmentOf(text: string): readonly [name: string, value: string] {
  const [, name = "", value = ""] = /^([^=\s]*)\s*=?\s*(.*)$/s.exec(text) ?? []
  return [name.replaceAll("-", "_"), value.replace(/^'(.*)'$/, "$1")]
}

export function settingsOf({ config: { argv, env, mounts }, files }: SqlServer): Settings {
  // `--name=value` is another way to write `-c name=value`.
  const words = argv.slice(1).map((word) => word.replace(/^--(?=.+=)/, "-c"))
  const options = serverOptions(words, { valued: "cDhp" })
  const given = new Map(
    options.given.map(([letter, value = ""]) =>
      letter === "c" ? assignmentOf(value) : [byLetter[letter] ?? "", value],
    ),
  )
  const directory = given.get("data_directory") ?? env["PGDATA"] ?? ""
  // The real initdb creates this file, so it never counts as missing.
  const defaultFile = `${directory}/postgresql.conf`
  const file = given.get("config_file") ?? defaultFile
  const lines = (files.read(file) ?? "").split("\n")
  const inFile = lines.map((line) => line.replace(/#.*/, "").trim()).filter(Boolean)
  const values = new Map([...inFile.map(assignmentOf), ...given])
  // The default is localhost. It is the image's own file that makes it "*".
  const hasOwnFile = file !== defaultFile || mounts.some(({ path }) => path === defaultFile)
  const addresses = values.get("listen_addresses") ?? (hasOwnFile ? "localhost" : "*")
  const port = values.get("port") ?? (env["PGPORT"] || "5432")
  // "-c name=value" as one argument makes the space a part of the name.
  const spaced = options.values("c").find((each) => each.startsWith(" "))
  const errors = [
    options.notice === "" && options.rest.length > 0 && `postgres: invalid argument: "${options.rest[0]}"`,
    spaced !== undefined && `FATAL:  unrecognized configuration parameter "${spaced.split("=")[0]}"`,
    file !== defaultFile &&
      files.read(file) === undefined &&
      `postgres: could not access the server configuration file "${file}": ${whyUnreadable(files, file)}`,
    !isPort(port) && `FATAL:  invalid value for parameter "port": "${port}"`,
  ]
  return {
    error: errors.find((each) => each !== false),
    directory,
    port: Number(port),
    isLocalOnly: addresses === "" || isLoopbackList(addresses),
    hasTcp: addresses !== "",
    hbaFile: values.get("hba_file") ?? `${directory}/pg_hba.conf`,
    notice: options.notice + noticeOf([...values.keys()].filter((name) => !simulated.includes(name))),
  }
}
