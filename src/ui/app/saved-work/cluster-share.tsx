import { Download } from "lucide-react"
import { useState, type ReactNode } from "react"
import { useStore } from "zustand"
import type { Json } from "../../../core/base/json.ts"
import { withoutNotes } from "../../../worker/protocol/lecture.ts"
import { currentPair } from "../../cluster/engine/compared-branch.ts"
import { replayOf } from "../../cluster/engine/replays.ts"
import { useWorld, world } from "../../cluster/engine/world.ts"
import { saveCluster } from "../../cluster/saving/save.ts"
import { comparedBranch } from "../../cluster/sharing/shared-view.ts"
import { requestLink, sharing } from "../../cluster/sharing/sharing.ts"
import { SharePanel } from "../../learning/share/share-panel.tsx"
import { shareText } from "../../learning/share/share-text.ts"
import { download } from "../../platform/download.ts"
import { draft } from "../../tools/editor/draft.ts"
import { useDiagramView } from "../../view-state/diagram-view.ts"
import { Button } from "../../widgets/button.tsx"
import { useText } from "../../widgets/text.ts"

interface Props {
  /** Whether a lecture's notes are included. */
  readonly includesNotes: boolean
  readonly setIncludesNotes: (includesNotes: boolean) => void
}

/** Shares the recording of the open cluster, or of two branches that are being compared. */
export function ClusterShare({ includesNotes, setIncludesNotes }: Props): ReactNode {
  const t = useText()
  const shared = useStore(sharing, (state) => state.shared)
  const hasMoments = useWorld(({ moments }) => moments.length > 0)
  const hasNotes = useWorld(({ moments }) => moments.some(({ notes }) => notes))
  const view = useDiagramView((state) => state.view)
  const [omitted] = useState(omissions)
  const isComparison = comparedBranch() !== undefined
  const isReplay = useStore(sharing, ({ replay }) => replay !== undefined)
  const hint = isComparison ? shareText("comparison") : t(isReplay ? "share>hintWithReplay" : "share>hint")
  return (
    <>
      <p className="text-muted">{hasMoments ? t("share>hintWithMoments") : hint}</p>
      {hasNotes && (
        <label className="flex items-center gap-2">
          <input
            type="checkbox"
            checked={includesNotes}
            onChange={() => {
              setIncludesNotes(!includesNotes)
              requestLink({ withoutNotes: includesNotes })
            }}
          />
          {t("share>includeNotes")}
        </label>
      )}
      {shared ? (
        <SharePanel
          link={
            shared.link === undefined
              ? { refused: t("share>tooLong", { refused: shared.refused ?? "" }) }
              : `#${shared.link}`
          }
          embed={{ ...(view !== "cluster" && { view }), ...(isComparison && { panes: "none" }) }}
          notes={omitted}
        >
          <SaveClusterButton includesNotes={includesNotes} />
        </SharePanel>
      ) : (
        <p className="text-muted">{t("share>making")}</p>
      )}
    </>
  )
}

/** What the user has, and the link does not. */
function omissions(): readonly (string | false)[] {
  const state = world.getState()
  const { first, others } = currentPair()
  const compared = comparedBranch()
  const isIncluded = (id: number): boolean => id === compared || state.moments.some(({ branch }) => branch === id)
  return [
    others.some(({ id }) => !isIncluded(id)) && shareText("omitted>branches"),
    first !== undefined &&
      first.end > state.now &&
      compared === undefined &&
      !isIncluded(first.id) &&
      shareText("omitted>future"),
    compared !== undefined && Boolean(replayOf(state)?.warnings.length) && shareText("omitted>warnings"),
    state.moments.length > 0 && shareText("omitted>moments"),
    draft.getState().text.trim() !== "" && shareText("omitted>editor"),
    shareText("omitted>terminal"),
  ]
}

export function SaveClusterButton({ includesNotes }: Pick<Props, "includesNotes">): ReactNode {
  const t = useText()
  return (
    <Button
      icon={Download}
      title={t("share>saveHint")}
      variant="secondary"
      onClick={() => void saveFile(includesNotes)}
      data-testid="save-file"
    >
      {t("share>save")}
    </Button>
  )
}

async function saveFile(includesNotes: boolean): Promise<void> {
  const session = await saveCluster()
  if (!session) return
  const file = includesNotes ? session : withoutNotes(session)
  download(`orrery-${session.seed}-${Math.floor(session.now / 1e6)}s.json`, file as unknown as Json)
}
