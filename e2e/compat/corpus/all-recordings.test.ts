// @long
import { sampleCases } from "../../../src/dev/testing/sample-cases.ts"
import { testRecordings } from "./check-corpus.ts"
import { testGrading } from "./check-grading.ts"
import { recordings } from "./files.ts"

const results = recordings.filter((name) => !name.includes("/lessons/"))

testRecordings(sampleCases(recordings, 16))
testGrading(sampleCases(results, 4))
