import { goQuote } from "../../api/go-text.ts"
import { isConfigMapKey } from "../../api/names.ts"
import type { Command } from "../command.ts"
import { contentHash } from "../content-hash.ts"
import { addEnvironmentFiles, addFiles, addLiterals, checkContents, contentFlags, type Add } from "../contents.ts"
import { refuse } from "../../command-kit/errors.ts"
import { createMade, generatorFlags, inKeyOrder, metadataFor, oneName } from "../generate.ts"

/** `kubectl create configmap NAME --from-literal=… --from-file=… --from-env-file=…`. */
export const createConfigMap: Command = {
  name: "create configmap",
  aliases: ["create cm"],
  flags: [...generatorFlags, ...contentFlags],
  *run(call) {
    const { flags } = call
    const name = oneName(call)
    if (name === "") throw refuse("name must be specified")
    checkContents(call)
    const held = new Map<string, string>()
    const binary = new Map<string, string>()
    const add: Add = (key, value) => {
      const reasons = isConfigMapKey(key)
      if (reasons.length > 0)
        throw refuse(`${goQuote(key)} is not a valid key name for a ConfigMap: ${reasons.join(",")}`)
      if (held.has(key) || binary.has(key))
        throw refuse(
          `cannot add key ${goQuote(key)}, another key by that name already exists in ${held.has(key) ? "Data" : "BinaryData"} for ConfigMap ${goQuote(name)}`,
        )
      if (typeof value === "string") held.set(key, value)
      else binary.set(key, value.base64)
    }
    yield* addFiles(flags.list("from-file"), add)
    addLiterals(flags.list("from-literal"), add)
    yield* addEnvironmentFiles(flags.list("from-env-file"), "config", add)
    const data = inKeyOrder(Object.fromEntries(held))
    const binaryField = binary.size > 0 ? { binaryData: inKeyOrder(Object.fromEntries(binary)) } : {}
    const suffix = flags.bool("append-hash") ? `-${contentHash({ kind: "ConfigMap", name, data, ...binaryField })}` : ""
    yield* createMade(
      call,
      {
        kind: "ConfigMap",
        apiVersion: "v1",
        metadata: metadataFor(call, name + suffix),
        ...(held.size > 0 ? { data } : {}),
        ...binaryField,
      },
      { failing: "failed to create configmap: " },
    )
  },
}
