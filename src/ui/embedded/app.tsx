import { ExternalLink, RotateCcw } from "lucide-react"
import type { ReactNode } from "react"
import { EmbeddedMain } from "./main.tsx"
import { useWorld } from "../cluster/engine/world.ts"
import { Clock, Header as PageHeader, Title } from "../app/layout/header.tsx"
import { useSettings } from "../view-state/settings.ts"
import { sheetOf, type Tab } from "../view-state/panes.ts"
import { useText } from "../widgets/text.ts"
import { Timeline } from "../stage/timeline/timeline.tsx"
import { IconButton } from "../widgets/icon-button.tsx"
import { Tips } from "../widgets/tips.tsx"
import { Dialogs } from "../app/layout/dialogs.tsx"
import { useIsOnePane } from "../platform/use-compact.ts"
import { packageHost } from "../platform/package-host.ts"
import { Workspace } from "../app/layout/workspace.tsx"
import { PageButton } from "../tools/actions/page-button.tsx"
import { pageActions } from "../tools/actions/page-actions.ts"
import { PlayButton, UnusualSpeed } from "../stage/timeline/playback.tsx"
import { useIsExperimentShown } from "../view-state/staged-experiment.ts"

interface Props {
  readonly label: string | undefined
  readonly panes: readonly Tab[]
  /** Whether an empty cluster suggests a first step. */
  readonly hasHint: boolean
  /** Restarts the embed. */
  readonly reset: () => void
  /** Opens the current state in a new tab; undefined if the frame is not allowed to. */
  readonly openInNewTab: (() => void) | undefined
}

/** The embedded page: the diagram, the timeline, and the panes that its author chose. A SCORM package has the site's layout. */
export function EmbeddedApp({ label, panes, hasHint, reset, openInNewTab }: Props) {
  const showsExperiment = useIsExperimentShown()
  const sheet = useSettings(sheetOf)
  const isOnePane = useIsOnePane()
  return (
    <div data-layout="compact" className="flex h-full flex-col">
      {packageHost ? (
        <>
          <PageHeader>
            <ResetButton reset={reset} />
          </PageHeader>
          <Workspace />
        </>
      ) : (
        <>
          <Header label={label} reset={reset} openInNewTab={openInNewTab} />
          <EmbeddedMain panes={panes} hasHint={hasHint} />
          {/* The time controls take two rows on a phone, which a docked terminal cannot spare. */}
          <div
            hidden={showsExperiment || (isOnePane && panes.length > 0 && sheet !== "diagram")}
            className={sheet === "terminal" ? "[@media(max-width:560px)_and_(max-height:559px)]:hidden" : ""}
          >
            <Timeline
              playback={
                <>
                  <PlayButton />
                  <UnusualSpeed />
                </>
              }
            />
          </div>
        </>
      )}
      <Dialogs />
      <Tips />
    </div>
  )
}

function Header({ label, reset, openInNewTab }: Pick<Props, "label" | "reset" | "openInNewTab">) {
  const t = useText()
  const ready = useWorld(({ booted }) => booted !== undefined)
  return (
    <header className="flex h-8 shrink-0 items-center gap-2 border-b border-line bg-surface px-2">
      <Title label={label} />
      <Clock />
      <div className="ml-auto flex items-center gap-0.5">
        <ResetButton reset={reset} />
        {openInNewTab && (
          <IconButton
            icon={ExternalLink}
            label={t("embedded>away")}
            disabled={!ready}
            onClick={openInNewTab}

            data-testid="leave"
          />
        )}
        <PageButton action={pageActions.help} data-testid="help" />
      </div>
    </header>
  )
}

function ResetButton({ reset }: Pick<Props, "reset">): ReactNode {
  const t = useText()
  const isReady = useWorld(({ booted }) => booted !== undefined)
  return (
    <IconButton icon={RotateCcw} label={t("embedded>reset")} disabled={!isReady} onClick={reset} data-testid="reset" />
  )
}
