import { readFileSync } from "node:fs"
import { describe, expect, it, onTestFinished } from "vitest"
import { compareWithRealGit, simulatedGitVersion } from "../../dev/testing/git/compare.ts"
import { realGitVersion, realMachine, simulatedMachine } from "../../dev/testing/git/machines.ts"
import { playSession } from "../../dev/testing/git/random-session.ts"
import { playScript } from "../../dev/testing/git/script.ts"

const version = realGitVersion()
/** Git 2.34 brought the merge strategy that Orrery has. */
const isComparable = version !== undefined && version.localeCompare("2.34", "en", { numeric: true }) >= 0
const hasSameWording = version === simulatedGitVersion

describe.skipIf(!isComparable)("compared with the real git (needs Git 2.34 or later)", () => {
  it.each([1, 2, 3])("random session %i has the same outcome @slow", (seed) => {
    const { differences } = compareWithRealGit((player) => playSession(seed, 40, player))
    expect(differences.filter(({ kind }) => kind === "result" || hasSameWording)).toEqual([])
  })

  it.each([
    [".gitignore", "\ufeff*.log\r\n"],
    [".git/config", "\ufeff[user]\r\n\tname = Ann\r\n"],
    [".git/config", "[user]\r\tname = Ann\r"],
    [".git/config", "[user] name = Ann ; a comment \\\n"],
    [".git/config", '[user]\nname = "Ann #\\\n1" \\\r\nLee'],
    [".git/config", '[user]\nname = "Ann\n'],
    [".git/config", "[user]\nname = OFFICE\\ann\n"],
  ])("%s with the text %j is read the same", (path, text) => {
    const real = realMachine()
    onTestFinished(() => real.remove())
    const [expected, actual] = [real, simulatedMachine()].map((machine) => {
      machine.git(".", ["init", "one"], 0)
      machine.write("one/a.log", { text: "", isExecutable: false })
      machine.write(`one/${path}`, { text, isExecutable: false })
      const { code, stdout } = machine.git("one", path === ".gitignore" ? ["status", "-s"] : ["config", "user.name"], 0)
      return { code, stdout }
    })
    expect(actual).toEqual(expected)
  })

  it.skipIf(!hasSameWording)(
    `rebases give the same commits and messages (needs Git ${simulatedGitVersion}) @slow`,
    () => {
      const script = readFileSync(new URL("rebase.txt", import.meta.url), "utf8")
      expect(compareWithRealGit((player) => playScript(script, player)).differences).toEqual([])
    },
  )

  it.skipIf(!hasSameWording)(
    `every subcommand works or says that it is not simulated (needs Git ${simulatedGitVersion})`,
    () => {
      const real = realMachine()
      onTestFinished(() => real.remove())
      const names = real.git(".", ["--list-cmds=main"], 0).stdout.trim().split("\n")
      const simulated = simulatedMachine()
      const isKnown = (name: string): boolean => {
        const { code, stderr } = simulated.git(".", [name, "--help"], 0)
        return code === 0 || stderr.includes(`git ${name} is not simulated`)
      }
      expect(names.length).toBeGreaterThan(100)
      expect(names.filter((name) => !isKnown(name))).toEqual([])
    },
  )

  it.skipIf(!hasSameWording)(
    `mistakes and rare options print the same (needs Git ${simulatedGitVersion}) @long`,
    () => {
      const script = readFileSync(new URL("differential.txt", import.meta.url), "utf8")
      expect(compareWithRealGit((player) => playScript(script, player)).differences).toEqual([])
    },
  )
})
