import { entryOf } from "../../core/api/calls/directory.ts"
import { isObject } from "../../core/base/json.ts"
import type { Context } from "../../core/sim/types.ts"
import { addToDirectory, standInsMakeCalls } from "../../machine/net/directory.ts"
import type { HandlerResult } from "./exchange.ts"
import type { Origin } from "./origin.ts"

const writes: ReadonlySet<string> = new Set(["create", "update", "patch"])

/** Not part of Kubernetes: adds a written Service or a new workload to the directory that stand-ins read. */
export function noteName(context: Context, { info, request }: Origin, response: HandlerResult): void {
  if (response.type !== "answer" || !writes.has(info.verb) || info.subresource !== "") return
  if (response.code !== 201 && info.resource !== "services") return
  if (!isObject(response.body) || request.path.includes("dryRun=") || !standInsMakeCalls(context)) return
  const entry = entryOf(response.body)
  if (entry) addToDirectory(context, entry)
}
