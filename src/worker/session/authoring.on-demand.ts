export { startedScenarioIn, writeScenario, writeSolution } from "../../world/cluster/scenario-export.ts"
export { inspectDraft } from "./inspect-draft.ts"
export { hadOtherRules } from "../grading/rules.ts"
