import { Download } from "lucide-react"
import { useState, type ReactNode } from "react"
import { useStore } from "zustand"
import { currentPair } from "../../cluster/engine/compared-branch.ts"
import { replayOf } from "../../cluster/engine/replays.ts"
import { useWorld, world } from "../../cluster/engine/world.ts"
import { comparedBranch } from "../../cluster/sharing/shared-view.ts"
import { downloadSharedFile } from "../../cluster/sharing/shared-file.ts"
import { chooseForLink, sharing } from "../../cluster/sharing/sharing.ts"
import { SharePanel } from "../../learning/share/share-panel.tsx"
import { shareText } from "../../learning/share/share-text.ts"
import { draft } from "../../tools/editor/draft.ts"
import { useDiagramView } from "../../view-state/diagram-view.ts"
import { Button } from "../../widgets/button.tsx"
import { useText } from "../../widgets/text.ts"
import { SecretsChoice } from "./secrets-choice.tsx"

/** Shares the recording of the open cluster, or of two branches that are being compared. */
export function ClusterShare(): ReactNode {
  const t = useText()
  const shared = useStore(sharing, (state) => state.shared)
  const withoutNotes = useStore(sharing, ({ choices }) => choices.withoutNotes)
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
            checked={!withoutNotes}
            onChange={() => chooseForLink({ withoutNotes: !withoutNotes })}
          />
          {t("share>includeNotes")}
        </label>
      )}
      <SecretsChoice />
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
          <SaveClusterButton />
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

export function SaveClusterButton(): ReactNode {
  const t = useText()
  const hasFile = useStore(sharing, ({ shared }) => shared?.file !== undefined)
  if (!hasFile) return null
  return (
    <Button
      icon={Download}
      title={t("share>saveHint")}
      variant="secondary"
      onClick={downloadSharedFile}
      data-testid="save-file"
    >
      {t("share>save")}
    </Button>
  )
}
