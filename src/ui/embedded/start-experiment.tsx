// An embed with the attribute `experiment`. It has no open cluster, so it needs little of the page's code.
import { StrictMode } from "react"
import { createRoot } from "react-dom/client"
import type { Download } from "../../worker/protocol/embed-files.ts"
import type { EngineHandle } from "../../worker/protocol/protocol.ts"
import { readPreview } from "../../worker/protocol/experiment.ts"
import { loadBootSnapshot } from "../cluster/opening/boot-snapshots.ts"
import { applyLanguage, loadLanguage } from "../learning/course/language.ts"
import { emitHostEvent } from "../platform/host-events.ts"
import { parseUrl } from "../platform/parse-url.ts"
import { readAuthorFile } from "../platform/author-files.ts"
import { tolerateTranslator } from "../platform/translator.ts"
import { ExperimentFigure } from "../stage/experiment/experiment-figure.tsx"
import { ExperimentController, type ExperimentServices } from "../stage/experiment/experiment-store.ts"
import { setTheme } from "../view-state/settings.ts"
import { syncTheme } from "../view-state/theme.ts"
import { startMessages } from "../widgets/text.ts"
import { readAddress } from "./address.ts"
import type { HostCommand } from "./commands.ts"
import { hostOrigin, requestFromElement } from "./element.ts"
import { connectToHost } from "./host.ts"

/** `opening` resolves once the engine's worker can take requests. A stored first run is shown before that. */
export async function startExperimentEmbed(opening: Promise<EngineHandle>): Promise<void> {
  const root = document.getElementById("root")
  if (!root) throw new Error("the frame has no element with the id root")
  const { language, theme, seed, source, experiment = "", preview } = readAddress(location.hash)
  const host = hostOrigin()
  const loadFile = async (name: string): Promise<string | undefined> => {
    const url = source === undefined ? undefined : parseUrl(name, source)
    if (host === undefined || !url) return undefined
    const download = await requestFromElement<Download | undefined>(host, { type: "file", url: url.href })
    return download && "bytes" in download ? readAuthorFile(name, download.bytes) : undefined
  }
  const [stored] = await Promise.all([preview && loadFile(preview).catch(() => undefined), loadLanguage(language)])
  setTheme(theme)
  startMessages()
  applyLanguage()
  syncTheme()
  tolerateTranslator()

  const file = source?.replace(/[?#].*/, "").replace(/.*\//, "") || "experiment.yaml"
  const controller = new ExperimentController(
    { file, files: { [file]: experiment } },
    { engine: deferred(opening), loadFile, loadSnapshot: (topology) => loadBootSnapshot(topology.seed, topology) },
  )
  const firstRun = readPreview(stored)
  if (firstRun) controller.showPreview(firstRun)
  else if (preview) console.warn(`Orrery: ${preview} is missing or is not a preview. Its path is relative to ${file}.`)
  const handleCommand = (command: HostCommand): void => {
    if (command.type === "theme") setTheme(command.theme)
    if (command.type !== "reset") return
    controller.reset()
    emitHostEvent({ type: "ready", seed })
  }
  if (host !== undefined) connectToHost(host, handleCommand, () => Promise.resolve(undefined))
  controller.store.subscribe(({ problems }, before) => {
    if (problems[0] !== undefined && problems !== before.problems)
      emitHostEvent({ type: "failed", message: problems[0] })
  })
  controller.start()
  createRoot(root).render(
    <StrictMode>
      <main className="h-full overflow-y-auto [scrollbar-width:none]">
        <div ref={reportOwnHeight}>
          <ExperimentFigure controller={controller} />
        </div>
      </main>
    </StrictMode>,
  )
  emitHostEvent({ type: "ready", seed })
}

/** An engine whose requests wait until it has opened. */
const deferred = (opening: Promise<EngineHandle>): ExperimentServices["engine"] => ({
  send: (request) => void opening.then((engine) => engine.send(request)),
  listen(listener) {
    const listening = opening.then((engine) => engine.listen(listener))
    return () => void listening.then((stop) => stop())
  },
})

/** The element's height includes its border. */
const borderHeight = 2

function reportOwnHeight(element: HTMLElement | null): () => void {
  const report = (): void => emitHostEvent({ type: "resize", height: (element?.offsetHeight ?? 0) + borderHeight })
  const observer = new ResizeObserver(report)
  if (element) observer.observe(element)
  return () => observer.disconnect()
}
