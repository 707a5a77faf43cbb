import { goJsonOfTypeIndented } from "../../../core/api/go-json.ts"
import { formatMicroTime, instant } from "../../../core/base/instant.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import { print, printError } from "../../../machine/command-kit/effects.ts"
import { isRestarting, isRunning, type LocalContainer } from "../../../machine/containers/daemon/records.ts"
import type { ImageContent } from "../../../machine/containers/images/content-types.ts"
import { configOf, diskBytes } from "../../../machine/containers/images/content.ts"
import type { NetworkRun } from "../../../machine/terminal/network/effects.ts"
import { flag, type Call, type Command, type ToolName } from "../cli.ts"
import { render } from "../format.ts"
import type { LocalImage } from "../image-store.ts"
import { displayName, findContainer, findImage, shortId } from "../names.ts"
import { onLaptop, type Clock } from "../operations.ts"
import { argvOfContainer, stateOf } from "./containers.ts"
import { createdAtOf } from "./images.ts"
import { layerDigestsOf } from "./transfer.ts"

const setOf = (keys: readonly string[]): JsonObject | null =>
  keys.length > 0 ? Object.fromEntries(keys.map((key) => [key, {}])) : null

/** The `config` of the OCI image specification. */
export function configJson(content: ImageContent): JsonObject {
  const { user, exposedPorts, env, cmd, volumes, workingDir, entrypoint, labels } = configOf(content)
  return {
    User: user,
    ExposedPorts: setOf(exposedPorts),
    Env: Object.entries(env).map((entry) => entry.join("=")),
    Cmd: cmd.length > 0 ? cmd : null,
    Volumes: setOf(volumes),
    WorkingDir: workingDir,
    Entrypoint: entrypoint.length > 0 ? entrypoint : null,
    Labels: labels,
  }
}

const imageJson = (tool: ToolName, { id, content, tags, digests }: LocalImage, clock: Clock): JsonObject => ({
  Id: id,
  RepoTags: tags.map((name) => displayName(tool, name)),
  RepoDigests: digests.map((name) => displayName(tool, name)),
  Created: formatMicroTime(instant(createdAtOf(content, clock))),
  Config: configJson(content),
  Architecture: "amd64",
  Os: "linux",
  Size: diskBytes(content),
  RootFS: { Type: "layers", Layers: layerDigestsOf(content) },
})

function containerJson(container: LocalContainer, { epoch }: Clock): JsonObject {
  const { id, name, runtime, content, mounts, network = "bridge", restartPolicy } = container
  const address = network === "bridge" ? container.address : ""
  const time = (at?: number): string =>
    at === undefined || at < 0 ? "0001-01-01T00:00:00Z" : formatMicroTime(instant(epoch + at))
  const [path = "", ...args] = argvOfContainer(container)
  const running = isRunning(container)
  const ports = (running ? container.published : []).map(({ containerPort, protocol, hostIP, hostPort }) => [
    `${containerPort}/${protocol}`,
    [{ HostIp: hostIP || "0.0.0.0", HostPort: String(hostPort) }],
  ])
  return {
    Id: id,
    Created: time(runtime.createdAt),
    Path: path,
    Args: args,
    State: {
      Status: stateOf(container),
      Running: running || isRestarting(container),
      Restarting: isRestarting(container),
      OOMKilled: false,
      ExitCode: running ? 0 : runtime.exitCode,
      Error: stateOf(container) === "created" ? runtime.message : "",
      StartedAt: time(runtime.startedAt),
      FinishedAt: time(runtime.finishedAt),
    },
    Image: container.imageId,
    Name: `/${name}`,
    RestartCount: container.restarts?.count ?? 0,
    HostConfig: {
      NetworkMode: network,
      RestartPolicy: { Name: restartPolicy?.name ?? "no", MaximumRetryCount: restartPolicy?.retriesMax ?? 0 },
      ...(container.hasInit && { Init: true }),
      AutoRemove: container.autoRemove,
      ReadonlyRootfs: container.readOnly,
    },
    Mounts: mounts.map((each) => ({
      Source: "from" in each ? each.from : "",
      Destination: each.path,
      RW: !each.readOnly,
    })),
    Config: { Hostname: container.hostName ?? shortId(id), ...configJson(content), Image: container.imageName },
    NetworkSettings: {
      Ports: Object.fromEntries(ports),
      IPAddress: address,
      Networks: network.startsWith("container:") ? {} : { [network]: { IPAddress: address } },
    },
  }
}

function* inspectObjects({ tool, args, flags }: Call, type: string): NetworkRun<number> {
  const clock = yield* onLaptop("clock")
  const objects: JsonObject[] = []
  const missing: string[] = []
  for (const name of args) {
    const container = type === "image" ? undefined : yield* findContainer(name)
    const found = type === "container" ? undefined : yield* findImage(tool, name)
    if (container) objects.push(containerJson(container, clock))
    else if (found) objects.push(imageJson(tool, found.image, clock))
    else missing.push(`Error: No such ${type}: ${name}\n`)
  }
  const format = flags.text("format")
  yield* print(
    format ? objects.map((each) => `${render(format, each)}\n`).join("") : `${goJsonOfTypeIndented(objects)}\n`,
  )
  yield* printError(missing.join(""))
  return missing.length > 0 ? 1 : 0
}

const inspect = (name: string, summary: string, type: string): Command => ({
  names: [name],
  usage: "NAME|ID [NAME|ID...]",
  summary,
  args: [1, Infinity],
  flags: [flag("format,f", "text"), flag("type", "text")],
  run: (call) => inspectObjects(call, call.flags.text("type", type)),
})

export const inspectCommands: readonly Command[] = [
  inspect("inspect", "Print the details of containers or images as JSON", "object"),
  inspect("image inspect", "Print the details of images", "image"),
  inspect("container inspect", "Print the details of containers", "container"),
]
