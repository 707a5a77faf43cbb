// The daemon's containers, on the laptop's disk. Each is a Pod of one container to the runtime, with its ID as the UID.
import { prefixEnd } from "../../../core/base/table.ts"
import type { PortMapping } from "../../net/host-network.ts"
import type { Disk, ReadableDisk } from "../../../core/sim/types.ts"
import { podIn, type RuntimeContainer } from "../runtime/records.ts"
import type { ContainerSpec } from "./protocol.ts"

export interface ContainerRecord extends ContainerSpec {
  readonly id: string
  /** Its ports while it runs. */
  readonly published: readonly PortMapping[]
  /** What its restart policy has done since a user last started it. */
  readonly restarts?: Restarts | undefined
}

export interface Restarts {
  readonly count: number
  /** The latest delay before a restart. */
  readonly delayMicros: number
  /** "stopped" means by a user. */
  readonly status: "waiting" | "started" | "stopped"
}

export interface LocalContainer extends ContainerRecord {
  readonly runtime: RuntimeContainer
  /** Empty unless it runs. */
  readonly address: string
}

export const containerKey = (id: string): string => `docker/containers/${id}`

export function containerIn(disk: ReadableDisk, id: string): LocalContainer | undefined {
  const record = disk.read(containerKey(id)) as ContainerRecord | undefined
  const { containers, sandboxes } = podIn(disk, id, "docker")
  const [runtime] = containers
  return record && runtime && { ...record, runtime, address: sandboxes[0]?.ready ? sandboxes[0].ip : "" }
}

/** Newest first. */
export const containersIn = (disk: ReadableDisk): readonly LocalContainer[] =>
  Array.from(disk.entries(containerKey(""), prefixEnd(containerKey(""))))
    .flatMap(([, record]) => containerIn(disk, (record as ContainerRecord).id) ?? [])
    .toSorted((a, b) => b.runtime.createdAt - a.runtime.createdAt)

export const isRunning = ({ runtime }: LocalContainer): boolean => runtime.state === "running"

/** Whether it has exited and waits for its restart policy to start it again. */
export const isRestarting = ({ restarts }: LocalContainer): boolean => restarts?.status === "waiting"

/** Counts the `docker` and `podman` commands that have ended, so that a failed test of a goal is repeated after one. */
export const commandCountKey = "docker/command-count"

export const commandCountIn = (disk: Disk): number => (disk.read(commandCountKey) as number | undefined) ?? 0
