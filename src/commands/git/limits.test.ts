import { expect, it } from "vitest"
import { remoteUrl, simulatedMachine } from "../../dev/testing/git/machines.ts"

function newRepository() {
  const machine = simulatedMachine()
  machine.git(".", ["clone", remoteUrl], 0)
  return {
    git: (line: string) => machine.git("shop", line.split(" "), 0),
    write: (path: string, text: string) => machine.write(`shop/${path}`, { text, isExecutable: false }),
  }
}

it("refuses a large file, and stages nothing", () => {
  const { git, write } = newRepository()
  write("a", "small")
  write("b", "x".repeat(1_000_001))
  expect(git("add .").stderr).toContain("b exceeds Orrery's limit of 1 MB")
  expect(git("status -s").stdout).toBe("?? a\n?? b\n")
})

it("undoes a command that fills the disk", () => {
  const { git, write } = newRepository()
  write("a", "first")
  git("add a")
  git("commit -m first")
  write("a", "x".repeat(50_000))
  for (let count = 0; count < 6; count++) write(`../filler-${count}`, "x".repeat(9_990_000))
  expect(git("commit -am second")).toEqual({ code: 128, stdout: "", stderr: expect.stringContaining("No space left") })
  expect(git("log --format=%s").stdout + git("status -s").stdout).toBe("first\n M a\n")
})

it("refuses a push above the server's limits as a whole", () => {
  const { git } = newRepository()
  git("commit --allow-empty -m first")
  const refspecs = Array.from({ length: 201 }, (_, index) => `main:b${index}`)
  expect(git(`push origin ${refspecs.join(" ")}`).stderr).toContain("at most 200 branches and tags")
  expect(git("fetch").stderr + git("branch -r").stdout).toBe("")
})
