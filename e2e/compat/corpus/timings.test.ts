import { test } from "vitest"
import { expectSamePoints } from "./check-timings.ts"
import { ofKind, quotingResult, quotingResults, recordingNamed } from "./files.ts"
import { sample } from "./sample.ts"

test("a sample keeps its goals and points when Pods start more slowly @slow", () =>
  expectSamePoints("slower", [
    ...sample(quotingResults, 1).map((name) => [name, quotingResult(name)] as const),
    ...sample(ofKind("drills"), 1).map((name) => [name, recordingNamed(name).text] as const),
  ]))
