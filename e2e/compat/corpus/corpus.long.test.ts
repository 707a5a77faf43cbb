import { testRecordings } from "./check-corpus.ts"
import { recordings } from "./files.ts"

testRecordings(recordings)
