// etcdctl 3.6. https://etcd.io/docs/v3.6/op-guide/
import { parseDuration } from "../../core/base/duration.ts"
import { type Flags, flagTable } from "../../machine/config/flags.ts"
import { etcdVersion } from "../../kubernetes/etcd/config.ts"
import { print, readVariable } from "../../machine/terminal/effects.ts"
import type { CallProgram } from "../../machine/terminal/machine.ts"
import type { NetworkRun } from "../../machine/terminal/network/effects.ts"
import { badArguments, CommandError, logLine, notSimulated, runTool } from "./command.ts"
import { type Call, keyCommands } from "./keys.ts"
import { maintenanceCommands } from "./maintenance.ts"
import { memberCommands } from "./members.ts"
import { formatOf } from "./output.ts"

const globalFlags = flagTable({
  list: "endpoints",
  string: "cacert cert key write-out user password",
  duration: "command-timeout dial-timeout keepalive-time keepalive-timeout",
  bool: "insecure-skip-tls-verify insecure-transport hex debug",
})

const commands = {
  ...keyCommands,
  ...memberCommands,
  ...maintenanceCommands,
  version: { summary: "Prints the version", run: () => print(`etcdctl version: ${etcdVersion}\nAPI version: 3.6\n`) },
}

const otherCommands = "auth check completion downgrade elect lease lock make-mirror move-leader role txn user".split(
  " ",
)

const unavailable = {
  ...Object.fromEntries(otherCommands.map((name) => [name, `etcdctl ${name} is not simulated`])),
  "snapshot restore": "etcdctl 3.6 has no snapshot restore: use etcdutl snapshot restore",
  "snapshot status": "etcdctl 3.6 has no snapshot status: use etcdutl snapshot status",
}

const shadowed =
  "conflicting environment variable is shadowed by corresponding command-line flag (either unset environment variable or disable flag)"

/** Each global flag may be given as a variable instead, such as ETCDCTL_CACERT, but not as both. */
function* settingsOf(flags: Flags): NetworkRun<ReadonlyMap<string, string>> {
  const settings = new Map<string, string>()
  for (const name of globalFlags.keys()) {
    const variable = `ETCDCTL_${name.toUpperCase().replaceAll("-", "_")}`
    const [fromFlag, fromVariable] = [flags.text(name), yield* readVariable(variable)]
    if (fromFlag !== undefined && fromVariable) throw new CommandError(`${shadowed}: ${variable}`)
    const value = fromFlag ?? fromVariable
    if (value) settings.set(name, value)
  }
  const api = yield* readVariable("ETCDCTL_API")
  if (api) yield* logLine("warn", "unrecognized environment variable", { "environment-variable": `ETCDCTL_API=${api}` })
  return settings
}

function* prepare(flags: Flags, args: readonly string[], stdin: string | undefined): NetworkRun<Call> {
  const settings = yield* settingsOf(flags)
  const unsimulated = ["user", "password", "hex", "debug"].find((name) => settings.has(name))
  if (unsimulated) throw notSimulated(`--${unsimulated}`)
  const empty = ["cert", "key", "cacert"].find((name) => flags.text(name) === "")
  if (empty) throw badArguments(`empty string is passed to --${empty} option`)
  const timeout = parseDuration(settings.get("command-timeout") ?? "")
  const connection = {
    endpoints: (settings.get("endpoints") ?? "127.0.0.1:2379").split(",").map((endpoint) => endpoint.trim()),
    cacert: settings.get("cacert"),
    cert: settings.get("cert"),
    key: settings.get("key"),
    skipVerify: settings.get("insecure-skip-tls-verify") === "true",
    timeout: timeout !== undefined && timeout > 0 ? timeout : undefined,
  }
  return { args, flags, format: formatOf(settings.get("write-out")), connection, stdin }
}

export const etcdctl: CallProgram = {
  run: ({ argv, stdin }) =>
    runTool(
      { name: "etcdctl", globalFlags, commands, unavailable, prepare: (flags, args) => prepare(flags, args, stdin) },
      argv,
    ),
  // `put` reads its value from standard input if only a key follows it.
  readsAll: (argv) =>
    argv.includes("put") && argv.slice(argv.indexOf("put") + 1).filter((word) => !word.startsWith("-")).length === 1,
}
