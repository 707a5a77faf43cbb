import { describe } from "vitest"
import { testTranscripts } from "../../dev/testing/terminal-transcripts.ts"

describe("kubeadm @medium", () => testTranscripts(import.meta.dirname))
