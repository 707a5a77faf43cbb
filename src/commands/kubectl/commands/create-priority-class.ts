import type { Command } from "../command.ts"
import { createGenerated, omitEmpty, generatorFlags, oneName } from "../generate.ts"

/** `kubectl create priorityclass NAME --value=…`. */
export const createPriorityClass: Command = {
  name: "create priorityclass",
  aliases: ["create pc"],
  flags: [
    ...generatorFlags,
    { name: "value", type: "whole" },
    { name: "global-default", type: "bool" },
    { name: "description", type: "text" },
    { name: "preemption-policy", type: "text" },
  ],
  *run(call) {
    const { flags } = call
    const metadata = { name: oneName(call) }
    const object = {
      kind: "PriorityClass",
      apiVersion: "scheduling.k8s.io/v1",
      metadata,
      value: flags.int("value", 0),
      ...omitEmpty({
        globalDefault: flags.bool("global-default") || undefined,
        description: flags.text("description"),
        preemptionPolicy: flags.text("preemption-policy", "PreemptLowerPriority"),
      }),
    }
    yield* createGenerated(call, object, { errorPrefix: "failed to create priorityclass: " })
  },
}
