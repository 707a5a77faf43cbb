import type { Program } from "../../sim/types.ts"
import { exitWith, isProcessRequest, writeOutput, type ProcessConfig } from "./contract.ts"
import { onRunEvent, onExec } from "./runs.ts"
import { noRuns, type Runs } from "./run-state.ts"
import { compute } from "./usage.ts"
import { finishAt } from "../resources/cpu.ts"

/** A process that works for a while, prints its result and exits. */
export interface TaskConfig extends ProcessConfig {
  readonly task: { readonly says: string; readonly code: number; readonly micros: number }
}

interface Task {
  readonly config: TaskConfig
  readonly runs: Runs
}

export const task: Program<Task> = {
  name: "task",
  start(context, config) {
    const own = config as unknown as TaskConfig
    context.timer("task/done", finishAt(context, own, context.now, Math.max(1, own.task.micros)), { type: "task/done" })
    return { config: own, runs: noRuns() }
  },
  handle({ config, runs }, body, context) {
    if (body.type === "task/done") {
      compute(context, config, config.task.micros)
      writeOutput(context, config, config.task.says)
      exitWith(context, config, config.task.code)
    } else if (onRunEvent(runs, context, config, body) || !isProcessRequest(body)) return
    else onExec(runs, context, config, body)
  },
}
