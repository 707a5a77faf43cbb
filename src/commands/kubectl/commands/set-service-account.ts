import type { Command } from "../command.ts"
import { commandError } from "../../../machine/command-kit/errors.ts"
import { setEach, setFlags, setSubjects, withPodSpec } from "../set-helpers.ts"

/** `kubectl set serviceaccount`: sets the ServiceAccount of a Pod template. */
export const setServiceAccount: Command = {
  name: "set serviceaccount",
  aliases: ["set sa"],
  flags: setFlags.filter(({ name }) => name !== "selector"),
  *run(call) {
    const account = call.args.at(-1)
    if (account === undefined) throw commandError("serviceaccount is required")
    const subjects = yield* setSubjects(call, call.args.slice(0, -1))
    yield* setEach(call, subjects, {
      done: "serviceaccount updated",
      errorPrefix: "failed to patch ServiceAccountName ",
      always: true,
      change: (object, subject) => withPodSpec(subject, object, (spec) => ({ ...spec, serviceAccountName: account })),
    })
  },
}
