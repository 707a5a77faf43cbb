import { expect, test, vi } from "vitest"
import { logged, type PackageChange } from "./logs.ts"

const files = vi.hoisted(() => new Map<string, string>())

vi.mock("../operations.ts", () => ({
  onNode(_: string, path: string, text: string) {
    files.set(path, (files.get(path) ?? "") + text)
    return []
  },
}))

/** The clock advances by a second whenever it is read. */
function logsOf(changes: readonly PackageChange[]): readonly (string | undefined)[] {
  files.clear()
  const run = logged("apt-get install", changes, [] as never)
  let now = 0
  for (let step = run.next(); !step.done;) step = run.next(1_000_000 * now++)
  return [files.get("/var/log/apt/history.log"), files.get("/var/log/dpkg.log")]
}

test("apt groups the changes by action, and dpkg logs the beginning and the result of each", () => {
  const [history, dpkg] = logsOf([
    { action: "Purge", name: "d", versions: ["4"] },
    { action: "Remove", name: "c", versions: ["3"] },
    { action: "Upgrade", name: "b", versions: ["1", "2"] },
    { action: "Install", name: "a", versions: ["5"] },
  ])
  expect(history).toBe(`
Start-Date: 1970-01-01  00:00:00
Commandline: apt-get install
Install: a:amd64 (5)
Upgrade: b:amd64 (1, 2)
Remove: c:amd64 (3)
Purge: d:amd64 (4)
End-Date: 1970-01-01  00:00:01
`)
  expect(dpkg).toBe(`1970-01-01 00:00:00 purge d:amd64 4 <none>
1970-01-01 00:00:00 remove c:amd64 3 <none>
1970-01-01 00:00:00 upgrade b:amd64 1 2
1970-01-01 00:00:00 install a:amd64 <none> 5
1970-01-01 00:00:01 status not-installed d:amd64 <none>
1970-01-01 00:00:01 status config-files c:amd64 3
1970-01-01 00:00:01 status installed b:amd64 2
1970-01-01 00:00:01 status installed a:amd64 5
`)
})

test("a command that changes nothing is not logged", () => expect(logsOf([])).toEqual([undefined, undefined]))
