import type { Command } from "../command.ts"
import { createGenerated, generatorFlags, metadataFor, oneName } from "../generate.ts"

/** `kubectl create serviceaccount NAME`. */
export const createServiceAccount: Command = {
  name: "create serviceaccount",
  aliases: ["create sa"],
  flags: generatorFlags,
  *run(call) {
    yield* createGenerated(
      call,
      { kind: "ServiceAccount", apiVersion: "v1", metadata: metadataFor(call, oneName(call)) },
      { errorPrefix: "failed to create serviceaccount: " },
    )
  },
}
