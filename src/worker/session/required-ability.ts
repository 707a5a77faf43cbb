import { isAllowedInput } from "../../world/scenarios/exam.ts"
import type { Ability, RunPolicy } from "../protocol/policy.ts"
import { levelHint, type ScenarioInput } from "../protocol/scenario.ts"
import type { WorldRequest } from "./request-categories.ts"

type Plain = Exclude<WorldRequest["type"], "play" | "act" | "knowledge">

/** Every request is listed, so that a new one cannot be forgotten. */
const requiredAbility: Readonly<Record<Plain, Ability | "none">> = {
  frame: "none",
  direction: "none",
  pace: "none",
  run: "none",
  type: "none",
  interrupt: "none",
  hangup: "none",
  resume: "none",
  eof: "none",
  edited: "none",
  downloaded: "none",
  complete: "none",
  // The answers to these three say only what the policy allows.
  check: "none",
  coach: "none",
  diagnose: "none",
  // The frame still lacks what an exam does not allow.
  debrief: "none",
  withhold: "none",
  practice: "none",
  save: "none",
  share: "none",
  mask: "none",
  record: "none",
  result: "none",
  step: "none",
  // Reads etcd directly, so it would work while the API server is down.
  peek: "readObjects",
  compare: "readObjects",
  "object-edit": "seeDiagram",
  follow: "seeInternals",
  // Stops at the next narrated event.
  skip: "seeHistory",
  why: "askWhy",
  path: "askWhy",
  requests: "seeRequestPaths",
  seek: "rewind",
  fork: "rewind",
  "branch/name": "rewind",
  "branch/delete": "rewind",
  moments: "lecture",
  replay: "lecture",
  "what-if/list": "tryWhatIf",
  "what-if/run": "tryWhatIf",
  "changes/list": "seeChanges",
  "changes/suspects": "seeChanges",
  "changes/story": "seeChanges",
  until: "evaluate",
  evaluate: "evaluate",
  panels: "evaluate",
}

/** Whether the policy lets the user make this request. In an exam or assigned work, `isGraded` is set. */
export function isAllowed(request: WorldRequest, policy: RunPolicy, isGraded: boolean): boolean {
  const { can, levels } = policy
  if (request.type === "knowledge") return levels.length > 0
  if (request.type === "play") return !isGraded || isAllowedInGradedRun(request.input, policy)
  if (request.type === "act") {
    const { type } = request.action
    return isAllowedInput(type, []) || (type.startsWith("traffic/") ? can.changeTraffic : can.changeMachines)
  }
  const ability = requiredAbility[request.type]
  return ability === "none" || can[ability]
}

function isAllowedInGradedRun(input: ScenarioInput, policy: RunPolicy): boolean {
  if (input.type === "play/hint" && input.hint === levelHint) return policy.levelHint !== undefined
  if (input.type === "play/end") return policy.can.giveUp
  return isAllowedInput(input.type, policy.can.useInstructorTools ? ["instructor"] : [])
}
