// The page that a figure's link opens: its title, its description and the figure.
import { useEffect, useMemo, type ReactNode } from "react"
import { experimentEngine } from "../../cluster/engine/connection.ts"
import { loadBootSnapshot } from "../../cluster/opening/boot-snapshots.ts"
import { useScreen } from "../../navigation/navigate.ts"
import { decodeExperiment, type LinkedExperiment } from "../../navigation/read-scenario-link.ts"
import { editCopyLink } from "../../navigation/scenario-link-data.ts"
import { scenarioLinkData } from "../../navigation/scenario-link.ts"
import { siteUrl } from "../../platform/site-url.ts"
import { ExperimentFigure } from "../../stage/experiment/experiment-figure.tsx"
import type { ExperimentServices } from "../../stage/experiment/experiment-store.ts"
import { controllerOf } from "../../stage/experiment/staged-controller.ts"
import { TextWithCode } from "../../widgets/text-with-code.tsx"
import { useText } from "../../widgets/text.ts"
import { shareText } from "./share-text.ts"
import { useSharedFigure } from "./shared-figure.ts"

const services: ExperimentServices = {
  engine: experimentEngine,
  loadSnapshot: (topology) => loadBootSnapshot(topology.seed, topology),
}

export function FigurePage(): ReactNode {
  const t = useText()
  // Another link in the same tab is a navigation to this page again.
  const data = useScreen(scenarioLinkData)
  const linked = useMemo(() => decodeExperiment(data), [data])
  return (
    <div className="h-full overflow-y-auto" data-testid="figure-page">
      <article className="mx-auto max-w-4xl pt-8 pb-6 max-[640px]:pt-4">
        {linked ? <LinkedFigure key={data} {...linked} /> : <p className="px-3">{t("scenario>builder>damagedLink")}</p>}
      </article>
    </div>
  )
}

function LinkedFigure({ source, values }: LinkedExperiment): ReactNode {
  const t = useText()
  const controller = controllerOf({ source, linkedValues: values }, services)
  useEffect(() => controller.start(), [controller])
  const read = useSharedFigure(source)
  const figure = read && "source" in read ? read : undefined
  const title = figure?.experiment.title
  // The figure waits for the text above it, so that it does not move.
  if (!read) return <p className="px-3 text-muted">{t("experiment>loading")}</p>
  const copy = editCopyLink(source)
  return (
    <>
      <header className="grid gap-2 px-3 pb-4">
        <h1 className="text-[24px] leading-tight font-semibold wrap-anywhere">{title || t("course>figure")}</h1>
        {figure?.description && (
          <p className="text-[15px] leading-normal whitespace-pre-line wrap-anywhere">
            <TextWithCode text={figure.description} />
          </p>
        )}
      </header>
      <div>
        <ExperimentFigure controller={controller} sandboxUrl={siteUrl("./")} />
      </div>
      <p className="mx-3 mt-4 border-t border-line pt-3 text-small text-muted">
        {shareText("figure>simulated")}{" "}
        {copy !== undefined && (
          <a href={siteUrl("./") + copy} className="text-accent underline">
            {shareText("figure>editCopy")}
          </a>
        )}
      </p>
    </>
  )
}
