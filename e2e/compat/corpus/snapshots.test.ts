// @long
import { testSnapshots } from "./check-snapshots.ts"
import { recordings } from "./files.ts"

testSnapshots(recordings)
