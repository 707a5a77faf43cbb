import { createStore } from "zustand/vanilla"
import { onResponse, sendShare } from "../engine/connection.ts"
import { whyRefused } from "../engine/refusal.ts"
import { comparedBranch, viewToShare } from "./shared-view.ts"

/** A part of the recording, from a time to its end, with the diagram that shows it best. */
export type SharedReplay = {
  readonly from: number
  readonly speed: number
  readonly show: readonly string[]
  readonly exclude: readonly string[]
}

interface Sharing {
  /** Whether the Share dialog is open. */
  readonly isOpen: boolean
  /** What the link plays when it opens, if anything. */
  readonly replay?: SharedReplay | undefined
  /** The requested link, or why there is none. */
  readonly shared: { readonly link?: string; readonly refused?: string } | undefined
}

export const sharing = createStore<Sharing>()(() => ({ isOpen: false, shared: undefined }))

/** Opens the Share dialog, and asks the engine for a link to the current time and view. */
export const share = (): void => shareReplay(undefined)

export function shareReplay(replay: SharedReplay | undefined): void {
  sharing.setState({ isOpen: true, replay })
  requestLink({ withoutNotes: false })
}

export function requestLink({ withoutNotes }: { readonly withoutNotes: boolean }): void {
  sharing.setState({ shared: undefined })
  const { replay } = sharing.getState()
  sendShare({ ...viewToShare(), ...(replay && { replay }) }, withoutNotes, comparedBranch())
}

export const closeSharing = (): void => sharing.setState({ isOpen: false })

onResponse((response) => {
  if (response.type === "shared") sharing.setState({ shared: response })
  if (response.type === "refused" && response.shared)
    sharing.setState({ shared: { refused: whyRefused(response.why) } })
  if (response.type === "replaced") closeSharing()
})
