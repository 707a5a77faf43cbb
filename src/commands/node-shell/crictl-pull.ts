import type { Result } from "../../core/base/result.ts"
import { minutes } from "../../core/base/time.ts"
import type { RuntimeName } from "../../machine/config/runtimes.ts"
import { criSockets, type RuntimeRequest } from "../../machine/containers/runtime/cri.ts"
import { print, printError } from "../../machine/terminal/effects.ts"
import type { CallProgram } from "../../machine/terminal/machine.ts"
import { onNode } from "./operations.ts"

const pullTimeout = minutes(30)

/** Waits for a pull. Its arguments are `RUNTIME IMAGE [USER:PASSWORD]`. */
export const crictlPull: CallProgram = {
  *run({ argv: [name, image = "", login] }) {
    const runtime = name as RuntimeName
    const [username = "", password = ""] = login?.split(/:(.*)/s) ?? []
    const words: RuntimeRequest = {
      type: "cri/PullImage",
      image,
      ...(login !== undefined && { credentials: [{ username, password }] }),
    }
    const result = (yield { type: "local", binding: criSockets[runtime], words, withinMicros: pullTimeout }) as
      | Result<unknown>
      | "late"
    if (result === "late" || !result.ok) {
      const error = result === "late" ? "the runtime does not answer" : result.error
      yield* printError(`FATA[0000] pulling image: ${error}\n`)
      return 1
    }
    yield* print(`Image is up to date for ${yield* onNode("imageDigest", image, runtime)}\n`)
    return 0
  },
}
