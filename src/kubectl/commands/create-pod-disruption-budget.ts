import { parseIntOrString } from "../../base/intorstring.ts"
import type { Command } from "../command.ts"
import { refuse } from "../../command-kit/errors.ts"
import { createMade, generatorFlags, metadataFor, oneName } from "../generate.ts"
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
    if (selector === "") throw refuse("a selector must be specified")
    if (min === "" && max === "") throw refuse("one of min-available or max-unavailable must be specified")
    if (min !== "" && max !== "") throw refuse("min-available and max-unavailable cannot be both specified")
    if (!/^(\d+%?)?$/.test(min)) throw refuse("invalid format specified for min-available")
    if (!/^(\d+%?)?$/.test(max)) throw refuse("invalid format specified for max-unavailable")
    const wanted = selectorObject(selector)
    const spec =
      min === ""
        ? { selector: wanted, maxUnavailable: parseIntOrString(max) }
        : { minAvailable: parseIntOrString(min), selector: wanted }
    const status = { disruptionsAllowed: 0, currentHealthy: 0, desiredHealthy: 0, expectedPods: 0 }
    yield* createMade(
      call,
      { kind: "PodDisruptionBudget", apiVersion: "policy/v1", metadata: metadataFor(call, name), spec, status },
      { failing: "failed to create poddisruptionbudgets: " },
    )
  },
}
