import { describe } from "vitest"
import { testRecordings } from "./check-corpus.ts"
import { testGrading } from "./check-grading.ts"
import { testSnapshots } from "./check-snapshots.ts"
import { ofKind } from "./files.ts"
import { sample } from "./sample.ts"

describe("a sample of the released recordings @slow", () => {
  testRecordings([...sample(ofKind("lessons"), 3), ...sample(ofKind("drills"), 1)])
  testGrading(sample(ofKind("drills"), 1))
  testSnapshots([...new Set(["0.1.0/lessons/operators", ...sample(ofKind("lessons"), 1)])])
})
