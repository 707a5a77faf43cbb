import fc from "fast-check"
import { testRecordings } from "./check-corpus.ts"
import { testGrading } from "./check-grading.ts"
import { testSnapshots } from "./check-snapshots.ts"
import { ofKind } from "./files.ts"

/** Drawn with the seed of the property tests, ORRERY_TEST_SEED. */
const sample = (names: string[], size: number): string[] =>
  fc.sample(fc.noBias(fc.subarray(names, { minLength: size, maxLength: size })), 1).flat()

testRecordings([...sample(ofKind("lessons"), 4), ...sample(ofKind("drills"), 2), ...sample(ofKind("exams"), 1)])
testGrading(sample(ofKind("drills"), 1))
testSnapshots([...new Set(["0.1.0/lessons/operators", ...sample(ofKind("lessons"), 2)])])
