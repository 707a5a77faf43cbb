import { base64 } from "../../../core/base/base64.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import { print, printError } from "../../../machine/command-kit/effects.ts"
import { dockerHubKey, scopeOfKey } from "../../../machine/containers/registry/credentials.ts"
import type { LoginResponse } from "../../../machine/containers/registry/protocol.ts"
import { noRegistryError } from "../../../machine/containers/runtime/errors.ts"
import type { FileProblem } from "../../../machine/terminal/effects.ts"
import type { NetworkRun } from "../../../machine/terminal/network/effects.ts"
import { daemonError, Failure, flag, type Command } from "../cli.ts"
import { askRegistry, readConfigFile, type ConfigFile } from "../registry-client.ts"

const hostOf = (server = "docker.io"): string => scopeOfKey(server).split("/")[0] ?? ""
const keyOf = (host: string): string => (host === "docker.io" ? dockerHubKey : host)

function* prompt(label: string): NetworkRun<string> {
  yield* print(`${label}: `)
  const line = (yield { type: "input" }) as string | null
  if (line === null) throw new Failure("Error: Cannot perform an interactive login from a non TTY device")
  return line.trim()
}

function* writeAuths({ path, config }: ConfigFile, auths: JsonObject): NetworkRun<void> {
  const text = `${JSON.stringify({ ...config, auths }, null, "\t")}\n`
  const failed = (yield { type: "keep", path, text }) as FileProblem | null
  if (failed) throw new Failure(`error saving credentials: open ${path}: ${failed.problem}`)
}

export const login: Command = {
  names: ["login"],
  usage: "[SERVER]",
  summary: "Authenticate to a registry",
  args: [0, 1],
  flags: [flag("username,u", "text"), flag("password,p", "text"), flag("password-stdin")],
  *run({ tool, args: [server], flags, stdin = "" }) {
    const host = hostOf(server)
    const fromStdin = flags.bool("password-stdin")
    if (fromStdin && !flags.given("username")) throw new Failure("Must provide --username with --password-stdin")
    if (tool === "docker" && flags.given("password"))
      yield* printError("WARNING! Using --password via the CLI is insecure. Use --password-stdin.\n")
    if (!fromStdin && !flags.given("password"))
      yield* printError("Orrery: this registry is simulated, and what you type is recorded. Use no real password.\n")
    const username = flags.text("username") || (yield* prompt("Username"))
    const password = fromStdin ? stdin.replace(/\r?\n$/, "") : flags.text("password") || (yield* prompt("Password"))
    if (username === "" || password === "") throw new Failure("Error: a user name and a password are required")
    const response = yield* askRegistry<LoginResponse>({ type: "login", host, credentials: { username, password } })
    const url = `https://${host === "docker.io" ? "registry-1.docker.io" : host}/v2/`
    if (response.type === "bad credentials")
      throw daemonError(
        `Get "${url}": unauthorized: incorrect username or password`,
        `logging into "${host}": invalid username/password`,
      )
    if (response.type !== "accepted")
      throw daemonError(`Get "${url}": ${response.type === "unreachable" ? response.error : noRegistryError(host)}`)
    const file = yield* readConfigFile()
    yield* writeAuths(file, { ...file.auths, [keyOf(host)]: { auth: base64(`${username}:${password}`) } })
    if (tool === "docker")
      yield* printError(`\nWARNING! Your credentials are stored unencrypted in '${file.path}'.\n\n`)
    yield* print(tool === "docker" ? "Login Succeeded\n" : "Login Succeeded!\n")
    return 0
  },
}

export const logout: Command = {
  names: ["logout"],
  usage: "[SERVER]",
  summary: "Log out from a registry",
  args: [0, 1],
  flags: [],
  *run({ tool, args: [server] }) {
    const host = hostOf(server)
    const file = yield* readConfigFile()
    yield* writeAuths(file, Object.fromEntries(Object.entries(file.auths).filter(([key]) => hostOf(key) !== host)))
    yield* print(`${tool === "docker" ? "Removing" : "Removed"} login credentials for ${keyOf(host)}\n`)
    return 0
  },
}
