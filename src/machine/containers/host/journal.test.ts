import { expect, test, vi } from "vitest"
import { failService, journalOf, logService } from "./journal.ts"

function machine() {
  const files = new Map<string, unknown>()
  const disk = { read: (key: string) => files.get(key) as never, write: files.set.bind(files) }
  return { name: "containerd", disk, now: 5, incarnation: 2, boots: 3, exit: vi.fn() }
}

test("a service's journal keeps its last 200 lines", () => {
  const context = machine()
  for (let line = 0; line <= 200; line++) logService(context as never, "kubelet", "plain", String(line))
  const lines = journalOf(context.disk, "kubelet")
  expect([lines.length, lines[0]]).toEqual([200, { at: 5, level: "plain", life: 2, boots: 3, text: "1" }])
  expect(journalOf(context.disk, "containerd")).toEqual([])
})

test("a service that cannot start exits with systemd's lines", () => {
  const context = machine()
  failService(context as never, "bad configuration")
  expect(journalOf(context.disk, "containerd").map(({ level, text }) => `${level} ${text}`)).toEqual([
    "systemd containerd.service: Main process exited, code=exited, status=1/FAILURE",
    "systemd containerd.service: Failed with result 'exit-code'.",
  ])
  expect(context.exit).toHaveBeenCalledWith(1)
})
