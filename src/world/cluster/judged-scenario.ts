import { positionsIn } from "../../core/api/yaml-positions.ts"
import type { Files } from "../scenarios/script/files.ts"
import { readScenarioFile } from "./scenario-file.ts"
import { hasVerdict } from "./has-verdict.ts"

/** Reads a scenario for a caller that waits for its verdict. A figure has no goals, so it would never get one. */
export function readJudgedScenario(source: string, files: Files): ReturnType<typeof readScenarioFile> {
  const read = readScenarioFile(source, files)
  if ("problems" in read) return read
  const { script } = read.scenario
  if (script.experiment || hasVerdict(script)) return read
  const path = "spec.goals"
  const message =
    "a scenario without goals is valid as an embedded figure, but has no result to check: add a goal or stopWhen"
  return { problems: [{ path, message, ...positionsIn(source)(path) }] }
}
