import { useState, type ReactNode } from "react"
import { sentencesText } from "../../../../messages/path-text.ts"
import { leadingTrack, type GateName, type Track } from "../../../../worker/protocol/path.ts"
import { EvidenceCards } from "../../../widgets/path/evidence-cards.tsx"
import { Tracks } from "../../../widgets/path/tracks.tsx"

interface Choice {
  readonly track: string
  readonly gate: GateName
}

/**
 * One track for each command of a panel. A gate's sentence and evidence appear only when the reader chooses it, because
 * the panel stands beside tasks whose answer they would be.
 */
export function TriedTracks({ tracks }: { readonly tracks: readonly Track[] }): ReactNode {
  const [choice, setChoice] = useState<Choice>()
  const chosenTrack = tracks.find(({ id }) => id === choice?.track)
  const chosen = chosenTrack?.gates.find(({ name, state }) => name === choice?.gate && state !== "unreached")
  const track = (chosen && chosenTrack) ?? leadingTrack({ tracks })
  if (!track) return null
  return (
    <div className="path" dir="ltr" data-testid="tried-tracks">
      {[...new Set(tracks.map(({ subject }) => subject))].map((subject) => (
        <Tracks
          key={subject}
          {...{ subject, track }}
          gate={chosen}
          tracks={tracks.filter((each) => each.subject === subject)}
          isMarked={chosen !== undefined}
          onChoose={({ id }, each) => setChoice(each === chosen ? undefined : { track: id, gate: each.name })}
        />
      ))}
      <p className="wrap-anywhere" aria-live="polite">
        {chosen && sentencesText(chosen)}
      </p>
      {chosen?.evidence && <EvidenceCards evidence={chosen.evidence} />}
    </div>
  )
}
