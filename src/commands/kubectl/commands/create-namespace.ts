import type { Command } from "../command.ts"
import { createGenerated, generatorFlags, oneName } from "../generate.ts"

/** `kubectl create namespace NAME`. */
export const createNamespace: Command = {
  name: "create namespace",
  aliases: ["create ns"],
  flags: generatorFlags,
  *run(call) {
    yield* createGenerated(call, {
      kind: "Namespace",
      apiVersion: "v1",
      metadata: { name: oneName(call) },
      spec: {},
      status: {},
    })
  },
}
