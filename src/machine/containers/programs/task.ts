import type { Program } from "../../../core/sim/types.ts"
import { exitWith, isProcessRequest, writeOutput, type ProcessConfig } from "./contract.ts"
import { onProcessEvent, onExec } from "./exec.ts"
import { noContainerProcesses, type ContainerProcesses } from "./process-table.ts"
import { compute } from "./usage.ts"
import { finishAt } from "../resources/cpu.ts"

/** A process that works for a while, prints its result and exits. */
export type TaskConfig = ProcessConfig & {
  readonly task: { readonly says: string; readonly code: number; readonly micros: number }
}

interface Task {
  readonly config: TaskConfig
  readonly processes: ContainerProcesses
}

export const task: Program<Task> = {
  name: "task",
  start(context, config) {
    const own = config as TaskConfig
    context.timer("task/done", finishAt(context, own, context.now, Math.max(1, own.task.micros)), { type: "task/done" })
    return { config: own, processes: noContainerProcesses() }
  },
  handle({ config, processes }, body, context) {
    if (body.type === "task/done") {
      compute(context, config, config.task.micros)
      writeOutput(context, config, config.task.says)
      exitWith(context, config, config.task.code)
    } else if (onProcessEvent(processes, context, config, body) || !isProcessRequest(body)) return
    else onExec(processes, context, config, body)
  },
}
