// Runs the programs of differential.txt in a Pod and under the Node.js that runs this test.
import { spawnSync } from "node:child_process"
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs"
import { constants, tmpdir } from "node:os"
import { join } from "node:path"
import { afterAll, beforeAll, expect, test } from "vitest"
import { Laptop } from "../../../../dev/testing/laptop.ts"

const programs = readFileSync(new URL("differential.txt", import.meta.url), "utf8")
  .split(/^--- /m)
  .slice(1)
  .map((section) => [section.slice(0, section.indexOf("\n")), section.slice(section.indexOf("\n") + 1)] as const)

const cwd = mkdtempSync(join(tmpdir(), "node-differential-"))
const laptop = new Laptop()

beforeAll(() => void laptop.exec("kubectl run node --image=node:24-alpine -- sleep 9999; sleep 60", 70))
afterAll(() => rmSync(cwd, { recursive: true }))

function realResult(name: string, source: string): string {
  writeFileSync(join(cwd, name), source)
  const { stdout, status, signal } = spawnSync(process.execPath, [name, "-a", "b"], { cwd, env: {}, encoding: "utf8" })
  return `${stdout}exit ${signal ? 128 + constants.signals[signal] : status}\n`
}

test.skipIf(process.platform !== "linux").each(programs)(
  "%s has the output and exit code of Node.js (needs Linux)",
  (name, source) => {
    const script = `cd /tmp; cat > ${name}; node ${name} -a b 2> /dev/null; echo exit $?`
    expect(laptop.exec(`kubectl exec -i node -- sh -c '${script}'`, 5, source)).toBe(`${realResult(name, source)}[0]`)
  },
)
