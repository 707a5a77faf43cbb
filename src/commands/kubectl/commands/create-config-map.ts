import { goQuote } from "../../../core/api/go-text.ts"
import { isConfigMapKey } from "../../../core/api/names.ts"
import type { Command } from "../command.ts"
import { contentHash } from "../content-hash.ts"
import { addEnvironmentFiles, addFiles, addLiterals, checkContents, contentFlags, type Add } from "../contents.ts"
import { commandError } from "../../../machine/command-kit/errors.ts"
import { createGenerated, generatorFlags, inKeyOrder, metadataFor, oneName } from "../generate.ts"

/** `kubectl create configmap NAME --from-literal=… --from-file=… --from-env-file=…`. */
export const createConfigMap: Command = {
  name: "create configmap",
  aliases: ["create cm"],
  flags: [...generatorFlags, ...contentFlags],
  *run(call) {
    const { flags } = call
    const name = oneName(call)
    if (name === "") throw commandError("name must be specified")
    checkContents(call)
    const entries = new Map<string, string>()
    const binary = new Map<string, string>()
    const add: Add = (key, value) => {
      const reasons = isConfigMapKey(key)
      if (reasons.length > 0)
        throw commandError(`${goQuote(key)} is not a valid key name for a ConfigMap: ${reasons.join(",")}`)
      if (entries.has(key) || binary.has(key))
        throw commandError(
          `cannot add key ${goQuote(key)}, another key by that name already exists in ${entries.has(key) ? "Data" : "BinaryData"} for ConfigMap ${goQuote(name)}`,
        )
      if (typeof value === "string") entries.set(key, value)
      else binary.set(key, value.base64)
    }
    yield* addFiles(flags.list("from-file"), add)
    addLiterals(flags.list("from-literal"), add)
    yield* addEnvironmentFiles(flags.list("from-env-file"), "config", add)
    const data = inKeyOrder(Object.fromEntries(entries))
    const binaryField = binary.size > 0 ? { binaryData: inKeyOrder(Object.fromEntries(binary)) } : {}
    const suffix = flags.bool("append-hash") ? `-${contentHash({ kind: "ConfigMap", name, data, ...binaryField })}` : ""
    yield* createGenerated(
      call,
      {
        kind: "ConfigMap",
        apiVersion: "v1",
        metadata: metadataFor(call, name + suffix),
        ...(entries.size > 0 ? { data } : {}),
        ...binaryField,
      },
      { errorPrefix: "failed to create configmap: " },
    )
  },
}
