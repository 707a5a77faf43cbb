import type { ExamView } from "../../worker/protocol/grading.ts"
import { isExamScript } from "../../worker/protocol/scenario.ts"
import { useWorld } from "../cluster/engine/world.ts"
import { isEmbedded } from "../platform/is-embedded.ts"
import type { Scenario } from "./destination.ts"
import { useScreen } from "./navigate.ts"

/** Whether the scenario or the page's URL asks for exam mode. */
export const isExam = ({ script }: Scenario): boolean =>
  !isEmbedded && (isExamScript(script) || new URLSearchParams(location.search).has("exam"))

/** The open cluster's exam, unless the user has opened something else. */
export function useShownExam(): ExamView | undefined {
  const exam = useWorld((state) => state.exam)
  return useScreen(({ type }) => type === "exam") ? exam : undefined
}
