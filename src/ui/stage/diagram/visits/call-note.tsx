import type { ReactNode } from "react"
import { useWorld } from "../../../cluster/engine/world.ts"
import { lazyComponent } from "../../../widgets/lazy.tsx"

const CallNoteBar = lazyComponent(async () => (await import("./call-note-bar.tsx")).CallNoteBar, { silent: true })

interface Props {
  readonly withOffer?: boolean
  /** The map shows by itself what nothing calls. */
  readonly isOnMap?: boolean
}

/** Says which failures the users' results cannot show. It belongs above every view of those results. */
export function CallNote({ withOffer = false, isOnMap = false }: Props): ReactNode {
  const note = useWorld(({ callNote }) => callNote)
  if (isOnMap && note?.type === "uncalled") return null
  return note && <CallNoteBar note={note} withOffer={withOffer} />
}
