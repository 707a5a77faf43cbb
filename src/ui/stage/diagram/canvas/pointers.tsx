import { useMemo, type ReactNode } from "react"
import { useDisplay } from "../direction.ts"
import { highlight, useHighlight } from "../highlight.ts"
import type { Rect } from "../../../widgets/rect.ts"
import { pathOf } from "../../../widgets/wires/shape.ts"
import { isMenuAction, runSuggestedAction, useSuggestedAction } from "../suggested-action.ts"
import type { Geometry } from "./geometry.ts"
import { calloutLineHeight, placeNotes, type Note, type PlacedNote } from "./notes.ts"
import { Spotlight } from "./spotlight.tsx"

interface Places {
  readonly geometry: Geometry
  /** Where notes may go. */
  readonly bounds: Rect
  readonly highlighted: readonly Rect[]
  readonly rectsOf: (key: string) => readonly Rect[]
}

/** A lesson's suggested action and its callouts, each in a free place. */
export function useNotes({ geometry, bounds, highlighted, rectsOf }: Places): readonly PlacedNote[] {
  const { callouts } = useDisplay()
  const action = useSuggestedAction()
  const opensMenu = useHighlight(isMenuAction)
  return useMemo(() => {
    const noteOn = (type: Note["type"], text: string, [target]: readonly Rect[]): Note[] =>
      target ? [{ type, text, target }] : []
    const all = [
      // A card already has a button for its menu, and a second one beside it would only confuse.
      ...(action && !opensMenu ? noteOn("action", action.label, highlighted) : []),
      ...callouts.flatMap(({ card, text }) => noteOn("callout", text, rectsOf(card))),
    ]
    return placeNotes(all, geometry, bounds)
  }, [action, opensMenu, callouts, highlighted, rectsOf, geometry, bounds])
}

interface Props extends Pick<Places, "bounds" | "highlighted"> {
  readonly notes: readonly PlacedNote[]
}

/** A lesson's spotlight and its notes, in the diagram's coordinates. */
export function Pointers({ notes, bounds, highlighted }: Props): ReactNode {
  const action = useHighlight((state) => state.action)
  const isSpent = useHighlight((state) => state.isSpent)
  // An action on all cards of a kind singles none of them out.
  const isGeneral = action !== undefined && highlighted.length > 1
  return (
    <>
      {!isGeneral && <Spotlight rects={highlighted} bounds={bounds} dims={!action && !isSpent} />}
      {notes.map((note, i) => (
        <div key={`${i} ${note.text}`} data-no-export={note.type === "action" || undefined}>
          {!(isGeneral && note.type === "action") && <LeaderLine note={note} />}
          {note.type === "action" ? <ActionButton note={note} title={action?.line} /> : <Callout note={note} />}
        </div>
      ))}
    </>
  )
}

const boxOf = ({ rect: { x, y, width, height } }: PlacedNote) => ({ left: x, top: y, width, height })

function LeaderLine({ note: { leader } }: { readonly note: PlacedNote }): ReactNode {
  const end = leader.points.at(-1)
  return (
    <svg aria-hidden="true" width="1" height="1" className="absolute z-6 overflow-visible text-accent">
      <path d={pathOf(leader)} fill="none" stroke="currentColor" strokeWidth="1.5" />
      <circle cx={end?.x} cy={end?.y} r="3" fill="currentColor" />
    </svg>
  )
}

function ActionButton({ note, title }: { readonly note: PlacedNote; readonly title: string | undefined }): ReactNode {
  return (
    <button
      type="button"
      title={title}
      className="suggested-action nopan pointer-events-auto absolute z-7 rounded-full bg-accent font-medium whitespace-nowrap text-on-accent"
      style={boxOf(note)}
      onClick={(event) => {
        event.stopPropagation()
        runSuggestedAction(highlight.getState())
      }}
      data-testid="suggested-action"
    >
      {note.text}
    </button>
  )
}

function Callout({ note }: { readonly note: PlacedNote }): ReactNode {
  return (
    <p
      role="note"
      className="appear absolute z-7 grid place-content-center rounded-card border border-accent bg-raised text-body font-medium whitespace-pre text-accent"
      style={{ ...boxOf(note), lineHeight: `${calloutLineHeight}px` }}
      data-testid="callout"
    >
      {note.lines.join("\n")}
    </p>
  )
}
