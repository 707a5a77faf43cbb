import type { FileProblem, Run } from "./effects.ts"
import { commandError } from "./errors.ts"

/** Writes a file, creating its parent directories. Throws if that fails. */
export function* writeFile(path: string, text: string): Run<void> {
  const failure = (yield { type: "keep", path, text }) as FileProblem | null
  if (failure) throw commandError(`open ${path}: ${failure.problem}`)
}
