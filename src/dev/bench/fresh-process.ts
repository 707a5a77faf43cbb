import { execFileSync, type ExecFileSyncOptions } from "node:child_process"

/** Runs a script in a new Node.js process, and returns the JSON that it prints. */
export const inFreshProcess = (
  args: readonly string[],
  options: Pick<ExecFileSyncOptions, "cwd" | "env"> = {},
): unknown => JSON.parse(execFileSync(process.execPath, args, { ...options, encoding: "utf8" }))
