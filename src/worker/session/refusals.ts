import { because } from "../../core/base/reason.ts"
import { hasOwnAnswer } from "../../world/scenarios/diagnosed.ts"
import { branchesMax, inputsMax, textsMax } from "../../world/cluster/recording/limits.ts"
import type { History } from "../history/history.ts"
import type { Exam } from "./exam-mode.ts"
import { isAllowed } from "./required-ability.ts"
import { mutatingRequests, terminalRequests, type WorldRequest } from "./request-categories.ts"
import { sizeOfInput } from "./terminal-input.ts"
import { interrupted } from "./terminal-output.ts"
import type { WorkerResponse, WorkerRequest } from "../protocol/protocol.ts"
import type { Moment } from "../protocol/lecture.ts"
import type { Refused } from "../protocol/refusal.ts"
import type { RunPolicy } from "../protocol/policy.ts"
import { runnerStateIn, isSimulatingPast } from "../../world/scenarios/run-state.ts"
import { hasPast } from "../../world/scenarios/script/written.ts"

/** Why a request is refused, and what the user can do about it. */
export type Refusal = Pick<Refused, "why" | "next">

/** The session state that decides whether a request is accepted. */
interface Circumstances {
  readonly exam: Exam | undefined
  readonly policy: RunPolicy
  readonly isStopped: boolean
  /** Whether a saved simulation (a world) is still being replayed. */
  readonly isOpening: boolean
  /** The total characters of the commands and texts recorded so far. */
  readonly textSize: number
  readonly moments: readonly Moment[]
  readonly history: Pick<History, "branch" | "branches" | "isFull" | "isInPast" | "now" | "local">
}

/** The requests that are still accepted after the simulation has stopped. They only read its state and history. */
const requestsAfterStop: readonly string[] = ["frame", "record", "save", "share", "mask", "result"]

/** Returns why a request must be refused, or undefined if it is accepted. */
export function whyNot(
  request: WorldRequest,
  { exam, policy, isStopped, isOpening, textSize, moments, history }: Circumstances,
): Refusal | undefined {
  const { branch, branches, isFull, isInPast } = history
  const { type } = request
  if (isStopped) return requestsAfterStop.includes(type) ? undefined : { why: because("world/over"), next: "stopped" }
  // The page ends slow motion by itself when a command fails, and that reveals nothing.
  if (type === "follow" && !request.on) return undefined
  const isBeforeExam = exam !== undefined && type === "seek" && request.at < exam.startedAt
  if (isBeforeExam || !isAllowed(request, policy, exam !== undefined || policy.isProtected))
    return { why: because(whyOff(type, exam !== undefined, policy.isProtected)) }
  if (isOpening && mutatingRequests.includes(type)) return { why: because("world/opening"), next: "opening" }
  const addsInput = type === "act" || type === "play" || terminalRequests.includes(type)
  if (addsInput && !isAboutRun(request, isInPast) && isBeforeOpening(history))
    return isInPast
      ? { why: because("scenario/past"), next: "present" }
      : { why: because("scenario/preparing"), next: "opening" }
  // A recording that exceeded the limit by its last input could not be opened again.
  if (addsInput && (branch.inputs.length >= inputsMax || textSize + sizeOfInput({ body: request }) > textsMax))
    return { why: because("world/full", { inputs: inputsMax, characters: textsMax }), next: "full" }
  if (isFull && (type === "fork" || (addsInput && isInPast)))
    return { why: because("branch/many", { max: branchesMax }), next: "branches" }
  const named = "branch" in request ? request.branch : undefined
  if (named !== undefined && !branches.some(({ id }) => id === named))
    return { why: because("branch/none", { branch: named }) }
  if (type === "branch/delete" && named === branch.id) return { why: because("branch/shown"), next: "shown" }
  if (type === "branch/delete" && moments.some((moment) => moment.branch === named))
    return { why: because("branch/moments") }
  if (
    type === "branch/delete" &&
    branches.some(({ id, inputs }) => id === named && hasOwnAnswer(inputs, branch.inputs))
  )
    return { why: because("branch/answer") }
  if (type === "compare" && named === branch.id) return { why: because("branch/same") }
  return type === "seek" && !(Number.isSafeInteger(request.at) && request.at >= 0)
    ? { why: because("moment/none", { at: request.at }) }
    : undefined
}

type Restriction = "exam/off" | "what-if/off" | "assigned/off" | "knowledge/hidden"

function whyOff(type: WorldRequest["type"], isExam: boolean, isAssigned: boolean): Restriction {
  if (isExam) return "exam/off"
  if (type.startsWith("what-if/")) return "what-if/off"
  return isAssigned ? "assigned/off" : "knowledge/hidden"
}

/** Whether a request starts, ends or reveals a run. None of these can prevent its cause. */
function isAboutRun(request: WorldRequest, isRewound: boolean): boolean {
  if (request.type !== "play") return false
  const { type } = request.input
  return type === "play/reveal" || type === "play/start" || (!isRewound && type === "play/end")
}

/** Whether the cluster is in a scenario's `past`, or was rewound to before such a scenario. */
function isBeforeOpening({ local, branch, now }: Circumstances["history"]): boolean {
  const runState = runnerStateIn(local.kernel)?.runState
  if (runState) return isSimulatingPast(runState)
  return branch.inputs.some(({ at, body }) => at > now && body.type === "play/start" && hasPast(body.script))
}

/** The responses to a refused request. A refused command or hangup also ends, so that its terminal does not wait. */
export function refusalResponses(refusal: Refusal, request: WorkerRequest): readonly WorkerResponse[] {
  const refused: Refused = {
    type: "refused",
    ...refusal,
    ...("id" in request && typeof request.id === "number" ? { id: request.id } : {}),
    ...(request.type === "compare" ? { compared: true } : {}),
    ...(request.type === "share" ? { shared: true } : {}),
    ...(request.type === "run" ? { run: request.run } : {}),
  }
  if (request.type !== "run" && request.type !== "hangup" && request.type !== "resume") return [refused]
  const exit = request.type === "run" ? 1 : interrupted
  return [refused, { type: "output", outputs: [{ type: "terminal/end", run: request.run, exit }] }]
}

/**
 * The hint for a refused action. A refusal to add a machine or zone gets "room", which says that a limit was reached. A
 * refused action on a machine, process or link gets "gone", which says that its target no longer exists.
 */
export function nextStepFor(request: WorkerRequest): Pick<Refusal, "next"> {
  if (request.type !== "act") return {}
  if (request.action.type.startsWith("topology/add-")) return { next: "room" }
  return /^(host|process|link)\//.test(request.action.type) ? { next: "gone" } : {}
}
