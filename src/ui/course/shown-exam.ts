import type { ExamView } from "../../worker/protocol/grading.ts"
import { useWorld } from "../engine/world.ts"
import { useScenarioStore, type Scenario } from "./scenario-store.ts"
import { isEmbedded } from "../state/is-embedded.ts"

/** Whether the scenario or the page's URL asks for exam mode. */
export const isExam = ({ script }: Scenario): boolean =>
  !isEmbedded && ("exam" in script || new URLSearchParams(location.search).has("exam"))

/** The open cluster's exam, unless a link has just opened the start page of another scenario. */
export function useShownExam(): ExamView | undefined {
  const exam = useWorld((state) => state.exam)
  const showsOther = useScenarioStore(({ chosen, broken }) => chosen !== undefined || broken !== undefined)
  return showsOther ? undefined : exam
}
