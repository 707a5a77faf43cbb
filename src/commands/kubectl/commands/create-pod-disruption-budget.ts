import { parseIntOrString } from "../../../core/base/intorstring.ts"
import type { Command } from "../command.ts"
import { commandError } from "../../../machine/command-kit/errors.ts"
import { createGenerated, generatorFlags, metadataFor, oneName } from "../generate.ts"
import { selectorObject } from "../selector-object.ts"

/** `kubectl create poddisruptionbudget NAME --selector=… --min-available=…|--max-unavailable=…`. */
export const createPodDisruptionBudget: Command = {
  name: "create poddisruptionbudget",
  aliases: ["create pdb"],
  flags: [
    ...generatorFlags,
    { name: "selector", type: "text" },
    { name: "min-available", type: "text" },
    { name: "max-unavailable", type: "text" },
  ],
  *run(call) {
    const { flags } = call
    const name = oneName(call)
    const [selector, min, max] = [flags.text("selector"), flags.text("min-available"), flags.text("max-unavailable")]
    if (selector === "") throw commandError("a selector must be specified")
    if (min === "" && max === "") throw commandError("one of min-available or max-unavailable must be specified")
    if (min !== "" && max !== "") throw commandError("min-available and max-unavailable cannot be both specified")
    if (!/^(\d+%?)?$/.test(min)) throw commandError("invalid format specified for min-available")
    if (!/^(\d+%?)?$/.test(max)) throw commandError("invalid format specified for max-unavailable")
    const requested = selectorObject(selector)
    const spec =
      min === ""
        ? { selector: requested, maxUnavailable: parseIntOrString(max) }
        : { minAvailable: parseIntOrString(min), selector: requested }
    const status = { disruptionsAllowed: 0, currentHealthy: 0, desiredHealthy: 0, expectedPods: 0 }
    yield* createGenerated(
      call,
      { kind: "PodDisruptionBudget", apiVersion: "policy/v1", metadata: metadataFor(call, name), spec, status },
      { errorPrefix: "failed to create poddisruptionbudgets: " },
    )
  },
}
