// What the commands of `docker` and `podman` have in common. The two differ only in their output.
import { printError } from "../../machine/command-kit/effects.ts"
import type { Flag, Flags } from "../../machine/command-kit/flags.ts"
import type { NetworkRun } from "../../machine/terminal/network/effects.ts"

export type ToolName = "docker" | "podman"

export interface Call {
  readonly tool: ToolName
  readonly args: readonly string[]
  readonly flags: Flags
  /** All of its standard input, for the commands that read it before they start. */
  readonly stdin: string | undefined
}

export interface Command {
  /** The first is the usual one: ["ps", "container ls"]. */
  readonly names: readonly string[]
  readonly usage: string
  readonly summary: string
  /** The minimum and maximum number of arguments. */
  readonly args: readonly [number, number]
  readonly flags: readonly Flag[]
  /** Its flags end at the first argument, because a command line for the container follows. */
  readonly takesCommand?: true
  /** Returns the exit code. */
  run(call: Call): NetworkRun<number>
}

/** Ends a command. `message` is Docker's text; Podman's differs only if `podman` is given. */
export class Failure extends Error {
  readonly code: number
  readonly podman: string | undefined

  constructor(message: string, { code = 1, podman }: { readonly code?: number; readonly podman?: string } = {}) {
    super(message)
    this.code = code
    this.podman = podman
  }
}

const daemonPrefix = "Error response from daemon: "

export const daemonError = (message: string, podman?: string): Failure =>
  new Failure(daemonPrefix + message, podman === undefined ? {} : { podman })

/** Prints a failure and returns its exit code. Rethrows any other exception. */
export function* report(tool: ToolName, error: unknown): NetworkRun<number> {
  if (!(error instanceof Failure)) throw error
  const text = tool === "docker" ? error.message : `Error: ${error.podman ?? error.message.replace(daemonPrefix, "")}`
  yield* printError(`${text}\n`)
  return tool === "podman" && error.code === 1 ? 125 : error.code
}

/** Acts on each argument, and goes on after a failure. */
export function* forEachArgument({ tool, args }: Call, act: (name: string) => NetworkRun<void>): NetworkRun<number> {
  let code = 0
  for (const name of args) {
    try {
      yield* act(name)
    } catch (error) {
      code = yield* report(tool, error)
    }
  }
  return code
}

/** Defines a flag from its names: "detach,d". */
export function flag(names: string, type: Flag["type"] = "bool"): Flag {
  const [name = "", short] = names.split(",")
  return { name, type, ...(short ? { short } : {}) }
}

/** Splits "NAME=value" at its first equals sign. */
export function splitAssignment(text: string): readonly [name: string, value: string | undefined] {
  const equals = text.indexOf("=")
  return equals < 0 ? [text, undefined] : [text.slice(0, equals), text.slice(equals + 1)]
}
