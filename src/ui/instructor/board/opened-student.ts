// The student whose cluster the instructor has opened from the board.
import { createStore } from "zustand/vanilla"
import { readStudentFile } from "../../../worker/grading/sheets/hand-in.ts"
import { withoutExamMode } from "../../../worker/grading/sheets/without-exam-mode.ts"
import type { BoardStudent, Place } from "../../../worker/protocol/live-class.ts"
import type { Saved } from "../../../worker/protocol/time.ts"
import { hasBasicFields } from "../../cluster/saving/cluster-store.ts"
import { currentScreen, navigate, navigation } from "../../navigation/navigate.ts"
import { downloadWork } from "../../platform/class-connection.ts"
import { errorText } from "../../platform/error-text.ts"
import { closePane } from "../../view-state/settings.ts"
import { boardStore, showProblem } from "./board-store.ts"
import { t } from "./text.ts"
import { boardToken } from "./token.ts"

export interface OpenedStudent {
  /** As the board had them when their cluster was opened. */
  readonly student: BoardStudent
  readonly place: Place
  readonly saved: Saved
}

export const openedStudent = createStore<OpenedStudent | undefined>()(() => undefined)

navigation.subscribe(({ screen }, before) => screen !== before.screen && openedStudent.setState(undefined, true))

/** Replays a copy of the student's current cluster. It has no id, so this browser does not store it. */
export async function openStudent(id: string): Promise<void> {
  showProblem(undefined)
  const loading = load(id)
  const isShown = await navigate(
    loading.then((opened) => {
      const source = opened && ({ type: "file", text: JSON.stringify(opened.saved) } as const)
      return source && { type: "recording", id: "", source, title: t("replay>title") }
    }),
  )
  const opened = await loading
  const screen = currentScreen()
  if (!isShown || !opened || !("cluster" in screen) || screen.cluster !== "") return
  closePane("editor")
  openedStudent.setState(opened, true)
}

async function load(id: string): Promise<OpenedStudent | undefined> {
  const student = boardStore.getState().students.get(id)
  const place = student?.report.place
  try {
    const read = student?.storedAt === undefined ? undefined : readStudentFile(await downloadWork(boardToken ?? "", id))
    const saved = read?.ok ? read.value.clusters.find((each) => each.id === place?.cluster)?.saved : undefined
    if (student && place && hasBasicFields(saved))
      return { student, place, saved: withoutExamMode(saved as unknown as Saved) }
    showProblem(t("noCluster"))
  } catch (error) {
    showProblem(t("notLoaded", { reason: errorText(error) }))
  }
  return undefined
}
