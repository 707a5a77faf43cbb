import type { ReactNode } from "react"
import { useWorld } from "../../../cluster/engine/world.ts"
import { lazyComponent } from "../../../widgets/lazy.tsx"

const CallNoteBar = lazyComponent(async () => (await import("./call-note-bar.tsx")).CallNoteBar, { silent: true })

/** Says which failures the users' results cannot show. It belongs above every view of those results. */
export function CallNote({ withOffer = false }: { readonly withOffer?: boolean }): ReactNode {
  const note = useWorld(({ callNote }) => callNote)
  return note && <CallNoteBar note={note} withOffer={withOffer} />
}
