// Selects the runtime that crictl connects to. crictl has its own setting and ignores the kubelet's.
import { textAt } from "../../core/base/json-path.ts"
import { refusal, success, type Result } from "../../core/base/result.ts"
import { endpointOf, runtimeAt, runtimes, type RuntimeName } from "../../machine/config/runtimes.ts"
import {
  connectionError,
  dialError,
  unitCondition,
  validationError,
} from "../../machine/containers/runtime/connection.ts"
import type { TerminalCommandContext } from "../../machine/terminal/machine.ts"
import { readSettings } from "./crictl-config.ts"
import { flagsOfType, type Flags } from "../../machine/options/flags.ts"
import { isUnprivileged } from "../../machine/shell/permissions.ts"

const containerdDefault = `unix://${runtimes.containerd.socket}`
const defaults = [containerdDefault, `unix://${runtimes["cri-o"].socket}`, endpointOf("docker")]
const defaultsWarning = `WARN[0000] runtime connect using default endpoints: [${defaults.join(" ")}]. As the default settings are now deprecated, you should set the endpoint instead.\n`

type Service = "runtime" | "image"

const variables = { runtime: "CONTAINER_RUNTIME_ENDPOINT", image: "IMAGE_SERVICE_ENDPOINT" }

export const endpointFlags = flagsOfType("text", "runtime-endpoint,r", "image-endpoint,i")

/**
 * The flag overrides the environment, which overrides the file. The image service defaults to the runtime's endpoint.
 * Without any, the known sockets are tried in turn.
 */
export function connect(
  flags: Flags,
  service: Service,
  here: TerminalCommandContext,
): Result<{ readonly runtime: RuntimeName; readonly warning: string }> {
  const { context, env } = here
  const configured = readSettings(here)
  if (!configured.ok) return configured
  const namedFor = (each: Service): string =>
    flags.text(`${each}-endpoint`) || env[variables[each]] || textAt(configured.value, `${each}-endpoint`)
  const named = namedFor(service) || namedFor("runtime")
  const endpoint = named || (defaults.find((each) => !connectionError(context, each)) ?? containerdDefault)
  const runtime = runtimeAt(endpoint)
  const path = endpoint.replace(/^unix:\/\//, "")
  // A runtime's socket has the mode 660, and belongs to root.
  const isDenied = isUnprivileged(here) && runtime && unitCondition(context, runtimes[runtime].units[0]) !== undefined
  const error = isDenied ? dialError(path, "permission denied") : connectionError(context, endpoint)
  if (runtime === undefined || error !== undefined) return refusal(validationError(endpoint, error ?? ""))
  return success({ runtime, warning: named ? "" : defaultsWarning })
}
