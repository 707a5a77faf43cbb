import { runs, type Image } from "./image.ts"
import { ends } from "./starters.ts"

const usage = `Usage: /run-operator /PATH/FILE.js

Runs a controller that is written in JavaScript. The file exports "watch" and "reconcile".
On the laptop, "operator manifests FILE.js" prints a Deployment that runs it.
`

/** Orrery's runtime for operators that learners write. The program is in `operator/`. */
export const operatorImage: Image = {
  repository: "orrery.dev/operator",
  tags: /^(latest|1)$/,
  sizeBytes: 12_000_000,
  entrypoint: ["/run-operator"],
  cmd: [],
  commands: false,
  own(process) {
    if (!runs(process, "run-operator")) return undefined
    const [, file = "", ...rest] = process.argv
    if (!file.startsWith("/") || rest.length > 0) return ends(process, usage, file === "--help" ? 0 : 2)
    return { type: "run", program: "operator", config: process }
  },
}
