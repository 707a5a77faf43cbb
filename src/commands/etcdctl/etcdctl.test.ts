import { testTranscripts } from "../../dev/testing/terminal-transcripts.ts"

testTranscripts(import.meta.dirname)
