import type { Result } from "../../core/base/result.ts"
import { nextOf, print, printError, week } from "../../machine/command-kit/effects.ts"
import { daemonPort, type DaemonRequest, type StreamItem } from "../../machine/containers/daemon/protocol.ts"
import type { FileChanges } from "../../machine/containers/images/content-types.ts"
import type { NetworkRun } from "../../machine/terminal/network/effects.ts"
import type { RpcOutcome } from "../../machine/terminal/rpc.ts"
import { daemonError, Failure } from "./cli.ts"
import { onLaptop } from "./operations.ts"

const streamed: readonly DaemonRequest["type"][] = ["run", "follow", "exec"]

/** Sends a request and returns its result as text, which is empty except for "create". */
export function* askDaemon(payload: DaemonRequest): NetworkRun<string> {
  yield* onLaptop("startDaemon")
  const streams = streamed.includes(payload.type)
  const target = { address: "127.0.0.1", port: daemonPort, tls: undefined }
  const outcome = (yield { type: "rpc", ...target, payload, streams, withinMicros: week }) as RpcOutcome
  if ("error" in outcome) throw new Failure(`Cannot connect to the Docker daemon: ${outcome.error.message}`)
  const result = outcome.response as Result<string | null>
  if (!result.ok) throw daemonError(result.error)
  return result.value ?? ""
}

export interface Exit {
  readonly code: number
  readonly changes?: FileChanges
}

type Output = Extract<StreamItem, { type: "out" }>

const printOutput = ({ text, stderr }: Output): NetworkRun<void> => (stderr ? printError : print)(text)

/** Reads the open stream until its command exits. */
export function* awaitExit(onOutput: (output: Output) => NetworkRun<void> = printOutput): NetworkRun<Exit> {
  let built: Pick<Exit, "changes"> = {}
  for (;;) {
    const items = (yield* nextOf(week)) as readonly StreamItem[] | "over"
    if (items === "over") throw new Failure("error waiting for container: unexpected EOF", { code: 125 })
    for (const item of items) {
      if (item.type === "out") yield* onOutput(item)
      else if (item.type === "changes") built = { changes: item.changes }
      else if (item.type === "failed") throw new Failure(item.message, { code: 127 })
      else {
        yield { type: "unwatch" }
        return { code: item.code, ...built }
      }
    }
  }
}
