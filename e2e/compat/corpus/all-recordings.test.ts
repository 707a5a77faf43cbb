// @long
import { testRecordings } from "./check-corpus.ts"
import { testGrading } from "./check-grading.ts"
import { recordings } from "./files.ts"

testRecordings(recordings)
testGrading(recordings.filter((name) => !name.includes("/lessons/")))
