import { strToU8 } from "fflate"
import { Download } from "lucide-react"
import { useEffect, useRef, useState, type ReactNode } from "react"
import { containedPath, writeZip } from "../../../core/base/zip.ts"
import type { ExperimentSource } from "../../../worker/protocol/experiment.ts"
import { linkDataMax } from "../../navigation/scenario-link-data.ts"
import { downloadBlob, downloadText, fileNameOf } from "../../platform/download.ts"
import { errorText } from "../../platform/error-text.ts"
import { grouped } from "../../view-state/speed.ts"
import { Button } from "../../widgets/button.tsx"
import { useText } from "../../widgets/text.ts"
import { SecretsOfFiles } from "./authors-secrets.tsx"
import { figureHtml, type SharedFigure } from "./figure-html.ts"
import { SharePanel, ShareWarning } from "./share-panel.tsx"
import { shareText } from "./share-text.ts"
import { figureLink, useSharedFigure } from "./shared-figure.ts"
import { useScreen } from "../../navigation/navigate.ts"
import { experimentOn } from "../../navigation/screen.ts"
import { draft } from "../../tools/editor/draft.ts"

/** Shares an experiment. One that is on the stage keeps its chosen values. */
export function FigureShare({ source }: { readonly source: ExperimentSource }): ReactNode {
  const t = useText()
  const figure = useSharedFigure(source)
  if (!figure) return <p className="text-muted">{t("share>making")}</p>
  if ("problems" in figure)
    return (
      <ShareWarning testId="share-refused">{[t("experiment>invalid"), ...figure.problems].join("\n")}</ShareWarning>
    )
  return <Forms {...figure} />
}

function Forms(figure: SharedFigure): ReactNode {
  const { source, experiment, values } = figure
  const isEdited = useScreen(experimentOn) !== undefined && draft.getState().text !== source.files[source.file]
  const chosen = experiment.settings.map(
    ({ name, label, labels, unit }) => labels?.[String(values[name])] ?? `${label} ${values[name]}${unit}`,
  )
  return (
    <>
      <p className="text-muted wrap-anywhere">
        {shareText("figure>about")} {chosen.length > 0 && shareText("figure>values", { values: chosen.join(", ") })}
      </p>
      <SecretsOfFiles text={Object.values(source.files).join("\n---\n")} />
      <SharePanel
        link={figureLink(figure) ?? { refused: shareText("tooLarge", { max: grouped(linkDataMax) }) }}
        notes={[isEdited && shareText("omitted>edits")]}
        embed={{ experiment: "", title: experiment.title }}
      >
        <Files {...figure} />
      </SharePanel>
    </>
  )
}

function Files(figure: SharedFigure): ReactNode {
  const [progress, setProgress] = useState<string>()
  const [warning, setWarning] = useState<string>()
  const saving = useRef<AbortController>(undefined)
  useEffect(() => () => saving.current?.abort(), [])
  const name = fileNameOf(figure.experiment.title, "figure")
  const saveHtml = async (): Promise<void> => {
    if (progress !== undefined) return
    saving.current = new AbortController()
    setWarning(undefined)
    try {
      const { html, failedRuns } = await figureHtml(figure, saving.current.signal, (done, total) =>
        setProgress(shareText("figure>running", { done, total })),
      )
      downloadText(`${name}.html`, html, "text/html")
      if (failedRuns > 0) setWarning(shareText("figure>failedRuns", { count: failedRuns }))
    } catch (error) {
      setWarning(errorText(error))
    }
    setProgress(undefined)
  }
  return (
    <>
      <Button
        icon={Download}
        variant="secondary"
        aria-busy={progress !== undefined}
        onClick={() => void saveHtml()}
        data-testid="save-figure"
      >
        {progress ?? shareText("figure>file")}
      </Button>
      <Button icon={Download} onClick={() => downloadBlob(`${name}.zip`, zipOf(figure.source))}>
        {shareText("figure>source")}
      </Button>
      {warning !== undefined && <ShareWarning testId="share-file-warning">{warning}</ShareWarning>}
    </>
  )
}

function zipOf({ file, files }: ExperimentSource): Blob {
  // The text of an editor has no file name.
  const pathOf = (name: string): string =>
    name === file && !/\.ya?ml$/.test(name) ? "scenario.yaml" : containedPath(name)
  return new Blob([writeZip(Object.entries(files).map(([name, text]) => [pathOf(name), strToU8(text)]))], {
    type: "application/zip",
  })
}
