import { canonicalQuantity } from "../../../core/base/quantity.ts"
import type { Command } from "../command.ts"
import { commandError } from "../../../machine/command-kit/errors.ts"
import { createGenerated, generatorFlags, inKeyOrder, metadataFor, oneName } from "../generate.ts"
import { quantitiesOf } from "../quantities.ts"

/** `kubectl create quota NAME --hard=cpu=1,pods=3 --scopes=…`. */
export const createQuota: Command = {
  name: "create quota",
  aliases: ["create resourcequota"],
  flags: [...generatorFlags, { name: "hard", type: "text" }, { name: "scopes", type: "text" }],
  *run(call) {
    const { flags } = call
    const name = oneName(call)
    if (name === "") throw commandError("name must be specified")
    const hard = quantitiesOf(
      flags.text("hard"),
      (wrong) => `Invalid argument syntax ${wrong}, expected <resource>=<value>`,
    )
    const scopes = flags.text("scopes") === "" ? [] : flags.text("scopes").split(",")
    if (scopes.includes("")) throw commandError('invalid resource quota scope ""')
    const amounts = Object.fromEntries(
      Object.entries(hard).map(([key, value]) => [key, canonicalQuantity(value) ?? value]),
    )
    const spec = {
      ...(Object.keys(hard).length > 0 ? { hard: inKeyOrder(amounts) } : {}),
      ...(scopes.length > 0 ? { scopes } : {}),
    }
    yield* createGenerated(
      call,
      { kind: "ResourceQuota", apiVersion: "v1", metadata: metadataFor(call, name), spec, status: {} },
      { errorPrefix: "failed to create quota: " },
    )
  },
}
