import { goQuote } from "../../../core/api/go-text.ts"
import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import { collectionPath, objectPath } from "../../../core/api/path.ts"
import { applyMerge } from "../../../core/api/patch/json-merge.ts"
import { readToolDocuments } from "../../../core/api/yaml.ts"
import { listAt } from "../../../core/base/json-path.ts"
import { isObject, type Json, type JsonObject } from "../../../core/base/json.ts"
import { print, readFile, week, type Run } from "../../../machine/command-kit/effects.ts"
import type { Call, Command } from "../command.ts"
import { debugProfiles, type DebugStyle } from "../debug-profiles.ts"
import { compiledIn } from "../discovery.ts"
import { CommandError, commandError } from "../../../machine/command-kit/errors.ts"
import { objectNamed } from "../pods/pods-of.ts"
import { terminalFlags } from "../pods/session.ts"
import { attachTo } from "./attach.ts"
import { printLog, waitForPod } from "./run-attached.ts"

/** The Pod that was created or changed, and the container to attach to. */
interface Session {
  readonly pod: Pod
  readonly container: string
}

const suffixLetters = "bcdfghjklmnpqrstvwxz2456789"
const keptProbes = {
  "keep-liveness": "livenessProbe",
  "keep-readiness": "readinessProbe",
  "keep-startup": "startupProbe",
}
const notCustomizable = ["command", "image", "lifecycle", "name", "volumeDevices"]

/** `kubectl debug`: adds an ephemeral container to a Pod, creates a changed copy of one, or runs a Pod on a node. */
export const debug: Command = {
  name: "debug",
  flags: [
    ...terminalFlags,
    { name: "container", short: "c", type: "text" },
    ...["image", "image-pull-policy", "target", "copy-to", "profile", "custom"].map((name) => ({
      name,
      type: "text" as const,
    })),
    ...["env", "set-image"].map((name) => ({ name, type: "list" as const })),
    ...[
      "attach",
      "share-processes",
      "same-node",
      "replace",
      "arguments-only",
      ...Object.keys(keptProbes),
      "keep-labels",
      "keep-annotations",
      "keep-init-containers",
    ].map((name) => ({
      name,
      type: "bool" as const,
    })),
  ],
  *run(call) {
    const { flags } = call
    validate(call)
    const { target, attempt } = yield* objectNamed(call, call.args.slice(0, call.dash).join("/"))
    if (!attempt.ok) throw new CommandError([attempt.failure])
    const { kind, group, version } = target.kind
    if (kind !== "Pod" && kind !== "Node")
      throw commandError(`"${group}/${version}, Kind=${kind}" not supported by debug`)
    const original = attempt.body as Pod
    const session = yield* kind === "Node"
      ? onNode(call, target.name)
      : flags.given("copy-to")
        ? inCopy(call, original)
        : ephemeral(call, original)
    if (flags.bool("attach", flags.bool("stdin"))) yield* attach(call, session)
  },
}

const commandOf = ({ args, dash }: Call): readonly string[] => (dash === undefined ? [] : args.slice(dash))

function validate(call: Call): void {
  const { flags, args, dash } = call
  const given = (name: string): boolean => flags.given(name)
  const hasCommand = commandOf(call).length > 0
  const needsCopy = ["replace", "same-node", "set-image"].find(given)
  if (!given("copy-to") && needsCopy) throw commandError(`--${needsCopy} may only be used with --copy-to.`)
  if (!given("copy-to") && !given("image")) throw commandError("you must specify --image when not using --copy-to.")
  if (!given("image") && !given("container") && flags.bool("attach", flags.bool("stdin")))
    throw commandError("you must specify --container or create a new container using --image in order to attach.")
  if (!given("image") && !given("set-image") && !hasCommand)
    throw commandError("you must specify --image, --set-image or command arguments.")
  if (!given("image") && !given("container") && hasCommand)
    throw commandError("you must specify an existing container or a new image when specifying args.")
  if ((dash ?? args.length) === 0) throw commandError("NAME or filename is required for debug")
  if (given("target") && given("copy-to"))
    throw commandError("--target is incompatible with --copy-to. Use --share-processes instead.")
  if (flags.bool("tty") && !flags.bool("stdin"))
    throw commandError("-i/--stdin is required for containers with -t/--tty=true")
  if (!Object.hasOwn(debugProfiles, flags.text("profile", "general")))
    throw commandError(`unknown profile: ${flags.text("profile")}`)
}

