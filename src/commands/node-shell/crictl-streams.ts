import { runtimeStreamPort } from "../../machine/containers/runtime/cri.ts"
import { printError, nextOf, print, week, type Effect, type Outcome } from "../../machine/terminal/effects.ts"
import { streamExecOutput } from "../../machine/terminal/execution.ts"
import type { CallProgram } from "../../machine/terminal/machine.ts"

/**
 * The name of the internal program that runs crictl's streaming commands: `_crictl exec|enter|logs PATH [-i|-it]`. Unlike
 * real crictl, it streams through the kubelet instead of the runtime.
 */
export const streamProgram = "_crictl"

const kubelet = { server: `https://127.0.0.1:${runtimeStreamPort}`, insecure: true } as const

export const crictlStreams: Readonly<Record<string, CallProgram>> = {
  [streamProgram]: {
    *run({ argv: [verb = "", path = "", input] }) {
      const opened = (yield {
        type: "watch",
        request: { endpoint: kubelet, method: verb === "logs" ? "GET" : "POST", path, headers: {} },
      } satisfies Effect) as Outcome
      if ("error" in opened || opened.status >= 400) {
        yield* printError(
          `${verb === "enter" ? "nsenter" : `FATA[0000] crictl ${verb}`} asks the kubelet here: ${"error" in opened ? "it does not answer" : typeof opened.body === "string" ? opened.body : opened.status}\n`,
        )
        return 1
      }
      if (verb === "logs") {
        for (let chunk = yield* nextOf(week); chunk !== "over"; chunk = yield* nextOf(week))
          yield* print((chunk as readonly string[]).join(""))
        return 0
      }
      if (input !== undefined) yield { type: "upload", text: null, tty: input === "-it" }
      const end = yield* streamExecOutput()
      if (end === "over") return 1
      yield { type: "unwatch" }
      if (end.type === "exit" && (end.code === 0 || verb === "enter")) return end.code
      const missing = verb === "enter" && end.type === "failed" && /exec: "(.*)": /.exec(end.message)?.[1]
      if (missing) {
        yield* printError(`nsenter: failed to execute ${missing}: No such file or directory\n`)
        return 127
      }
      yield* printError(
        `FATA[0000] execing command in container: ${end.type === "exit" ? `command terminated with exit code ${end.code}` : end.message}\n`,
      )
      return 1
    },
  },
}
