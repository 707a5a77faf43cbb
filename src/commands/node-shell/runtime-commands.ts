// The commands that come with a runtime's package: docker and containerd.
import type { KubeletConfig } from "../../kubernetes/kubelet/node-status/node-status.ts"
import { ignoredSettings } from "../../kubernetes/kubelet/service.ts"
import { isObject } from "../../core/base/json.ts"
import {
  containerdConfigPath,
  defaultContainerdConfig,
  pauseImage,
  runtimePackageKey,
  runtimes,
} from "../../machine/config/runtimes.ts"
import { readLog } from "../../machine/containers/log-lines.ts"
import { dockerDown, unitCondition } from "../../machine/containers/runtime/connection.ts"
import { familiarName } from "../../machine/containers/runtime/errors.ts"
import { imagesIn, podsIn, type RuntimeContainer } from "../../machine/containers/runtime/records.ts"
import { done, type CommandResult } from "../../machine/shell/commands/contract.ts"
import type { Context } from "../../core/sim/types.ts"
import type { TerminalCommand } from "../../machine/terminal/machine.ts"
import { formatAgo, formatSize, table } from "./crictl-table.ts"

const commandNotFound = 127
const shortIdLength = 12
const commandWidth = 20
const columnWidth = 10

/** One line of `docker ps`. cri-dockerd makes a Pod's sandbox a container too. */
interface Listed {
  readonly id: string
  readonly image: string
  readonly command: string
  readonly createdAt: number
  readonly isRunning: boolean
  readonly status: string
  readonly name: string
}

const notSimulated = (what: string): CommandResult =>
  done(1, "", `docker: ${what} is not simulated; use ps [-a] [-q], images [-q] or logs CONTAINER\n`)

/** Whether a command belongs to a package that the node does not have. */
export function isUninstalled(command: string, { disk }: Context): boolean {
  if (command === "docker") return !disk.read(runtimePackageKey("docker-ce"))
  return command === "containerd" && !disk.read(runtimePackageKey("containerd.io"))
}

/** Lists only Docker Engine's own containers and images, whichever runtime the kubelet uses. */
export const docker: TerminalCommand = ([verb = "", ...args], { context }) => {
  if (isUninstalled("docker", context))
    return done(commandNotFound, "", "bash: docker: not on this machine: Docker Engine is not installed, see crictl\n")
  if (verb === "--version" || verb === "-v") return done(0, `Docker version ${runtimes.docker.version}\n`)
  const subcommand = Object.hasOwn(subcommands, verb) ? subcommands[verb] : undefined
  if (!subcommand) return notSimulated(verb === "" ? "the help" : `the command ${verb}`)
  const condition = unitCondition(context, "docker")
  if (condition === "hung") return notSimulated("waiting for a frozen daemon")
  return condition === "running" ? subcommand(args, context) : done(1, "", `${dockerDown}\n`)
}

const upFor = ({ now }: Context, since: number): string => `Up ${formatAgo(now - since).replace(/ ago$/, "")}`

function statusOf(
  { state, exitCode, createdAt, startedAt = createdAt, finishedAt = createdAt }: RuntimeContainer,
  context: Context,
): string {
  if (state === "running") return upFor(context, startedAt)
  return state === "created" ? "Created" : `Exited (${exitCode}) ${formatAgo(context.now - finishedAt)}`
}

function commandOf({ process }: RuntimeContainer, { processes }: Context): string {
  const config = processes.find(({ id }) => id === process)?.config
  const command = isObject(config) && Array.isArray(config["argv"]) ? config["argv"].join(" ") : ""
  return command.length > commandWidth ? `${command.slice(0, commandWidth - 1)}…` : command
}

const containersOf = (context: Context): readonly Listed[] =>
  podsIn(context.disk, "docker")
    .flatMap(([uid, { sandboxes, containers }]): readonly Listed[] => {
      const pod = `${sandboxes[0]?.name}_${sandboxes[0]?.namespace}_${uid}`
      return [
        ...containers.map((container) => ({
          id: container.id.replace("docker://", ""),
          image: familiarName(container.image),
          command: commandOf(container, context),
          createdAt: container.createdAt,
          isRunning: container.state === "running",
          status: statusOf(container, context),
          name: `k8s_${container.name}_${pod}_${container.restartCount}`,
        })),
        ...sandboxes.map(({ id, ready, createdAt, attempt }) => ({
          id,
          image: pauseImage,
          command: "/pause",
          createdAt,
          isRunning: ready,
          status: ready ? upFor(context, createdAt) : "Exited (0)",
          name: `k8s_POD_${pod}_${attempt}`,
        })),
      ]
    })
    .toSorted((a, b) => b.createdAt - a.createdAt)

