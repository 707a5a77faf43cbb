import { deepFreeze } from "../../core/base/freeze.ts"
import type { JsonObject } from "../../core/base/json.ts"
import { plus, seconds } from "../../core/base/time.ts"
import type { Context } from "../../core/sim/types.ts"
import type { LogLine } from "./log-line.ts"
import type { MemberState } from "./member.ts"

/** A line of etcd's structured log. */
const repeatInterval = seconds(5)

/** Queues a line for the container's log. */
export function log(state: MemberState, level: LogLine["level"], msg: string, fields: JsonObject = {}): void {
  if (state.config.administered) state.logLines = deepFreeze([...state.logLines, { level, msg, fields }])
}

export const logRaft = (state: MemberState, msg: string): void => log(state, "info", msg, { logger: "raft" })

/** For a problem that recurs with every heartbeat or request: logs it once every few seconds. */
export function warnRarely(state: MemberState, context: Context, msg: string, fields: JsonObject): void {
  const key = `${msg}/${JSON.stringify(fields["remote-peer-id"] ?? "")}`
  if (context.now < (state.quietUntil.get(key) ?? 0)) return
  state.quietUntil.set(key, plus(context.now, repeatInterval))
  log(state, "warn", msg, fields)
}

/** Logs a fatal error. The process exits after the current event. */
export function fatal(state: MemberState, msg: string, error: string): void {
  log(state, "fatal", msg, { error })
  state.exitCode = 1
}
