import { fingerprint } from "../../core/base/hash.ts"
import type { Input } from "../../core/sim/recording.ts"

/** Identifies what a user has done. It leaves out the times, which another version of the engine may move. */
export const inputDigest = (inputs: readonly Input<unknown>[]): string =>
  fingerprint(JSON.stringify(inputs.map(({ body }) => [body.type, "line" in body ? body.line : ""])), 1)
