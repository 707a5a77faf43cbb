// Runs a command in a clone. Loading the simulator's thousands of files takes seconds, so it runs from a cached bundle.
import { bundledCli } from "../tooling/cli-cache.ts"

const [command = "start"] = process.argv.slice(2)
/** The server and `--version` do not load the simulator, and must not wait for a bundle. */
const isLight = command === "start" || (command.startsWith("-") && !["-h", "--help"].includes(command))
const bundle = isLight ? undefined : bundledCli()

if (!isLight && !bundle) (await import("../tooling/generate/generate.ts")).generate()
await (bundle ? import(bundle.href) : import("./main.ts"))
