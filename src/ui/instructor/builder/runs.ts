// Runs the draft in the page: as a student would, or to record a solution.
import { listAt } from "../../../core/base/json-path.ts"
import type { DraftInspected } from "../../../worker/protocol/builder.ts"
import { isExamScript } from "../../../worker/protocol/scenario.ts"
import { type BuilderRun, setBuilderRun } from "../../learning/scenario/builder-session.ts"
import { siteLink } from "../../learning/course/page-link.ts"
import { titleIn } from "../../learning/scenario/scenario-store.ts"
import { pace, writeSolution } from "../../cluster/engine/connection.ts"
import { world } from "../../cluster/engine/world.ts"
import { showTab } from "../../view-state/settings.ts"
import { t } from "./builder-text.ts"
import { changeDraft, draftStore, openDraft } from "./draft-store.ts"
import { currentSpec, durationText, namesOf, secondsOf, uniqueName } from "./spec.ts"
import { openTab, showNotice } from "./view-store.ts"
import { editYaml } from "./yaml-edit.ts"
import { openScenario } from "../../navigation/links.ts"
import { saveCluster } from "../../cluster/saving/save.ts"
import { runScenario } from "../../learning/scenario/runner/actions.ts"
import { scenarioLink } from "../../navigation/scenario-link-data.ts"

type ValidDraft = NonNullable<DraftInspected["valid"]>

function beginRun(purpose: BuilderRun["purpose"], { scenario }: ValidDraft): void {
  setBuilderRun({ purpose, title: titleIn(scenario), draftId: draftStore.getState().id })
  showTab("terminal")
  showTab("lesson")
}

/** An exam takes over its tab until it is submitted, so it opens in another. */
export function tryAsStudent(valid: ValidDraft): void {
  const link = isExamScript(valid.scenario.script) ? scenarioLink(valid.studentText) : undefined
  if (link !== undefined) return void window.open(siteLink(link), "_blank", "noopener")
  beginRun("try", valid)
  openScenario({ source: { scenario: valid.scenario, text: valid.studentText } })
}

/** The author sees the whole cluster and every step, whatever the scenario hides from students. */
export function recordSolution(valid: ValidDraft): void {
  const { exam: _exam, knowledge: _knowledge, diagnosis: _diagnosis, ...script } = valid.scenario.script
  beginRun("record", valid)
  const timeline = (script.timeline ?? []).map((step) => ({ ...step, reveal: "Always" as const }))
  runScenario({ ...valid.scenario, script: { ...script, timeline } })
}

/** Makes the commands of the open run the solution of the draft that started it, and returns to the builder. */
export async function saveRecording({ draftId }: BuilderRun): Promise<void> {
  const run = world.getState().scenarioRun
  const startedAt = run?.hasPast ? run.openedAt : run?.startedAt
  pace(false, 1)
  const session = await saveCluster()
  const { steps = [], omitted = [] } =
    (session && startedAt !== undefined && (await writeSolution(session, startedAt))) || {}
  if (draftStore.getState().id !== draftId) openDraft(draftId)
  const taken = namesOf(listAt(currentSpec(), "timeline"))
  let previous = -1
  const timeline = steps.map((step, i) => {
    // A step does not wait for the one before it, so commands that were typed while the clock stood get a second each.
    previous = Math.max(previous + 1, Math.ceil(secondsOf(step["at"]) ?? 0))
    return { ...step, name: uniqueName(`fix-${i + 1}`, taken), at: durationText(previous) }
  })
  if (timeline.length > 0) changeDraft({ solution: editYaml("", [[["timeline"], timeline]]) })
  setBuilderRun(undefined)
  openTab("solution")
  if (omitted.length > 0) showNotice(t("solution>omitted"), ...omitted)
  else if (timeline.length === 0) showNotice(t("solution>empty"))
}
