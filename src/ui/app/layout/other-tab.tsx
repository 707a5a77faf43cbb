import { useEffect, type ReactNode } from "react"
import { useStore } from "zustand"
import { navigate, navigation } from "../../navigation/navigate.ts"
import { refreshClusters, useSavedClusters } from "../../cluster/saving/cluster-list.ts"
import { clusterName } from "../../cluster/saving/label.ts"
import { useText } from "../../widgets/text.ts"
import { Button, ButtonRow } from "../../widgets/button.tsx"
import { Waiting } from "../../widgets/waiting.tsx"
import type { OtherTabScreen } from "../../navigation/screen.ts"

/** Offers to continue the work of another tab in this one. */
export function OtherTab({ cluster, reason, newRun }: OtherTabScreen): ReactNode {
  const t = useText()
  const saved = useSavedClusters(({ clusters }) => clusters.find(({ id }) => id === cluster))
  const isWaiting = useStore(navigation, ({ pending }) => pending !== undefined)
  useEffect(() => void refreshClusters(), [cluster])
  return (
    <section className="mx-auto grid max-w-xl gap-3 px-4 py-16 lesson-text" data-testid="other-tab">
      <h2 className="text-xl font-semibold">{t("share>otherTab>title")}</h2>
      {saved && <p className="font-medium wrap-anywhere">{clusterName(t, saved)}</p>}
      <p role="alert">{t(`share>otherTab>${reason}`)}</p>
      <ButtonRow>
        <Button
          variant="primary"
          disabled={isWaiting}
          onClick={() => void navigate({ type: "take-over", id: cluster })}
        >
          {t("share>otherTab>takeOver")}
        </Button>
        {newRun && <Button onClick={() => void navigate(newRun)}>{t("share>otherTab>newRun")}</Button>}
      </ButtonRow>
      {isWaiting && <Waiting text={t("share>otherTab>waiting")} className="text-muted" />}
    </section>
  )
}
