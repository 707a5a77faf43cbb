// create, run and exec.
import { print, printError, readFile, readVariable } from "../../../machine/command-kit/effects.ts"
import type { Flags } from "../../../machine/command-kit/flags.ts"
import { absolutePath, joinPath } from "../../../machine/command-kit/paths.ts"
import type { ContainerSpec, DaemonRequest, RestartPolicy } from "../../../machine/containers/daemon/protocol.ts"
import { isRunning } from "../../../machine/containers/daemon/records.ts"
import type { Mount } from "../../../machine/containers/files/mounts.ts"
import { usualDirectory } from "../../../machine/containers/files/ownership.ts"
import type { ImageConfig, ImageContent } from "../../../machine/containers/images/content-types.ts"
import { configOf, imageIdOf } from "../../../machine/containers/images/content.ts"
import type { Session } from "../../../machine/containers/programs/contract.ts"
import { familiarName } from "../../../machine/containers/runtime/errors.ts"
import type { PortMapping } from "../../../machine/net/host-network.ts"
import type { NetworkRun } from "../../../machine/terminal/network/effects.ts"
import { isDirectoryIn, subtree, treeOfImage } from "../build/tree.ts"
import { daemonError, Failure, flag, splitAssignment, type Call, type Command } from "../cli.ts"
import { askDaemon, awaitExit } from "../daemon-client.ts"
import { containerNamed, findImage, referenceFrom } from "../names.ts"
import { onLaptop } from "../operations.ts"
import { checkPlatform, platformFlag, pullImage } from "./transfer.ts"

const validName = /^[a-zA-Z0-9][a-zA-Z0-9_.-]+$/
const volumesRoot = "/var/lib/docker/volumes"

const processFlags = [
  flag("interactive,i"),
  flag("tty,t"),
  flag("env,e", "array"),
  flag("env-file", "array"),
  flag("workdir,w", "text"),
  flag("user,u", "text"),
]

const sessionOf = (flags: Flags): Session => ({ stdin: flags.bool("interactive"), tty: flags.bool("tty") })

/** A name without a value takes it from the shell. */
export function* variablesOf(assignments: readonly string[]): NetworkRun<Readonly<Record<string, string>>> {
  const entries: [string, string][] = []
  for (const [name, given] of assignments.map(splitAssignment)) {
    const value = given ?? (yield* readVariable(name))
    if (value !== undefined) entries.push([name, value])
  }
  return Object.fromEntries(entries)
}

