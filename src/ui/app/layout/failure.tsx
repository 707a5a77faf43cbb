import { OctagonAlert } from "lucide-react"
import { failedDownloadIn, type Download } from "../../../worker/protocol/downloads.ts"
import type { Failed } from "../../../worker/protocol/protocol.ts"
import { useWorld, dismissRefusal, refuse } from "../../cluster/engine/world.ts"
import { downloadSharedFile } from "../../cluster/sharing/shared-file.ts"
import { requestLink, sharing } from "../../cluster/sharing/sharing.ts"
import { waitUntil } from "../../platform/wait-until.ts"
import { isEmbedded } from "../../platform/is-embedded.ts"
import { download } from "../../platform/download.ts"
import { restartBeforeFailure, tryAgain } from "../../cluster/opening/restart.ts"
import { useText } from "../../widgets/text.ts"
import { Facts } from "../../widgets/section.tsx"
import { Button } from "../../widgets/button.tsx"
import { DismissButton } from "../../widgets/dismiss-button.tsx"

/** Explains why the simulation has stopped, and how to continue. */
export function Failure() {
  const t = useText()
  const failed = useWorld((state) => state.failed)
  if (!failed) return null
  const download = failedDownloadIn(failed.message)
  return (
    <div
      role="alert"
      className="absolute inset-0 z-30 flex items-center justify-center overflow-y-auto bg-canvas/85 p-4"
      data-testid="failure"
    >
      <div className="floating max-w-lg p-5">
        <h2 className="flex items-center gap-2 text-[15px] font-semibold">
          <OctagonAlert size={18} aria-hidden="true" className="text-failed" />
          {t("failure>title")}
        </h2>
        {download ? <FailedDownload failed={failed} download={download} /> : <InternalError failed={failed} />}
      </div>
    </div>
  )
}

function FailedDownload({ failed, download }: { readonly failed: Failed; readonly download: Download }) {
  const t = useText()
  return (
    <>
      <p className="mt-2 text-muted">{t(`failure>${download}`)}</p>
      <div className="mt-5 flex flex-wrap gap-2">
        <Button variant="primary" onClick={() => void tryAgain()}>
          {t("failure>retry")}
        </Button>
        {!failed.retry && (
          <Button variant="secondary" onClick={() => restartBeforeFailure(failed)}>
            {t("failure>rewindAndDiscard")}
          </Button>
        )}
      </div>
    </>
  )
}

/**
 * Shows an internal error of the simulator, and offers to download the recording that reproduces it or to continue from
 * before it.
 */
function InternalError({ failed }: { readonly failed: Failed }) {
  const t = useText()
  const { seed, eventsHandled, message } = failed
  // There is no recording if the worker exited or never started.
  const hasRecording = "version" in failed.recording
  return (
    <>
      <p className="mt-2 mb-4 text-muted">{t(hasRecording ? "failure>body" : "failure>lost")}</p>
      <Facts
        rows={[
          ...(hasRecording
            ? ([
                [
                  t("failure>seed"),
                  <code translate="no" key="seed">
                    {seed}
                  </code>,
                ],
                [
                  t("failure>event"),
                  <code translate="no" key="event">
                    {eventsHandled}
                  </code>,
                ],
              ] as const)
            : []),
          [
            t("failure>message"),
            <code translate="no" key="message">
              {message}
            </code>,
          ],
        ]}
      />
      <div className="mt-5 flex flex-wrap gap-2">
        {hasRecording && (
          <>
            <Button variant="primary" onClick={() => restartBeforeFailure(failed)} data-testid="go-on-before">
              {t("failure>before")}
            </Button>
            <Button variant="secondary" onClick={() => void save(failed)}>
              {t("failure>download")}
            </Button>
          </>
        )}
        <Button variant="secondary" onClick={() => location.reload()} data-testid="restart">
          {t(isEmbedded ? "embedded>reset" : "failure>again")}
        </Button>
      </div>
    </>
  )
}

/** It goes into a bug report, so the engine takes the secrets out. A cluster that failed to boot has no inputs. */
async function save({ seed, eventsHandled, recording, now }: Failed): Promise<void> {
  const { inputs } = recording as { readonly inputs?: readonly unknown[] }
  if (!inputs?.length) return download(`orrery-${seed}-${eventsHandled}.json`, { recording, now })
  requestLink({ withoutNotes: true })
  await waitUntil([sharing], () => sharing.getState().shared !== undefined)
  const { file, refused = "" } = sharing.getState().shared ?? {}
  if (file) downloadSharedFile()
  else refuse({ message: refused })
}

/** Shows why an action was refused and what to do about it, until dismissed. */
export function Refusal() {
  const t = useText()
  const refused = useWorld((state) => state.refused)
  if (!refused) return null
  return (
    <div
      role="alert"
      key={refused.number}
      className="floating appear pointer-events-auto flex max-w-full items-center gap-2 py-1 pr-1 pl-3"
      data-testid="refused"
    >
      <p className="min-w-0 break-words">
        <strong className="font-semibold">{t("refused>title")}:</strong> {refused.message}
        {refused.next && `. ${t(`refused>next>${refused.next}`)}`}
      </p>
      <DismissButton label={t("refused>dismiss")} onClick={dismissRefusal} />
    </div>
  )
}
