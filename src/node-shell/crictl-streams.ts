import { complain, nextOf, print, week, type Ask, type Outcome } from "../terminal/asks.ts"
import { hearExecution } from "../terminal/execution.ts"
import type { CallProgram } from "../terminal/machine.ts"

/**
 * The helper program for crictl's streaming commands: `_crictl exec|logs PATH [-i|-it]`. Unlike real crictl, it streams
 * through the kubelet instead of the runtime.
 */
export const streamProgram = "_crictl"

const kubelet = { server: "https://127.0.0.1:10250", insecure: true } as const

export const crictlStreams: Readonly<Record<string, CallProgram>> = {
  [streamProgram]: {
    *run({ argv: [what = "", path = "", input] }) {
      const opened = (yield {
        type: "watch",
        request: { endpoint: kubelet, method: what === "exec" ? "POST" : "GET", path, headers: {} },
      } satisfies Ask) as Outcome
      if ("error" in opened || opened.status >= 400) {
        yield* complain(
          `FATA[0000] crictl ${what} asks the kubelet here: ${"error" in opened ? "it does not answer" : typeof opened.body === "string" ? opened.body : opened.status}\n`,
        )
        return 1
      }
      if (what === "logs") {
        for (let told = yield* nextOf(week); told !== "over"; told = yield* nextOf(week))
          yield* print((told as unknown as readonly string[]).join(""))
        return 0
      }
      if (input !== undefined) yield { type: "upload", text: null, tty: input === "-it" }
      const end = yield* hearExecution()
      if (end === "over") return 1
      yield { type: "unwatch" }
      if (end.type === "exit" && end.code === 0) return 0
      yield* complain(
        `FATA[0000] execing command in container: ${end.type === "exit" ? `command terminated with exit code ${end.code}` : end.message}\n`,
      )
      return 1
    },
  },
}
