import { useStore } from "zustand"
import { createStore } from "zustand/vanilla"
import { follow, run } from "./connection.ts"
import type { Author, CommandResult } from "./pending-requests.ts"
import { world, worldOpens } from "./world.ts"

/** A kubectl command that ran on the laptop, and its result. */
export interface LoggedCommand {
  readonly id: number
  readonly line: string
  /** The number of lines passed on standard input. */
  readonly stdinLines: number
  /** False if whatever ran it shows the result. */
  readonly hasToast: boolean
  /** Undefined while it is running. */
  readonly finished: CommandResult | undefined
}

const commandsMax = 200

/** The commands that the UI has run, oldest first. */
const log = createStore<{ readonly commands: readonly LoggedCommand[] }>()(() => ({ commands: [] }))

export const useCommands = (): readonly LoggedCommand[] => useStore(log, ({ commands }) => commands)

let count = 0
let usesSlowMotion = true

export const allowSlowMotion = (isAllowed: boolean): void => void (usesSlowMotion = isAllowed)

interface LineOptions extends Author {
  readonly hasToast?: boolean
  readonly isFollowed?: boolean
}

/**
 * Runs a command on the simulated laptop, shows its effects in slow motion and logs its output. Undefined if the
 * cluster is closed first.
 */
export async function runLine(
  line: string,
  stdin?: string,
  { hasToast = true, isFollowed = true, ...author }: LineOptions = {},
): Promise<CommandResult | undefined> {
  const id = ++count
  const stdinLines = stdin === undefined ? 0 : stdin.replace(/\n$/, "").split("\n").length
  log.setState(({ commands }) => ({
    commands: [...commands, { id, line, stdinLines, hasToast, finished: undefined }].slice(-commandsMax),
  }))
  if (!world.getState().booted) await worldOpens()
  const finished = await run(line, stdin, { follow: usesSlowMotion && isFollowed, ...author })
  // A command that was refused has no effects to watch.
  if (finished?.exit && finished.stdout === "") follow(false)
  log.setState(({ commands }) => ({
    commands: finished
      ? commands.map((each) => (each.id === id ? { ...each, finished } : each))
      : commands.filter((each) => each.id !== id),
  }))
  return finished
}

// Empty the command log when another cluster is opened.
world.subscribe((state, before) => {
  if (state.booted !== before.booted && before.booted) log.setState({ commands: [] })
})
