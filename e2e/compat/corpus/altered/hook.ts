// For `node --import`: turns this engine into another, by the edits that ORRERY_TEST_TIMINGS names.
import { registerHooks } from "node:module"
import { alterations, type Edit, type Timings } from "./timings.ts"

const timings = process.env["ORRERY_TEST_TIMINGS"] as Timings
const edits: readonly Edit[] = [
  ...alterations[timings],
  ["world/cluster/engine-id.ts", /(?<=engineId = ")\w+/, timings],
]

registerHooks({
  load(url, context, nextLoad) {
    const loaded = nextLoad(url, context)
    const own = edits.filter(([file]) => url.endsWith(`/src/${file}`))
    if (own.length === 0) return loaded
    let source = typeof loaded.source === "string" ? loaded.source : new TextDecoder().decode(loaded.source)
    for (const [file, pattern, value] of own) {
      if (!pattern.test(source)) throw new Error(`${file} no longer matches ${pattern}: update timings.ts`)
      source = source.replace(pattern, value)
    }
    return { ...loaded, source }
  },
})
