import { isEnvironmentName } from "../../../core/api/names.ts"
import { goQuote } from "../../../core/api/go-text.ts"
import type { ApiObject } from "../../../core/api/meta.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import { print, type Run } from "../../../machine/command-kit/effects.ts"
import { dryRunFlag, outputFlag, type Call, type Command } from "../command.ts"
import { CommandError, usageError, commandError } from "../../../machine/command-kit/errors.ts"
import type { Flag } from "../../../machine/command-kit/flags.ts"
import {
  createGenerated,
  omitEmpty,
  inKeyOrder,
  metadataFor,
  requireFlags,
  sendGenerated,
  reportCreated,
} from "../generate.ts"
import { dryRunOf } from "../output.ts"
import { labelsFrom, overridden, overrideFlags } from "../overrides.ts"
import { parsePairs } from "../pairs.ts"
import { podRunningTimeoutFlag } from "../pods/pods-of.ts"
import { terminalFlags } from "../pods/session.ts"
import { deletionFlags } from "../removal.ts"
import { runAttached } from "./run-attached.ts"

const texts: readonly Flag[] = ["image", "image-pull-policy", "port", "restart", "field-manager"].map((name) => ({
  name,
  type: "text",
}))
const switches: readonly Flag[] = [
  "command",
  "expose",
  "privileged",
  "rm",
  "attach",
  "leave-stdin-open",
  "save-config",
].map((name) => ({ name, type: "bool" }))

/** `kubectl run NAME --image=…`: creates a Pod, and with `--expose` a Service for it. */
export const run: Command = {
  name: "run",
  flags: [
    outputFlag,
    dryRunFlag,
    ...overrideFlags,
    ...texts,
    ...switches,
    { name: "annotations", type: "array" },
    { name: "env", type: "array" },
    { name: "labels", short: "l", type: "text" },
    ...terminalFlags,
    podRunningTimeoutFlag,
    // As in the real kubectl, these do not change how --rm deletes the Pod.
    ...deletionFlags,
  ],
  *run(call) {
    requireFlags(call, "image")
    check(call)
    const [name = ""] = call.args
    const pod = overridden(call, podOf(call, name))
    const made = yield* sendGenerated(call, pod, { manager })
    // Hold back any error from creating the Service, so that the Pod is still reported before the command fails.
    const failure = call.flags.bool("expose") ? yield* exposeRun(call, name) : undefined
    if (attaches(call)) yield* runAttached(call, made.object as ApiObject)
    else yield* reportCreated(call, made)
    if (failure) throw failure
  },
}

const manager = "kubectl-run"

function* exposeRun(call: Call, name: string): Run<CommandError | undefined> {
  try {
    yield* createGenerated(call, serviceOf(call, name), { manager })
    // As in the real kubectl, the printer adds a second separator.
    if (call.flags.text("output") === "yaml") yield* print("---\n")
    return undefined
  } catch (error) {
    if (!(error instanceof CommandError)) throw error
    return error
  }
}

/** Matches an image name with an optional tag and digest. Upstream: distribution/reference. */
const imagePattern =
  /^(?:[a-zA-Z0-9](?:[a-zA-Z0-9-]*[a-zA-Z0-9])?(?:\.[a-zA-Z0-9](?:[a-zA-Z0-9-]*[a-zA-Z0-9])?)*(?::\d+)?\/)?[a-z0-9]+(?:(?:\.|_|__|-+)[a-z0-9]+)*(?:\/[a-z0-9]+(?:(?:\.|_|__|-+)[a-z0-9]+)*)*(?::\w[\w.-]{0,127})?(?:@[A-Za-z][A-Za-z0-9]*(?:[-_+.][A-Za-z][A-Za-z0-9]*)*:[0-9a-fA-F]{32,})?$/

/** Whether the command attaches to the Pod that it creates. */
const attaches = ({ flags }: Call): boolean => flags.bool("attach", flags.bool("stdin"))