const lines = (words: readonly string[]): CommandResult => done(0, words.map((word) => `${word}\n`).join(""))

function ps(args: readonly string[], context: Context): CommandResult {
  const other = args.find((arg) => !/^(-[aq]+|--all|--quiet)$/.test(arg))
  if (other !== undefined) return notSimulated(`ps ${other}`)
  const [all, quiet] = [/^-q?a|--all/, /^-a?q|--quiet/].map((flag) => args.some((arg) => flag.test(arg)))
  const found = containersOf(context).filter(({ isRunning }) => all || isRunning)
  if (quiet) return lines(found.map(({ id }) => id.slice(0, shortIdLength)))
  const rows = found.map(({ id, image, command, createdAt, status, name }) => [
    id.slice(0, shortIdLength),
    image,
    JSON.stringify(command),
    formatAgo(context.now - createdAt),
    status,
    "",
    name,
  ])
  const head = ["CONTAINER ID", "IMAGE", "COMMAND", "CREATED", "STATUS", "PORTS", "NAMES"]
  return done(0, table([head, ...rows], columnWidth))
}

function images(args: readonly string[], { disk }: Context): CommandResult {
  const other = args.find((arg) => arg !== "-q" && arg !== "--quiet")
  if (other !== undefined) return notSimulated(`images ${other}`)
  const rows = imagesIn(disk, "docker").map(([full, { digest, sizeBytes }]) => [
    familiarName(full).replace(/(@.*|:[^/:]+)$/, ""),
    /^[^@]*:([^/:@]+)$/.exec(full)?.[1] ?? "<none>",
    digest.replace("sha256:", "").slice(0, shortIdLength),
    "N/A",
    formatSize(sizeBytes),
  ])
  if (args.length > 0) return lines(rows.map(([, , id = ""]) => id))
  return done(0, table([["REPOSITORY", "TAG", "IMAGE ID", "CREATED", "SIZE"], ...rows], columnWidth))
}

function logs(args: readonly string[], context: Context): CommandResult {
  const [requested = ""] = args
  if (args.length !== 1 || requested.startsWith("-")) return notSimulated("this form of logs")
  if (requested === "") return done(1, "", "invalid container name or ID: value is empty\n")
  const [found, another] = containersOf(context).filter(
    ({ id, name }) => name === requested || id.startsWith(requested),
  )
  if (another) return done(1, "", `Error response from daemon: multiple IDs found with provided prefix: ${requested}\n`)
  if (!found) return done(1, "", `Error response from daemon: No such container: ${requested}\n`)
  return done(0, readLog(context.disk, `docker://${found.id}`, context.epochMicros, {}).text)
}

const subcommands: Readonly<Record<string, (args: readonly string[], context: Context) => CommandResult>> = {
  ps,
  images,
  logs,
}

export const containerdCommand: TerminalCommand = (args, { context }) => {
  if (isUninstalled("containerd", context)) return done(commandNotFound, "", "bash: containerd: command not found\n")
  return args.join(" ") === "config default"
    ? done(0, defaultContainerdConfig)
    : done(1, "", "containerd: only `containerd config default` is simulated; start the daemon with systemctl\n")
}

const configPaths: ReadonlyMap<string, string> = new Map([
  ["containerd", containerdConfigPath],
  ["crio", "/etc/crio/crio.conf"],
  ["docker", "/etc/docker/daemon.json"],
])

/** A note to print when the kubelet or a runtime is started with settings that it ignores; "" if there are none. */
export function ignoredSettingsNote(context: Context, unit: string): string {
  const { disk, machines, host } = context
  const kubelet = unit === "kubelet" && machines[host - 1]?.spec.units.find(({ name }) => name === unit)
  if (kubelet)
    return ignoredSettings(context, kubelet.config as KubeletConfig)
      .map((line) => `systemctl: the kubelet's ${line}\n`)
      .join("")
  const path = configPaths.get(unit)
  const text = path === undefined ? undefined : disk.read(path)
  if (typeof text !== "string") return ""
  const defaults = defaultContainerdConfig.split("\n")
  const isIgnored = (line: string): boolean => !/^(#|disabled_plugins\b)/.test(line) && !defaults.includes(line)
  return text.split("\n").some((line) => isIgnored(line.trim()))
    ? `systemctl: ${path} has settings that are not simulated and have no effect\n`
    : ""
}
