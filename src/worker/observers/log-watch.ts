import { containerLog } from "../../machine/containers/log-lines.ts"
import type { Kernel } from "../../core/sim/kernel.ts"

/** A container whose log is watched: its watch key ("logs/default/web-5d7f-x2k/nginx") and its location. */
export interface LogRequest {
  readonly key: string
  /** The name of the Pod's node, which is also the host's name. */
  readonly host: string
  readonly uid: string
  readonly container: string
}

/** The newest lines of a container's log. */
export interface LogLines {
  readonly key: string
  readonly lines: readonly string[]
}

/** Limits on the lines and characters sent. The newest are kept. */
const linesMax = 500
const charactersMax = 32_000

export const logPrefix = "logs/"

/** Reports the logs of containers on a kernel's hosts whenever they change. */
export class LogWatch {
  readonly #kernel: Kernel
  #reported = new Map<string, string>()

  constructor(kernel: Kernel) {
    this.#kernel = kernel
  }

  take(requested: readonly LogRequest[]): readonly LogLines[] {
    const before = this.#reported
    this.#reported = new Map()
    return requested.flatMap(({ key, host: name, uid, container }) => {
      const host = this.#kernel.hosts.find(({ id, spec }) => spec.name === name && this.#kernel.owns(id))
      if (!host) return []
      const lines = newest(containerLog(host, { uid }, container, this.#kernel.setup.epochMicros) ?? [])
      const now = `${uid} ${lines.join("\n")}`
      this.#reported.set(key, now)
      return before.get(key) === now ? [] : [{ key, lines }]
    })
  }
}

function newest(lines: readonly string[]): readonly string[] {
  let characters = 0
  let from = lines.length
  while (from > 0 && lines.length - from < linesMax && characters < charactersMax)
    characters += lines[--from]?.length ?? 0
  return lines.slice(from)
}
