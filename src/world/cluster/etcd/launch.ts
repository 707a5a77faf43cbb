// Starts etcd with flags, either in a container or as a systemd service.
import { baseName } from "../../../core/base/base-name.ts"
import { formatMicroTime, type Instant, instantAt } from "../../../core/base/instant.ts"
import { fail } from "../../../machine/config/startup.ts"
import { commandLine, loadedUnitFiles } from "../../../machine/config/systemd.ts"
import { layerOf } from "../../../machine/containers/files/disk-layout.ts"
import { normalizePath } from "../../../machine/containers/files/filesystem.ts"
import { locationOf } from "../../../machine/containers/files/mounts.ts"
import { fileOf, type ProcessConfig, writeOutput } from "../../../machine/containers/programs/contract.ts"
import type { LogLine } from "../../../kubernetes/etcd/log-line.ts"
import { logService } from "../../../machine/containers/host/journal.ts"
import { ownAddress } from "../../../machine/net/host-network.ts"
import { absolute } from "../../../machine/shell/index.ts"
import type { Context } from "../../../core/sim/types.ts"

/** etcd's container; undefined for a service. */
export type Launch = ProcessConfig | undefined

const unit = "etcd"

export function commandOf(context: Context, launch: Launch): Pick<ProcessConfig, "argv" | "env"> {
  if (launch && launch.address !== ownAddress(context)) fail("an etcd member outside the host network is not simulated")
  if (launch) return launch
  const argv = commandLine(context, unit)
  if (!argv.ok) fail(argv.error)
  const [executable = ""] = argv.value
  if (baseName(executable) !== unit) fail(`Failed at step EXEC spawning ${executable}: No such file or directory`)
  if (loadedUnitFiles(context, unit).some(({ text }) => /^Environment/m.test(text)))
    print(context, launch, "a unit's ETCD_ variables are not simulated: give flags in ExecStart")
  return { argv: argv.value, env: {} }
}

export function readFile(context: Context, launch: Launch, path: string): string | undefined {
  const file = launch ? fileOf(context, launch, normalizePath(path)) : context.disk.read(normalizePath(path))
  return typeof file === "string" ? file : undefined
}

/** Where a directory is on the machine's disk. In a container and outside its volumes, it is lost with the container. */
export function onHost(launch: Launch, path: string): string {
  const inside = normalizePath(absolute(launch?.directory ?? "/", path))
  if (!launch) return inside
  const place = locationOf(launch.mounts, inside, () => undefined)
  if (place.type === "files" || place.readOnly)
    fail(`cannot access data directory: open ${path}/.touch: read-only file system`)
  return place.type === "disk" ? normalizePath(place.key) : layerOf(launch.container) + inside
}

/** Writes a line to the container's log or to the journal. */
export function print(context: Context, launch: Launch, text: string): void {
  if (launch) writeOutput(context, launch, `${text}\n`)
  else logService(context, unit, "plain", text)
}

export function printLog(context: Context, launch: Launch, { level, msg, fields }: LogLine): void {
  const ts = formatMicroTime(instantAt(context.epochMicros as Instant, context.now))
  print(context, launch, JSON.stringify({ level, ts, msg, ...fields }))
}
