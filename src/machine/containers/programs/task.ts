import type { Program } from "../../../core/sim/types.ts"
import { exitWith, isProcessRequest, writeOutput, type ProcessConfig } from "./contract.ts"
import { onProcessEvent, onExec } from "./exec.ts"
import { noContainerProcesses, type ContainerProcesses } from "./process-table.ts"
import { compute } from "./usage.ts"
import { finishAt } from "../resources/cpu.ts"

declare module "../../../core/sim/types.ts" {
  interface Messages {
    task: { readonly type: "task/done" }
  }
}

/** A process that works for a while, prints its result and exits. */
export type TaskConfig = ProcessConfig & {
  readonly task: { readonly says: string; readonly code: number; readonly micros: number }
}

interface Task {
  readonly config: TaskConfig
  readonly processes: ContainerProcesses
}

export const task: Program<Task, TaskConfig> = {
  name: "task",
  start(context, config) {
    context.timer("task/done", finishAt(context, config, context.now, Math.max(1, config.task.micros)), {
      type: "task/done",
    })
    return { config, processes: noContainerProcesses() }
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
