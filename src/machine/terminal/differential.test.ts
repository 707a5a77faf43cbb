import { spawnSync } from "node:child_process"
import { mkdtempSync, readFileSync, rmSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { expect, test } from "vitest"
import { quoted } from "../shell/index.ts"
import { runCase } from "../../dev/testing/case-runner.ts"

const succeeds = (script: string): boolean => spawnSync("bash", ["-c", script]).status === 0
// The bash of Git for Windows has the GNU tools, but not the file modes and links of Linux.
const hasBash =
  process.platform !== "win32" &&
  succeeds("((BASH_VERSINFO[0] >= 5)) && ls --version && find --version && diff --version && tar --version | grep GNU")
const hasJq = hasBash && succeeds("jq --version | grep -E '^jq-1\\.[7-9]'")

const setUp = String.raw`mkdir -p d/e; printf 'apple 3\npear 10\nplum 2\n' > a.txt; printf 'apple 3\nfig 1\n' > b.txt; echo 'kind: Pod' > d/e/c.yaml`
const scripts = readFileSync(new URL("differential.txt", import.meta.url), "utf8")
  .split("\n")
  .filter((line) => line !== "" && !line.startsWith("#"))
const usesJq = (script: string): boolean => /\bjq /.test(script)

/** Real bash's output for each script, in the form that the test cases compare. One process runs them all. */
function realResults(all: readonly string[]): readonly string[] {
  const cwd = mkdtempSync(join(tmpdir(), "differential-"))
  try {
    const env = { PATH: process.env["PATH"], LC_ALL: "C.UTF-8" }
    const runs = all.map(
      (script, i) =>
        `(umask 022; mkdir ${i}; cd ${i}; ${setUp}; ${quoted(["bash", "-c", script])} < /dev/null); printf '\\0%s\\0' $?`,
    )
    const fields = spawnSync("bash", ["-c", runs.join("\n")], { cwd, env, encoding: "utf8" }).stdout.split("\0")
    return all.map((_, i) => `${fields[2 * i]?.replace(/[^\n]$/, "$&\n")}[exit ${fields[2 * i + 1]}]`)
  } finally {
    rmSync(cwd, { recursive: true })
  }
}

function differences(all: readonly string[]): readonly string[] {
  const results = realResults(all)
  const steps = all.map((script, i) => {
    const exactly = (results[i] ?? "").replace(/[\\^$.*+?()[\]{}|]/g, "\\$&").replaceAll("\n", "\\n")
    const run = `${quoted(["bash", "-c", script])} 2> /dev/null < /dev/null`
    return `$ mkdir /tmp/${i}; cd /tmp/${i}; ${setUp}\n$ ${run}\nexpect (?<![^])${exactly}$`
  })
  return runCase(steps.join("\n"))
}

test.skipIf(!hasBash)(
  "the shell and its commands agree with the real ones (needs bash 5 and the GNU tools) @slow",
  () => {
    expect(differences(scripts.filter((script) => !usesJq(script)))).toEqual([])
  },
)

test.skipIf(!hasJq)("jq agrees with the real one (needs jq 1.7 or later)", () => {
  expect(differences(scripts.filter(usesJq))).toEqual([])
})
