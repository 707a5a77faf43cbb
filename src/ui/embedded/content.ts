import type { Download } from "../../worker/protocol/embed-files.ts"
import { translateMessage } from "../../messages/format.ts"
import { importUrl } from "../controls/import-material.ts"
import { library, showError } from "../course/library.ts"
import { lessonStore } from "../state/lesson-store.ts"
import { packageHost } from "../state/package-host.ts"
import { openLesson, openLessonNamed } from "../controls/lesson-runner.ts"
import { runDrill, runNamed } from "../controls/scenario.ts"
import type { EmbedOptions } from "./address.ts"
import { requestFromElement } from "./element.ts"

/** Starts the lesson or scenario of an embed. Resolves to an error message if that fails. */
export async function startContent(options: EmbedOptions): Promise<string | undefined> {
  const { lesson = "", scenario, source, host } = options
  const isRemote = source !== undefined && host !== undefined && parent !== window
  const name = scenario ?? lesson
  let isStarted: boolean | undefined
  if (packageHost) isStarted = await (await import("./package/start.ts")).startAssignment(packageHost)
  else if (isRemote) isStarted = await startRemote(source, host, scenario !== undefined).catch(showError)
  else isStarted = await (scenario === undefined ? openLessonNamed(lesson, true) : runNamed(scenario))
  const [problem] = lessonStore.getState().problems
  if (problem) return `${problem.file}:${problem.line}: ${problem.message}`
  if (isStarted) return undefined
  const isInvalid = isRemote || name.includes("\n")
  return (
    library.getState().error ??
    (isInvalid ? translateMessage("embedded>broken") : translateMessage("embedded>none", { name }))
  )
}

async function startRemote(source: string, host: string, isScenario: boolean): Promise<boolean> {
  const download = async (url: string): Promise<Download> =>
    (await requestFromElement<Download | undefined>(host, { type: "file", url })) ?? {
      error: translateMessage("embedded>noPageScript"),
    }
  const imported = await importUrl(source, { isScenario, download })
  const first = imported.find(({ lesson, drill }) => (isScenario ? drill : lesson))
  if (!first) throw new Error(translateMessage("course>error>empty"))
  if (first.drill) return runDrill(first.drill)
  await openLesson(first.key, true)
  return true
}
