// @long
import { sampleCases } from "../../../src/dev/testing/sample-cases.ts"
import { testSnapshots } from "./check-snapshots.ts"
import { recordings } from "./files.ts"

testSnapshots(sampleCases(recordings, 4))