function check(call: Call): void {
  const { flags, args } = call
  const wrong = (message: string): CommandError => usageError("run", message)
  // kubectl 1.36 also takes the name from after `--`.
  if (args.length === 0) throw wrong("NAME is required for run")
  const image = flags.text("image")
  if (image === "") throw commandError("--image is required")
  if (!imagePattern.test(image)) throw commandError(`Invalid image name ${goQuote(image)}: invalid reference format`)
  const stdin = flags.bool("stdin")
  if (flags.bool("tty") && !stdin) throw wrong("-i/--stdin is required for containers with -t/--tty=true")
  if (flags.bool("expose") && flags.text("port") === "") throw wrong("--port must be set when exposing a service")
  const restart = flags.text("restart", "Always")
  if (!["", "Always", "OnFailure", "Never"].includes(restart)) throw wrong(`invalid restart policy: ${restart}`)
  const attach = attaches(call)
  if (flags.bool("rm") && !attach) throw wrong("--rm should only be used for attached containers")
  if (attach && dryRunOf(call) !== "none")
    throw wrong(
      "--dry-run=[server|client] can't be used with attached containers options (--attach, --stdin, or --tty)",
    )
  const policy = flags.text("image-pull-policy")
  if (!["", "Always", "IfNotPresent", "Never"].includes(policy)) throw wrong(`invalid image pull policy: ${policy}`)
}

function podOf(call: Call, name: string): JsonObject {
  const { flags } = call
  const args = call.args.slice(1)
  const labels = flags.text("labels") === "" ? { run: name } : labelsFrom(flags.text("labels"))
  const { set } = parsePairs(flags.list("annotations"), "annotations", false)
  const stdin = flags.bool("stdin")
  const container = omitEmpty({
    name,
    image: flags.text("image"),
    command: flags.bool("command") ? args : [],
    args: flags.bool("command") ? [] : args,
    ports: flags.text("port") === "" ? [] : [{ containerPort: portOf(flags.text("port")) }],
    env: flags.list("env").map(variableOf),
    resources: {},
    imagePullPolicy: flags.text("image-pull-policy"),
    securityContext: flags.bool("privileged") ? { privileged: true } : undefined,
    stdin: stdin || undefined,
    stdinOnce: (stdin && !flags.bool("leave-stdin-open")) || undefined,
    tty: flags.bool("tty") || undefined,
  })
  const annotations = Object.keys(set).length > 0 ? { annotations: inKeyOrder(set) } : {}
  const spec = { containers: [container], restartPolicy: flags.text("restart") || "Always", dnsPolicy: "ClusterFirst" }
  return {
    kind: "Pod",
    apiVersion: "v1",
    metadata: metadataFor(call, name, { labels: inKeyOrder(labels), ...annotations }),
    spec,
    status: {},
  }
}

function portOf(text: string): number {
  if (!/^[+-]?\d+$/.test(text)) throw commandError(`strconv.Atoi: parsing ${goQuote(text)}: invalid syntax`)
  return Number(text)
}

/**
 * Parses an `--env` value ("NAME=value") into an environment variable. Upstream: `parseEnvs` in kubectl's
 * generate/versioned package.
 */
export function variableOf(text: string): JsonObject {
  const equals = text.indexOf("=")
  const name = equals < 0 ? text : text.slice(0, equals)
  if (equals < 0 || name === "" || isEnvironmentName(name).length > 0) throw commandError(`invalid env: ${text}`)
  return omitEmpty({ name, value: text.slice(equals + 1) })
}

/** The Service for `--expose`, which selects the Pod by its labels. */
function serviceOf(call: Call, name: string): JsonObject {
  const port = portOf(call.flags.text("port"))
  const selector = inKeyOrder(call.flags.text("labels") === "" ? { run: name } : labelsFrom(call.flags.text("labels")))
  const labels = call.flags.text("labels") === "" ? {} : { labels: selector }
  return {
    kind: "Service",
    apiVersion: "v1",
    metadata: metadataFor(call, name, labels),
    spec: { ports: [{ protocol: "TCP", port, targetPort: port }], selector },
    status: { loadBalancer: {} },
  }
}