const settingsOf = ({ flags }: Call, style: DebugStyle): ReturnType<(typeof debugProfiles)[string]> =>
  debugProfiles[flags.text("profile", "general")]?.(style) ?? {}

const inform = ({ flags }: Call, line: string): Run<void> => print(flags.bool("quiet") ? "" : `${line}\n`)

function* randomSuffix(): Run<string> {
  let suffix = ""
  while (suffix.length < 5)
    suffix += suffixLetters.charAt(
      (yield { type: "draw", purpose: "debug name", below: suffixLetters.length }) as number,
    )
  return suffix
}

function* containerName(call: Call): Run<string> {
  if (call.flags.given("container")) return call.flags.text("container")
  const name = `debugger-${yield* randomSuffix()}`
  yield* inform(call, `Defaulting debug container name to ${name}.`)
  return name
}

/** The fields that the command line and the profile set in the debug container. */
function* containerFields(call: Call, name: string, style: DebugStyle): Run<JsonObject> {
  const { flags } = call
  const command = commandOf(call)
  const env = flags
    .list("env")
    .map((pair) => pair.split(/=(.*)/s))
    .map(([key = "", value = ""]) => ({ name: key, value }))
  const start = flags.bool("arguments-only") ? { args: command } : { command, args: null }
  const fields = {
    name,
    ...(flags.given("image") ? { image: flags.text("image") } : {}),
    ...(flags.given("image-pull-policy") ? { imagePullPolicy: flags.text("image-pull-policy") } : {}),
    ...(command.length > 0 ? start : {}),
    ...(env.length > 0 ? { env } : {}),
    ...(flags.bool("stdin") ? { stdin: true } : {}),
    ...(flags.bool("tty") ? { tty: true } : {}),
    ...settingsOf(call, style).container,
  }
  if (!flags.given("custom")) return fields
  const custom = yield* customProfile(flags.text("custom"))
  const merged = applyMerge(settingsOf(call, style).container ?? {}, custom) as JsonObject
  return { ...fields, ...merged, ...(env.length > 0 && { env: [...listAt(custom, "env"), ...env] }) }
}

/** Reads the partial container spec of `--custom`. */
function* customProfile(path: string): Run<JsonObject> {
  const text = yield* readFile(path)
  if (typeof text !== "string")
    throw commandError(`must pass a container spec json file for custom profile: open ${path}: ${text.problem}`)
  const profile = readToolDocuments(text).documents[0]?.value
  if (!isObject(profile)) throw commandError(`${path} does not contain a valid container spec`)
  if (notCustomizable.some((field) => field in profile))
    throw commandError("name, command, image, lifecycle and volume devices are not modifiable via custom profile")
  return profile
}

function* ephemeral(call: Call, { metadata, spec }: Pod): Run<Session> {
  const target = call.flags.text("target")
  if (target !== "")
    yield* inform(
      call,
      `Targeting container ${goQuote(target)}. If you don't see processes from this container it may be because the container runtime doesn't support this feature.`,
    )
  const container = yield* containerName(call)
  const added = {
    ...(yield* containerFields(call, container, "ephemeral")),
    ...(target === "" ? {} : { targetContainerName: target }),
  }
  const path = objectPath(compiledIn("v1", "Pod"), metadata.namespace ?? "", metadata.name, "ephemeralcontainers")
  const order = [...(spec.ephemeralContainers ?? []), { name: container }].map(({ name }) => ({ name }))
  const pod = yield* call.client.send(
    "PATCH",
    path,
    { spec: { "$setElementOrder/ephemeralContainers": order, ephemeralContainers: [added] } },
    "application/strategic-merge-patch+json",
  )
  return { pod: pod as Pod, container }
}

