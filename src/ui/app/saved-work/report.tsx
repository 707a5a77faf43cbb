import { useEffect, useState, type ReactNode } from "react"
import { useStore } from "zustand"
import { requestLink, sharing } from "../../cluster/sharing/sharing.ts"
import { siteLink } from "../../learning/course/page-link.ts"
import { SecretsOfFiles } from "../../learning/share/authors-secrets.tsx"
import { ShareWarning } from "../../learning/share/share-panel.tsx"
import { shareText } from "../../learning/share/share-text.ts"
import { figureLink, useSharedFigure } from "../../learning/share/shared-figure.ts"
import { useScreen } from "../../navigation/navigate.ts"
import { experimentOn, hidesCluster } from "../../navigation/screen.ts"
import { copyText } from "../../platform/clipboard.ts"
import { closeDialog } from "../../view-state/settings.ts"
import { useStagedExperiment } from "../../view-state/staged-experiment.ts"
import { Button } from "../../widgets/button.tsx"
import { TextField } from "../../widgets/form-fields.tsx"
import { useText } from "../../widgets/text.ts"
import { Window } from "../../widgets/window.tsx"
import { SaveClusterButton } from "./cluster-share.tsx"
import { reportAddress } from "./report-address.ts"
import { placeOnScreen, reportFacts } from "./report-facts.ts"
import { SecretsChoice } from "./secrets-choice.tsx"
import { useIsAssignedWork } from "../../learning/course/assigned-work.ts"

/** Shows the whole report. Its replay link is the one from Share, without a lecturer's notes. */
export function ReportDialog(): ReactNode {
  const t = useText()
  const figure = useStagedExperiment()
  // The address may be a public tracker, where a replay would show assigned work to the whole class.
  const isAssigned = useIsAssignedWork()
  const [{ title, facts }] = useState(() => ({
    title: placeOnScreen(),
    facts: reportFacts(isAssigned ? undefined : figure),
  }))
  const [description, setDescription] = useState("")
  const hasCluster = !useScreen(hidesCluster)
  const [includesReplay, setIncludesReplay] = useState(hasCluster && !isAssigned)
  useEffect(() => {
    if (hasCluster) requestLink({ withoutNotes: true })
  }, [hasCluster])
  const shared = useStore(sharing, (state) => (includesReplay ? state.shared : undefined))
  const replay = shared?.link === undefined ? [] : [shareText("report>replay", { link: siteLink(`#${shared.link}`) })]
  // A lesson's figure is named by its step. Any other exists only in this page.
  const ownSource = useScreen(experimentOn) && !isAssigned ? figure?.source : undefined
  const ownFigure = useSharedFigure(ownSource)
  const isPending = includesReplay && (!shared || (ownSource !== undefined && !ownFigure))
  const link = includesReplay && ownFigure && "source" in ownFigure ? figureLink(ownFigure) : undefined
  const figureLine = link === undefined ? [] : [shareText("report>figureLink", { link: siteLink(link) })]
  const report = [description.trim(), "", ...facts, ...figureLine, ...replay].join("\n").trim()
  return (
    <Window
      title={t("share>report")}
      className="grid w-[min(560px,calc(100vw-24px))] grid-cols-1 gap-3 overflow-y-auto"
      testId="report"
      close={closeDialog}
    >
      <TextField label={shareText("report>what")} rows={3} value={description} onChange={setDescription} />
      {hasCluster && (
        <label className="flex items-start gap-2">
          <input
            type="checkbox"
            className="mt-0.5 accent-accent"
            checked={includesReplay}
            onChange={() => setIncludesReplay(!includesReplay)}
          />
          {shareText("report>includeReplay")}
        </label>
      )}
      {includesReplay && <SecretsChoice />}
      {includesReplay && ownSource && <SecretsOfFiles text={Object.values(ownSource.files).join("\n---\n")} />}
      {shared?.refused !== undefined && (
        <div className="grid justify-items-start gap-2">
          <ShareWarning testId="share-refused">{t("share>tooLong", { refused: shared.refused })}</ShareWarning>
          <SaveClusterButton />
        </div>
      )}
      <label className="grid gap-1 text-small text-muted">
        {shareText("report>whole")}
        <textarea
          readOnly
          rows={8}
          value={report}
          className="rounded-card border border-line bg-surface px-2 py-1 font-mono break-all text-text"
          data-testid="report-text"
        />
      </label>
      <Delivery title={title} report={report} isPending={isPending} />
    </Window>
  )
}

interface DeliveryProps {
  readonly title: string
  readonly report: string
  /** Whether a link has yet to arrive. */
  readonly isPending: boolean
}

function Delivery({ title, report, isPending }: DeliveryProps): ReactNode {
  const t = useText()
  const template = document.documentElement.dataset["reportUrl"]
  const address = template === undefined ? undefined : reportAddress(template, title, report)
  const [copied, setCopied] = useState<string | false>()
  const copy = (): Promise<void> =>
    copyText(report).then(
      () => setCopied(report),
      () => setCopied(false),
    )
  const openAddress = async (): Promise<void> => {
    if (!address?.hasReport) await copy()
    open(address?.url, "_blank", "noopener,noreferrer")
  }
  const recipient = address?.recipient
  return (
    <>
      <p className="text-muted">
        {shareText(address ? `report>${address.hasReport ? "opens" : "paste"}` : "report>noAddress", { recipient })}
      </p>
      {copied === false && <ShareWarning testId="report-not-copied">{shareText("report>copyFailed")}</ShareWarning>}
      <div className="flex flex-wrap justify-end gap-2">
        {address && (
          <Button variant="primary" onClick={() => void openAddress()} disabled={isPending} data-testid="report-open">
            {shareText("report>open")}
          </Button>
        )}
        <Button
          variant={address ? "secondary" : "primary"}
          onClick={() => void copy()}
          disabled={isPending}
          data-testid="report-copy"
        >
          <span aria-live="polite">{copied === report ? t("share>copied") : shareText("report>copy")}</span>
        </Button>
        <Button variant="secondary" onClick={closeDialog}>
          {t("share>close")}
        </Button>
      </div>
    </>
  )
}
