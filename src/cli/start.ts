// Generates the code that the command's imports need, then runs the command.
import { generate } from "../tools/generate/generate.ts"

generate()
await import("./main.ts")
