import { createStore } from "zustand/vanilla"
import type { CommandReport } from "../../worker/protocol/coach.ts"

/** Where a terminal tab's input goes. */
export interface Activity {
  /** Set while the tab is logged in to another machine, or runs a shell in a container. */
  readonly inside?: CommandReport["inside"]
  /** The machine of the ssh session. */
  readonly sshHost?: string | undefined
  /** Whether a command runs at the innermost prompt. */
  readonly isBusy: boolean
}

/** The activity of each terminal tab, by its id. */
export const activities = createStore<Readonly<Record<string, Activity>>>()(() => ({}))

const idle: Activity = { isBusy: false }

export const activityOf = (tab: string): Activity => activities.getState()[tab] ?? idle

export interface LatestCommand {
  readonly tab: string
  readonly line: string
  /** The end of its output so far. It is empty once the command has been interrupted. */
  readonly output: string
  readonly hasEnded: boolean
}

/** The command that was started last, in any tab. */
export const latestCommand = createStore<LatestCommand>()(() => ({ tab: "", line: "", output: "", hasEnded: true }))

export const setTabActivity = (tab: string, activity: Activity): void => activities.setState({ [tab]: activity })

export function updateLatestCommand(tab: string, change: Partial<LatestCommand>): void {
  if (latestCommand.getState().tab === tab) latestCommand.setState(change)
}

export const startLatestCommand = (tab: string, line: string): void =>
  latestCommand.setState({ tab, line, output: "", hasEnded: false })
