import { execFile } from "node:child_process"
import { fileURLToPath } from "node:url"
import { promisify } from "node:util"
import type { AlteredReplay } from "./main.ts"
import type { Timings } from "./timings.ts"

async function run(timings: Timings, script: string, args: readonly string[], stdin = ""): Promise<string> {
  const [hook, path] = [new URL("hook.ts", import.meta.url).href, fileURLToPath(new URL(script, import.meta.url))]
  const options = { env: { ...process.env, ORRERY_TEST_TIMINGS: timings }, maxBuffer: 100e6 }
  const running = promisify(execFile)(process.execPath, ["--import", hook, path, ...args], options)
  running.child.stdin?.end(stdin)
  return (await running).stdout
}

/** Replays recordings in one process, whose engine has other timings. */
export async function replayAltered(timings: Timings, texts: readonly string[]): Promise<readonly AlteredReplay[]> {
  return JSON.parse(await run(timings, "main.ts", [], JSON.stringify(texts))) as AlteredReplay[]
}

/** The output of `orrery` on such an engine. Rejects unless it exits with 0. */
export const alteredOrrery = (timings: Timings, ...args: readonly string[]): Promise<string> =>
  run(timings, "../../../../src/cli/main.ts", args)