function* environmentOf(flags: Flags): NetworkRun<Readonly<Record<string, string>>> {
  const lines: string[] = []
  for (const path of flags.list("env-file")) {
    const text = yield* readFile(path)
    if (typeof text !== "string") throw new Failure(`open ${path}: ${text.problem}`)
    lines.push(...text.split("\n").flatMap((line) => (/^\s*(#|$)/.test(line) ? [] : line.trimStart())))
  }
  return yield* variablesOf([...lines, ...flags.list("env")])
}

/** Parses [[IP:]HOST_PORT:]CONTAINER_PORT[/PROTOCOL]. */
function portOf(text: string): PortMapping {
  if (/\d-\d/.test(text)) throw new Failure(`port ranges are not simulated: ${text}`)
  const [, hostIP = "", host = "", container = "", protocol = "tcp"] =
    /^(?:(?:([\d.]+):)?(\d*):)?(\d+)(?:\/(tcp|udp))?$/.exec(text) ?? []
  const [hostPort, containerPort] = [Number(host), Number(container)]
  if (containerPort < 1 || containerPort > 65_535) throw new Failure(`invalid containerPort: ${text}`)
  if (hostPort > 65_535) throw new Failure(`invalid hostPort: ${host}`)
  return { protocol, hostIP, hostPort, containerPort }
}

/** Fails if a command on the laptop, such as `kubectl port-forward`, listens on one of the ports. */
export function* checkPortsFree(ports: readonly PortMapping[]): NetworkRun<void> {
  const containers = (yield* onLaptop("containers")).filter(isRunning)
  const published = containers.flatMap((each) => each.published.map(({ hostPort }) => hostPort))
  for (const port of new Set(ports.map(({ hostPort }) => hostPort)))
    if (port !== 0 && !published.includes(port) && (yield { type: "listen", port }) === false)
      throw daemonError(`failed to bind host port for 0.0.0.0:${port}/tcp: address already in use`)
}

/** A volume starts with what the image has at its mount point. */
export function* volumeMount(name: string, path: string, content: ImageContent): NetworkRun<Mount> {
  const from = `${volumesRoot}/${name}/_data`
  yield* onLaptop("makeVolume", from, subtree(treeOfImage(content), path))
  return { type: "disk", from, path, readOnly: false }
}

/** Parses [SOURCE:]TARGET[:ro]. A source that is not a path names a volume. */
function* mountOf(text: string, content: ImageContent): NetworkRun<Mount> {
  const parts = text.split(":")
  const anonymous = `anonymous-${(yield* onLaptop("clock")).now}${text.replaceAll(/\W/g, "-")}`
  const [source = "", target = "", options = ""] = parts.length === 1 ? [anonymous, text] : parts
  const [path, readOnly] = [joinPath(target), options.split(",").includes("ro")]
  if (!path.startsWith("/") || path === "/")
    throw daemonError(`invalid volume specification: '${text}': mount path must be absolute and not '/'`)
  if (/^[./]/.test(source)) {
    const from = yield* absolutePath(source)
    yield* onLaptop("makeVolume", from, {})
    return { type: "disk", from, path, readOnly }
  }
  if (validName.test(source)) return { ...(yield* volumeMount(source, path, content)), readOnly }
  throw daemonError(
    `create ${source}: "${source}" includes invalid characters for a local volume name. If you intended to pass a host directory, use absolute path`,
  )
}

function* imageToRun({ tool, flags }: Call, name: string): NetworkRun<ImageContent> {
  const policy = flags.text("pull", "missing")
  const found = policy === "always" ? undefined : yield* findImage(tool, name)
  if (found) return found.image.content
  const reference = referenceFrom(name)
  if (policy === "never") throw daemonError(`No such image: ${familiarName(reference.full)}`)
  if (tool === "docker" && policy !== "always")
    yield* printError(`Unable to find image '${familiarName(reference.full)}' locally\n`)
  return yield* pullImage(tool, reference, printError)
}

function* configToRun(image: ImageConfig, flags: Flags, command: readonly string[]): NetworkRun<ImageConfig> {
  // A new entrypoint discards the image's command.
  const start = flags.given("entrypoint") ? { entrypoint: flags.list("entrypoint").filter(Boolean), cmd: [] } : image
  const cmd = command.length > 0 ? command : start.cmd
  if (start.entrypoint.length + cmd.length === 0) throw daemonError("no command specified")
  if (!flags.text("workdir", "/").startsWith("/"))
    throw daemonError(`the working directory '${flags.text("workdir")}' is invalid, it needs to be an absolute path`)
  return {
    ...image,
    entrypoint: start.entrypoint,
    cmd,
    env: { ...image.env, ...(yield* environmentOf(flags)) },
    user: flags.text("user", image.user),
    workingDir: flags.text("workdir", image.workingDir),
  }
}

/** The runtime creates a working directory that the image lacks. */
function withWorkingDirectory(content: ImageContent, directory: string): ImageContent {
  const path = joinPath("/", directory)
  if (isDirectoryIn(treeOfImage(content), path)) return content
  const layer = { files: {}, owners: { [path]: usualDirectory }, removed: [], digest: "", sizeBytes: 0 }
  return { ...content, history: [...content.history, { createdBy: "", createdAt: 0, layer }] }
}

function restartPolicyOf(flags: Flags): RestartPolicy | undefined {
  const [name = "", retries = "0"] = flags.text("restart", "no").split(":")
  if (name === "no") return undefined
  if (name !== "always" && name !== "unless-stopped" && name !== "on-failure")
    throw daemonError(
      `invalid restart policy: unknown policy '${name}'; use one of 'no', 'always', 'on-failure', or 'unless-stopped'`,
    )
  if (!/^\d+$/.test(retries)) throw new Failure("invalid restart policy format: maximum retry count must be an integer")
  if (name !== "on-failure" && Number(retries) > 0)
    throw daemonError("invalid restart policy: maximum retry count can only be used with 'on-failure'")
  if (flags.bool("rm")) throw new Failure("conflicting options: cannot specify both --restart and --rm")
  return { name, retriesMax: Number(retries) }
}

/** Undefined for the default bridge. */
function* networkOf(flags: Flags): NetworkRun<string | undefined> {
  const network = flags.text("network", flags.text("net", "default"))
  const publishes = flags.given("publish") || flags.bool("publish-all")
  if (network === "default" || network === "bridge") return undefined
  if (network === "host") {
    if (publishes) yield* printError("WARNING: Published ports are discarded when using host network mode\n")
    return network
  }
  if (!network.startsWith("container:"))
    throw new Failure(`the network ${network} is not simulated: use bridge, host or container:NAME`)
  if (publishes) throw daemonError("conflicting options: port publishing and the container type network mode")
  return `container:${(yield* containerNamed(network.slice("container:".length))).id}`
}

function* specOf(call: Call): NetworkRun<ContainerSpec> {
  const { flags } = call
  const [imageName = "", ...command] = call.args
  const name = flags.text("name")
  checkPlatform(flags.text("platform"))
  if (name !== "" && !validName.test(name))
    throw daemonError(`Invalid container name (${name}), only [a-zA-Z0-9][a-zA-Z0-9_.-] are allowed`)
  const given = flags.list("publish").map(portOf)
  const restartPolicy = restartPolicyOf(flags)
  const network = yield* networkOf(flags)
  const image = yield* imageToRun(call, imageName)
  const config = yield* configToRun(configOf(image), flags, command)
  const exposed = flags.bool("publish-all") ? config.exposedPorts.map(portOf) : []
  const ports = [
    ...given,
    ...exposed.filter((port) => !given.some((each) => each.containerPort === port.containerPort)),
  ]
  const mounts: Mount[] = []
  for (const volume of flags.list("volume")) mounts.push(yield* mountOf(volume, image))
  return {
    name,
    imageName,
    imageId: imageIdOf(image),
    content: withWorkingDirectory({ ...image, config }, config.workingDir),
    ...(flags.given("hostname") && { hostName: flags.text("hostname") }),
    ...(restartPolicy && { restartPolicy }),
    ...(network === undefined ? { ports } : { network, ports: [] }),
    mounts,
    ...sessionOf(flags),
    readOnly: flags.bool("read-only"),
    autoRemove: flags.bool("rm"),
    hasInit: flags.bool("init"),
  }
}

/** Connects the terminal to a container's process or an exec, and returns its exit code. */
export function* attach(request: DaemonRequest, { stdin, tty }: Session): NetworkRun<number> {
  yield* askDaemon(request)
  if (stdin) yield { type: "upload", text: null, tty }
  return (yield* awaitExit()).code
}

function* createAndStart(call: Call): NetworkRun<number> {
  const spec = yield* specOf(call)
  yield* checkPortsFree(spec.ports)
  const id = yield* askDaemon({ type: "create", spec })
  if (!call.flags.bool("detach")) return yield* attach({ type: "run", id }, spec)
  yield* print(`${id}\n`)
  yield* askDaemon({ type: "start", id })
  return 0
}

/** 125 is an error of Docker itself. The other two are a shell's codes for a command that cannot be run or found. */
function exitCodeOf(message: string): number {
  if (!message.includes("OCI runtime")) return 125
  return message.endsWith("permission denied") ? 126 : 127
}

export const create: Command = {
  names: ["create", "container create"],
  usage: "IMAGE [COMMAND] [ARG...]",
  summary: "Create a container without starting it",
  args: [1, Infinity],
  takesCommand: true,
  flags: [
    flag("name", "text"),
    flag("rm"),
    flag("restart", "text"),
    flag("publish,p", "array"),
    flag("publish-all,P"),
    flag("network", "text"),
    flag("net", "text"),
    flag("volume,v", "array"),
    ...processFlags,
    flag("entrypoint", "text"),
    flag("init"),
    flag("hostname,h", "text"),
    flag("read-only"),
    flag("pull", "text"),
    platformFlag,
  ],
  *run(call) {
    const id = yield* askDaemon({ type: "create", spec: yield* specOf(call) })
    yield* print(`${id}\n`)
    return 0
  },
}

export const run: Command = {
  ...create,
  names: ["run", "container run"],
  summary: "Create and start a container",
  flags: [flag("detach,d"), ...create.flags],
  *run(call) {
    try {
      return yield* createAndStart(call)
    } catch (error) {
      if (!(error instanceof Failure)) throw error
      const { message, podman = message } = error
      const text = `docker: ${message}\n\nRun 'docker run --help' for more information`
      throw new Failure(text, { code: exitCodeOf(message), podman })
    }
  },
}

export const exec: Command = {
  names: ["exec", "container exec"],
  usage: "CONTAINER COMMAND [ARG...]",
  summary: "Run a command in a running container",
  args: [2, Infinity],
  takesCommand: true,
  flags: processFlags,
  *run({ args: [name = "", ...command], flags }) {
    const { id } = yield* containerNamed(name)
    if (flags.given("user")) throw new Failure("the flag --user is not simulated for exec", { code: 125 })
    const assignments = Object.entries(yield* environmentOf(flags)).map((entry) => entry.join("="))
    const withEnv = assignments.length > 0 ? ["env", ...assignments, ...command] : command
    const argv = flags.given("workdir")
      ? ["sh", "-c", 'cd "$0" && exec "$@"', flags.text("workdir"), ...withEnv]
      : withEnv
    const session = sessionOf(flags)
    return yield* attach({ type: "exec", id, argv, session }, session)
  },
}
