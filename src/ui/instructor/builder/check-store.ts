// Checks the draft in a worker of its own: doing nothing must fail, and the solution must pass.
import { useStore } from "zustand"
import { createStore } from "zustand/vanilla"
import { startWorker } from "../../../worker/session/start-worker.ts"
import type { CheckRun, DraftCheckRequest, DraftCheckResponse, LazyResult } from "../../../worker/protocol/builder.ts"
import type { Model } from "./model.ts"

export const checkSeeds = 3

export interface Check {
  readonly key: string
  readonly runs: readonly CheckRun[]
  readonly lazy: readonly LazyResult[]
  readonly state: "running" | "done" | "stopped"
  readonly error: string
}

const checkStore = createStore<Check | undefined>()(() => undefined)

/** Identifies what a run depends on, so that a change of wording keeps the result. */
function checkKey({ spec, solution, draft }: Model): string {
  const {
    title: _title,
    description: _description,
    hints: _hints,
    debrief: _debrief,
    knowledge: _knowledge,
    exam: _exam,
    minutes,
    ...rest
  } = spec
  return JSON.stringify([rest, "tasks" in rest && minutes, solution, draft.manifests])
}

/** The check of this version of the draft, if there is one. */
export function useCheck(model: Model): Check | undefined {
  const check = useStore(checkStore)
  return check?.key === checkKey(model) ? check : undefined
}

let worker: Worker | undefined

/** Terminating a worker aborts its download. The error that it may still report must not stop the next check. */
function stopWorker(): void {
  if (!worker) return
  worker.onmessage = null
  worker.onerror = (event) => event.preventDefault()
  worker.terminate()
}

function update(change: (check: Check) => Partial<Check>): void {
  checkStore.setState((check) => check && { ...check, ...change(check) }, true)
  if (checkStore.getState()?.state !== "running") stopWorker()
}

export const stopCheck = (error = ""): void =>
  update(({ state }) => (state === "running" ? { state: "stopped", error } : {}))

export function startCheck(model: Model): void {
  stopWorker()
  checkStore.setState({ key: checkKey(model), runs: [], lazy: [], state: "running", error: "" }, true)
  worker = startWorker()
  worker.onmessage = ({ data }: MessageEvent<DraftCheckResponse>) =>
    update(({ runs, lazy }) => {
      if (data.type === "done") return { state: "done" }
      return data.type === "run" ? { runs: [...runs, data.run] } : { lazy: [...lazy, data.result] }
    })
  worker.onerror = ({ message }) => stopCheck(message.replace(/^(Uncaught )?Error: /, ""))
  worker.postMessage({ type: "check-draft", draft: model.draft, seeds: checkSeeds } satisfies DraftCheckRequest)
}

export type Finding = "broken" | "stepFailed" | "idlePasses" | "unsolved" | "noSolution" | "good"

/** A step that failed in a run with the wrong result, and so is its likeliest cause. */
export const suspectStepOf = (runs: readonly CheckRun[]): string | undefined =>
  runs.filter(({ isSolved, verdict }) => isSolved !== (verdict === "passed")).flatMap((run) => run.failedSteps)[0]

/** The most serious finding so far. */
export function findingOf({ runs }: Check): Finding {
  if (runs.some(({ verdict }) => verdict === "broken")) return "broken"
  if (suspectStepOf(runs) !== undefined) return "stepFailed"
  if (runs.some(({ isSolved, verdict }) => !isSolved && verdict === "passed")) return "idlePasses"
  if (runs.some(({ isSolved, verdict }) => isSolved && verdict !== "passed")) return "unsolved"
  return runs.some(({ isSolved }) => isSolved) ? "good" : "noSolution"
}

export const isGood = (check: Check | undefined): boolean => check?.state === "done" && findingOf(check) === "good"
