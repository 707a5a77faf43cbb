// Checks that the given folders follow config/import-rules.js, and have no import cycles, not even of types.
// dependency-cruiser's own rule for cycles searches the whole graph once for each import, which takes minutes.
import { cruise, format } from "dependency-cruiser"
import extractOptions from "dependency-cruiser/config-utl/extract-depcruise-options"
import { findCycle } from "./import-cycle.ts"

const { output: graph } = await cruise(process.argv.slice(2), await extractOptions("./config/import-rules.js"))
if (typeof graph === "string") throw new Error("config/import-rules.js must not set an output type.")

const report = await format(graph, { outputType: "err" })
console.log(report.output)

const imports = graph.modules.map(
  ({ source, dependencies }) => [source, dependencies.map((each) => each.resolved)] as const,
)
const cycle = findCycle(new Map(imports))
if (cycle) console.log(`  error no-cycles: ${cycle.join(" → ")}`)
process.exitCode = cycle || report.exitCode !== 0 ? 1 : 0
