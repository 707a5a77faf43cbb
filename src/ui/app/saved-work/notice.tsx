import { useWorld } from "../../cluster/engine/world.ts"
import { useText } from "../../widgets/text.ts"
import { useDelayedFlag } from "../../platform/use-delayed-flag.ts"
import { clockText } from "../../platform/time.ts"
import { downloadBackup } from "./open-file.ts"
import { useStore } from "zustand"
import { openCluster, restartLesson } from "../../navigation/links.ts"
import { navigate, useScreen } from "../../navigation/navigate.ts"
import { awaitedIncident } from "../../navigation/screen.ts"
import { useCurrentCluster } from "../../cluster/saving/current-cluster.ts"
import { dismissNotice, shownNotice, type Notice } from "../../cluster/saving/notices.ts"
import { isAwaitingEngine } from "../../cluster/opening/with-previews.ts"
import { ConfirmButton } from "../../widgets/confirm-button.tsx"
import { DismissButton } from "../../widgets/dismiss-button.tsx"

/** The notices about work that may be lost. */
const offersBackup: ReadonlySet<Notice["say"]> = new Set([
  "evictable",
  "unopened",
  "full",
  "memory",
  "editorUnsaved",
  "progressUnsaved",
])

const button = "shrink-0 rounded px-2 py-1 font-medium text-accent hover:bg-hover"

/** The notice about opening or saving a cluster. It stays until dismissed, so it has a row of its own. */
export function SavedClusterNotice() {
  const t = useText()
  const notice = useStore(shownNotice)
  if (!notice) return null
  const { say, values, back, takeOver, restart } = notice
  const words = t(`share>notice>${say}`, { ...values })
  return (
    <div
      role="alert"
      className="appear flex shrink-0 flex-wrap items-center justify-center gap-x-2 border-b border-line bg-surface py-1 pr-1 pl-3"
      data-testid="keep-notice"
    >
      <span className="max-w-max min-w-0 grow basis-60 break-words">{words}</span>
      {offersBackup.has(say) && (
        <button type="button" className={button} onClick={() => void downloadBackup()}>
          {t("savedWork>downloadBackup")}
        </button>
      )}
      {takeOver !== undefined && (
        <button type="button" className={button} onClick={() => void navigate({ type: "take-over", id: takeOver })}>
          {t("share>notice>takeOver")}
        </button>
      )}
      {restart !== undefined && (
        <ConfirmButton
          variant="secondary"
          question={t("lesson>confirmRestart")}
          onConfirm={() => (dismissNotice(), restartLesson(restart))}
        >
          {t("lesson>again")}
        </ConfirmButton>
      )}
      {back !== undefined && (
        <button type="button" className={button} onClick={() => openCluster(back)} data-testid="keep-back">
          {t("share>notice>back")}
        </button>
      )}
      <DismissButton label={t("share>notice>dismiss")} onClick={dismissNotice} />
    </div>
  )
}

/** Progress is shown only if a replay takes longer than this. */
const delayMillis = 500

export function OpeningProgress() {
  const t = useText()
  const until = useCurrentCluster((state) => state.until)
  const now = useWorld((state) => state.now)
  const epoch = useWorld(({ booted }) => booted?.epochMicros ?? 0)
  const isLoadingEngine = useStore(isAwaitingEngine)
  const label = t(isLoadingEngine ? "share>loadingEngine" : "share>preparing")
  // The recording of another engine is retimed first, so its length is not known at once.
  const isOpening = useCurrentCluster((state) => state.isBeingReplaced) || isLoadingEngine || until !== undefined
  const late = useDelayedFlag(isOpening, delayMillis)
  // An incident's pane shows its own progress.
  const isIncident = useScreen(awaitedIncident) !== undefined
  if (!isOpening || !late || isIncident) return null
  return (
    <div className="floating appear mt-1.5 flex items-center gap-2 px-3 py-1" data-testid="opening">
      <p className="text-small">
        {until === undefined
          ? label
          : t("share>running", { until: clockText(epoch, until), now: clockText(epoch, now) })}
      </p>
      <progress
        className="h-1.5 w-16 shrink-0 accent-accent"
        {...(until !== undefined && { max: Math.max(1, until), value: Math.min(now, until) })}
        aria-hidden="true"
      />
    </div>
  )
}
