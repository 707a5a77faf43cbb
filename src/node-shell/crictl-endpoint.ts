// Selects the runtime that crictl connects to. crictl has its own setting and ignores the kubelet's.
import { textAt } from "../base/json-path.ts"
import { isObject } from "../base/json.ts"
import { readDocuments } from "../api/yaml.ts"
import { refusal, success, type Result } from "../base/result.ts"
import { crictlConfigPath, endpointOf, runtimeAt, runtimes, type RuntimeName } from "../config/runtimes.ts"
import { connectionError, validationError } from "../containers/runtime/connection.ts"
import type { TerminalCommandContext } from "../terminal/machine.ts"

const endpointKey = "runtime-endpoint"
const containerdDefault = `unix://${runtimes.containerd.socket}`
const defaults = [containerdDefault, `unix://${runtimes["cri-o"].socket}`, endpointOf("docker")]
const defaultsWarning = `WARN[0000] runtime connect using default endpoints: [${defaults.join(" ")}]. As the default settings are now deprecated, you should set the endpoint instead.\n`

/** Separates the global flag that names the endpoint from the subcommand and its arguments. */
export function splitEndpoint(args: readonly string[]): { readonly given?: string; readonly words: readonly string[] } {
  const [, flag, value] = /^(-r|--runtime-endpoint)(?:=(.*))?$/.exec(args[0] ?? "") ?? []
  if (flag === undefined) return { words: args }
  return value === undefined ? { given: args[1] ?? "", words: args.slice(2) } : { given: value, words: args.slice(1) }
}

function configuredEndpoint({ files }: TerminalCommandContext): Result<string> {
  const read = readDocuments(files.read(crictlConfigPath) ?? "")
  if (read.problem) return refusal(`load config file: ${crictlConfigPath}: ${read.problem.message}`)
  const settings = read.documents[0]?.value
  return success(isObject(settings) ? textAt(settings, endpointKey) : "")
}

/** The flag overrides the environment, which overrides the file. Without any, the known sockets are tried in turn. */
export function connect(
  given: string | undefined,
  here: TerminalCommandContext,
): Result<{ readonly runtime: RuntimeName; readonly warning: string }> {
  const { context, env } = here
  const configured = configuredEndpoint(here)
  if (!configured.ok) return configured
  // A node of profile 1 has containerd, and no configuration files.
  const fallback = context.firstRelease ? containerdDefault : ""
  const named = given || env["CONTAINER_RUNTIME_ENDPOINT"] || configured.value || fallback
  const endpoint = named || (defaults.find((each) => !connectionError(context, each)) ?? containerdDefault)
  const [runtime, error] = [runtimeAt(endpoint), connectionError(context, endpoint)]
  if (runtime === undefined || error !== undefined) return refusal(validationError(endpoint, error ?? ""))
  return success({ runtime, warning: named ? "" : defaultsWarning })
}

/** `crictl config`, for the endpoint. Returns what it prints. */
export function configure(args: readonly string[], here: TerminalCommandContext): Result<string> {
  const [first = "", second = ""] = args
  if (first === "--get" && second === endpointKey) {
    const configured = configuredEndpoint(here)
    return configured.ok ? success(`${configured.value}\n`) : configured
  }
  const [key, value] = first === "--set" ? second.split("=") : args
  if (key !== endpointKey || !value || args.length > 2)
    return refusal(`only this form of crictl config is simulated: crictl config ${endpointKey} ENDPOINT`)
  const others = (here.files.read(crictlConfigPath) ?? "")
    .split("\n")
    .filter((line) => line !== "" && !line.startsWith(`${endpointKey}:`))
  const problem = here.files.write(crictlConfigPath, `${[`${endpointKey}: ${value}`, ...others].join("\n")}\n`)
  return problem === undefined ? success("") : refusal(`open ${crictlConfigPath}: ${problem}`)
}
