import { fingerprint } from "../../core/base/hash.ts"
import type { Input } from "../../core/sim/recording.ts"

/** What a user can type or choose: a command, a manifest, an edited file, an answer. */
const contents = ["line", "stdin", "text", "hint", "guess"]

/** A recording keeps an input for ever, and the page asks for the digest after each one. */
const digests = new WeakMap<object, string>()

function digestOf({ body }: Input<unknown>): string {
  const fields = body as Readonly<Record<string, unknown>>
  const digest =
    digests.get(body) ?? fingerprint(JSON.stringify([body.type, ...contents.map((name) => fields[name] ?? "")]), 1)
  digests.set(body, digest)
  return digest
}

/** Identifies what a user has done. It leaves out the times, which another version of the engine may move. */
export const inputDigest = (inputs: readonly Input<unknown>[]): string => fingerprint(inputs.map(digestOf).join(), 1)
