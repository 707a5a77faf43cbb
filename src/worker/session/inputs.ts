// Turns the user's actions into recorded inputs of a session's world.
import { isBrowserInput } from "../../commands/browser/inputs.ts"
import { because } from "../../core/base/reason.ts"
import type { Micros } from "../../core/base/time.ts"
import { terminalAt } from "../../world/cluster/hosts.ts"
import { inputForScenario } from "../history/scenario-runs.ts"
import type { TerminalRequest, WorkerRequest } from "../protocol/protocol.ts"
import { inputOf } from "./actions.ts"
import { ExamClock } from "./exam-clock.ts"
import { findExam } from "./exam-mode.ts"
import { nextStepFor } from "./refusals.ts"
import type { RequestOf } from "./request-categories.ts"
import type { SessionState } from "./session-state.ts"
import { inputOfRequest, sizeOfInput } from "./terminal-input.ts"

export function act(state: SessionState, request: RequestOf<"act">): Promise<void> {
  const { local, receivedInputs } = state.history
  return submit(state, inputOf(request.action, local.kernel.hosts, receivedInputs), request.follow ?? false, request)
}

/** Forwards input to a terminal. */
export async function enter(state: SessionState, request: TerminalRequest): Promise<void> {
  // The command may have ended since the last frame.
  if (request.type === "type") state.drain()
  const terminal =
    request.type === "run"
      ? terminalAt(request.host, state.history.local.kernel.hosts, state.topology)
      : state.outbox.terminalOf(request.run)
  if (terminal === undefined)
    return request.type === "run"
      ? state.refuse({ why: because("console/none", { host: request.host ?? "" }) }, request)
      : state.outbox.returnLate(request)
  const input = inputOfRequest(request)
  if ("refused" in input) return state.refuse({ why: input.refused }, request)
  if (request.type === "run") state.outbox.expect(request.run, terminal, state.history.now)
  return submit(state, { to: terminal, body: input }, request.type === "run" && request.follow, request)
}

/** Sends an input to the scenario runner. */
export async function sendToScenario(state: SessionState, request: RequestOf<"play">): Promise<void> {
  // In the past, reveal the faults without recording an input, which would start a new branch.
  if (request.input.type === "play/reveal" && state.history.isInPast) return state.observed.scenarioRuns.reveal()
  await submit(state, inputForScenario(request.input, state.topology), false, request)
  if (state.exam && request.attempt) state.examClock ??= ExamClock.begin(request.attempt, state.exam.canPause)
}

/** Submits an input to the world. A command's output arrives with later frames. */
export async function submit(
  state: SessionState,
  requested: ReturnType<typeof inputOf>,
  follow: boolean,
  request: WorkerRequest,
): Promise<void> {
  if ("refused" in requested) return state.refuse({ why: requested.refused, ...nextStepFor(request) }, request)
  const author = "isByLesson" in request && { isByLesson: true }
  const input = state.observed.input(requested.to, { ...requested.body, ...author })
  const { at, body } = input
  state.exam ??= findExam([input])
  state.textSize += sizeOfInput({ body })
  // Handle the action even while paused, which advances time by one microsecond.
  // The laptop takes another to pass an input on to its browser.
  const handledAt = isBrowserInput(body) ? ((at + 1) as Micros) : at
  await state.advanceTo(handledAt)
  if (!state.timing.isSkipping) state.observed.poll(true)
  state.timing.acted(follow && !state.whyNot({ type: "follow", on: true }), state.history.now)
}
