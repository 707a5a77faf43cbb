import { expect, test, vi } from "vitest"
import type { WorkerRequest } from "../../worker/protocol/protocol.ts"
import { connect } from "../cluster/engine/connection.ts"
import { world } from "../cluster/engine/world.ts"
import { FakeEngine } from "../cluster/fixtures/fake-engine.ts"
import { draft } from "../tools/editor/draft.ts"
import { settings, showSheet } from "../view-state/settings.ts"
import { applyText } from "./world.ts"
import { sheetOf } from "../view-state/panes.ts"

test("shows the editor with the error if a manifest is too large or is refused", async () => {
  vi.stubGlobal("requestAnimationFrame", () => 0)
  const engine = new FakeEngine()
  connect(engine.handle)
  world.setState({ booted: {} as never })
  for (const manifest of ["x".repeat(1_000_001), "---\n".repeat(1_000)]) {
    showSheet("events")
    draft.setState({ refused: undefined })
    void applyText(manifest)
    await expect.poll(() => sheetOf(settings.getState())).toBe("editor")
    expect(draft.getState().refused).toBeDefined()
  }
  expect(engine.requests.filter(({ type }) => type === "run")).toEqual([])
  showSheet("events")
  void applyText("kind: {")
  const request = await vi.waitUntil(() => engine.requests.find((each) => each.type === "run"))
  engine.respond({ type: "output", outputs: [{ type: "terminal/end", run: request.run, exit: 1 }] })
  await expect.poll(() => engine.requests.at(-1)?.type).toBe("check")
  engine.respond({
    type: "checked",
    id: (engine.requests.at(-1) as Extract<WorkerRequest, { type: "check" }>).id,
    documents: [],
  })
  await expect.poll(() => sheetOf(settings.getState())).toBe("editor")
})

test("applies manifests from the host page one at a time", async () => {
  vi.stubGlobal("requestAnimationFrame", () => 0)
  const engine = new FakeEngine()
  const { requests } = engine
  connect(engine.handle)
  world.setState({ booted: {} as never })
  const runs = (): readonly Extract<WorkerRequest, { type: "run" }>[] =>
    requests.filter((request) => request.type === "run")
  void applyText("kind: Namespace")
  void applyText("kind: ConfigMap")
  await expect.poll(() => runs()).toHaveLength(1)
  engine.respond({ type: "output", outputs: [{ type: "terminal/end", run: runs()[0]?.run ?? "", exit: 0 }] })
  await expect.poll(() => requests.at(-1)?.type).toBe("check")
  engine.respond({
    type: "checked",
    id: (requests.at(-1) as Extract<WorkerRequest, { type: "check" }>).id,
    documents: [],
  })
  await expect.poll(() => runs().map(({ stdin }) => stdin)).toEqual(["kind: Namespace", "kind: ConfigMap"])
})
