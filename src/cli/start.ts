// Generates the code that the command's imports need, then runs the command.
import { generate } from "../tooling/generate/generate.ts"

generate()
await import("./main.ts")
