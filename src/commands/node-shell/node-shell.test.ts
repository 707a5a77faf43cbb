import { describe } from "vitest"
import { testTranscripts } from "../../dev/testing/terminal-transcripts.ts"

describe("transcripts @medium", () => testTranscripts(import.meta.dirname))
