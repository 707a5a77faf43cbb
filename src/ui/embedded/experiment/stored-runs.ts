// Decides whether an embed may use its preview, and tells the author if not.
import { readPreview, textFingerprint } from "../../../worker/protocol/experiment.ts"
import type { Download } from "../../../worker/protocol/embed-files.ts"
import type { ExperimentController } from "../../stage/experiment/experiment-store.ts"

interface Preview {
  /** The value of the attribute. */
  readonly name: string
  readonly download: Download | undefined
}

interface ExperimentFiles {
  readonly file: string
  readonly text: string
  readonly loadFile: (name: string) => Promise<string | undefined>
}

/** Shows the runs at once, and then compares the manifests with those that the runs were made from. */
export async function showStoredRuns(
  controller: ExperimentController,
  { name, download }: Preview,
  { file, text, loadFile }: ExperimentFiles,
): Promise<void> {
  const warn = (
    problem: string,
    advice = `Run: orrery experiment preview ${file} --out ${name.replace(/^(https?:)?\/(.*\/)?|[?#].*/g, "")}`,
  ): void => console.warn(`Orrery: ${problem}, so readers must load the simulator. ${advice}`)
  if (!download || "error" in download)
    return warn(
      `${name} did not load (${download?.error ?? "embed-page.js is missing"})`,
      "Its path is relative to the experiment's file, or to the page if the experiment is inline.",
    )
  const preview = readPreview(new TextDecoder().decode(download.bytes))
  if (!preview) return warn(`${name} is not a preview that this version can read`)
  const { madeFrom } = preview
  const warnOfChange = (changed: string): void => warn(`${changed} has changed since ${name} was written`)
  if (madeFrom && madeFrom.experiment !== textFingerprint(text)) return warnOfChange(file)
  controller.showPreview(preview)
  if (!madeFrom) return warn(`${name} is from an earlier version and has only the first run`)

  const comparisons = Object.entries(madeFrom.manifests).map(async ([manifest, fingerprint]) => {
    const current = await loadFile(manifest).catch(() => undefined)
    // If the manifest does not load, the engine could not replace the stored runs either.
    return current === undefined || textFingerprint(current) === fingerprint ? [] : [manifest]
  })
  const [changed] = (await Promise.all(comparisons)).flat()
  if (changed === undefined) return
  warnOfChange(changed)
  controller.distrustPreview()
}
