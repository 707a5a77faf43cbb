// @long
import { describe, expect, it } from "vitest"
import { sampleCases } from "../../dev/testing/sample-cases.ts"
import { compareWithRealGit, simulatedGitVersion } from "../../dev/testing/git/compare.ts"
import { realGitVersion } from "../../dev/testing/git/machines.ts"
import { playSession } from "../../dev/testing/git/random-session.ts"

const seeds = Array.from({ length: 100 }, (_, index) => index + 1)

describe.skipIf(realGitVersion() !== simulatedGitVersion)(
  `compared with the real git (needs Git ${simulatedGitVersion})`,
  () => {
    it.each(sampleCases(seeds, 3))("random session %i has the same ids, files, status and exit codes", (seed) => {
      const { differences } = compareWithRealGit((player) => playSession(seed, 60, player))
      expect(differences.filter(({ kind }) => kind === "result")).toEqual([])
    })
  },
)