/** By default the copy has no labels, so that no Service or controller takes it, and no probes, so that it is not restarted. */
function* inCopy(call: Call, original: Pod): Run<Session> {
  const { flags } = call
  const { ephemeralContainers: _ephemeral, initContainers, nodeName, ...spec } = original.spec
  const probes = Object.entries(keptProbes).flatMap(([flag, probe]) => (flags.bool(flag) ? [] : probe))
  const images = new Map(flags.list("set-image").map((pair) => pair.split(/=(.*)/s, 2) as [string, string]))
  const containers = spec.containers.map((container): JsonObject => ({
    ...Object.fromEntries(Object.entries(container).filter(([field]) => !probes.includes(field))),
    image: images.get(container.name) ?? images.get("*") ?? container.image ?? "",
  }))
  const container = flags.given("image") || flags.given("container") ? yield* containerName(call) : ""
  const place = containers.findIndex(({ name }) => name === container)
  if (place >= 0) containers[place] = { ...containers[place], ...(yield* containerFields(call, container, "copy")) }
  else if (flags.given("image")) containers.push(yield* containerFields(call, container, "copy"))
  else if (container !== "") throw commandError("you must specify image when creating new container")
  const copied = {
    ...spec,
    ...(flags.bool("keep-init-containers", true) && initContainers && { initContainers }),
    containers,
    shareProcessNamespace: flags.bool("share-processes", true),
    ...(flags.bool("same-node") ? { nodeName } : {}),
  }
  const { labels = {}, annotations = {} } = original.metadata
  const kept = { ...(flags.bool("keep-labels") && { labels }), ...(flags.bool("keep-annotations") && { annotations }) }
  const pod = yield* createPod(call, flags.text("copy-to"), copied, kept)
  if (flags.bool("replace"))
    yield* call.client.send("DELETE", objectPath(compiledIn("v1", "Pod"), call.namespace, original.metadata.name))
  return { pod, container }
}

function* onNode(call: Call, nodeName: string): Run<Session> {
  const container = call.flags.text("container", "debugger")
  const name = `node-debugger-${nodeName}-${yield* randomSuffix()}`
  yield* inform(call, `Creating debugging pod ${name} with container ${container} on node ${nodeName}.`)
  const spec = {
    containers: [yield* containerFields(call, container, "node")],
    nodeName,
    restartPolicy: "Never",
    tolerations: [{ operator: "Exists" }],
    ...settingsOf(call, "node").spec,
  }
  return { pod: yield* createPod(call, name, spec), container }
}

function* createPod({ client, namespace }: Call, name: string, spec: JsonObject, metadata: JsonObject = {}): Run<Pod> {
  const pod: Json = { apiVersion: "v1", kind: "Pod", metadata: { name, namespace, ...metadata }, spec }
  return (yield* client.send("POST", collectionPath(compiledIn("v1", "Pod"), namespace), pod)) as Pod
}

/** Waits for the container, prints what it has logged so far, and attaches if it still runs. */
function* attach(call: Call, { pod: created, container }: Session): Run<void> {
  const stateOf = ({ status }: Pod): { readonly running?: unknown; readonly terminated?: unknown } =>
    [...(status.containerStatuses ?? []), ...(status.ephemeralContainerStatuses ?? [])].find(
      ({ name }) => name === container,
    )?.state ?? {}
  const target = { kind: compiledIn("v1", "Pod"), namespace: call.namespace, name: created.metadata.name }
  const hasStarted = (pod: Pod): boolean => Boolean(stateOf(pod).running ?? stateOf(pod).terminated)
  const pod = yield* waitForPod(call, target, created, hasStarted, week)
  yield* printLog(call, target, container)
  if (stateOf(pod).running) yield* attachTo({ ...call, flags: call.flags.with("container", container) }, pod)
}
