import { expect, test, vi } from "vitest"
import { openCatalogue } from "../../../messages/catalogue.ts"
import { FakeEngine } from "../fixtures/fake-engine.ts"
import { check, connect, startLine } from "./connection.ts"
import { world } from "./world.ts"

test("shows a refusal as a message, and also in the terminal for a command", () => {
  openCatalogue()
  vi.stubGlobal("requestAnimationFrame", () => 0)
  const engine = new FakeEngine()
  connect(engine.handle)
  const outputs: unknown[] = []
  const run = startLine("ls", { follow: false }, (output) => void outputs.push(output))
  engine.respond({ type: "refused", run, why: { say: "console/none", about: { host: "registry" } } })
  engine.respond({ type: "output", outputs: [{ type: "terminal/end", run, exit: 1 }] })
  expect(outputs).toMatchObject([{ stream: "stderr", text: "registry has no console\n" }, { type: "terminal/end" }])
  expect(world.getState().refused).toMatchObject({ message: "registry has no console" })
})

test("resolves a refused request with undefined", async () => {
  const engine = new FakeEngine()
  connect(engine.handle)
  const checked = check("")
  engine.respond({
    type: "refused",
    id: (engine.requests.at(-1) as { readonly id: number }).id,
    why: { say: "problem", about: { problem: "a part of the page could not be fetched: load the page again" } },
  })
  expect(await checked).toBeUndefined()
})
