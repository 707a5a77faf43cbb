import { createStore } from "zustand/vanilla"
import type { FilteredSecrets, Shared } from "../../../worker/protocol/sharing.ts"
import { nextRequestId, onResponse, sendShare } from "../engine/connection.ts"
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
  /** The requested link and file, or why there is no link. Undefined while they are being made. */
  readonly shared: Pick<Shared, "link" | "refused" | "file"> | undefined
  /** What the secret filter does to them. It stays while the user has turned the filter off. */
  readonly secrets: FilteredSecrets | undefined
  readonly choices: Choices
}

interface Choices {
  readonly withoutNotes: boolean
  readonly keepsSecrets: boolean
}

export const sharing = createStore<Sharing>()(() => ({
  isOpen: false,
  shared: undefined,
  secrets: undefined,
  choices: { withoutNotes: false, keepsSecrets: false },
}))

/** The response to an earlier request was made with other choices. */
let awaitedId: number | undefined

/** Opens the Share dialog, and asks the engine for a link to the current time and view. */
export const share = (): void => shareReplay(undefined)

export function shareReplay(replay: SharedReplay | undefined): void {
  sharing.setState({ isOpen: true, replay })
  requestLink({ withoutNotes: false })
}

/** The first request of a dialog. Secrets are never kept because an earlier dialog kept them. */
export function requestLink({ withoutNotes }: Pick<Choices, "withoutNotes">): void {
  sharing.setState({ secrets: undefined })
  chooseForLink({ withoutNotes, keepsSecrets: false })
}

export function chooseForLink(change: Partial<Choices>): void {
  const { replay, choices: before } = sharing.getState()
  const choices = { ...before, ...change }
  sharing.setState({ shared: undefined, choices })
  awaitedId = nextRequestId()
  const view = { ...viewToShare(), ...(replay && { replay }) }
  sendShare({ id: awaitedId, view, compared: comparedBranch(), ...choices })
}

export const closeSharing = (): void => sharing.setState({ isOpen: false })

onResponse((response) => {
  if (response.type === "shared" && response.id === awaitedId)
    sharing.setState(({ secrets }) => ({ shared: response, secrets: response.secrets ?? secrets }))
  if (response.type === "refused" && response.shared && response.id === awaitedId)
    sharing.setState({ shared: { refused: whyRefused(response.why) } })
  if (response.type === "replaced") closeSharing()
})
