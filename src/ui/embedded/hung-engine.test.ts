import { expect, test, vi } from "vitest"
import { seconds } from "../../core/base/time.ts"
import type { Saved } from "../../worker/protocol/time.ts"
import { connect } from "../cluster/engine/connection.ts"
import { world } from "../cluster/engine/world.ts"
import { FakeEngine } from "../cluster/fixtures/fake-engine.ts"
import { readAddress } from "./address.ts"
import { openFromOptions } from "./world.ts"
import { shownNotice } from "../cluster/saving/notices.ts"

test("an embed whose engine hung resumes from its last save, and does not apply its manifest twice", async () => {
  vi.stubGlobal("requestAnimationFrame", () => 0)
  const engine = new FakeEngine()
  connect(engine.handle)
  openFromOptions(engine.handle, readAddress("#manifest=kind:%20Namespace"))
  const { respond } = engine
  const booted = () =>
    ({ type: "booted", id: engine.openingId, seed: 1, epochMicros: 0, engine: "", kinds: [] }) as const
  const applied = (): number => engine.requests.filter(({ type }) => type === "run").length
  respond(booted())
  world.setState({ now: seconds(1), branch: 1 })
  await expect.poll(() => applied()).toBe(1)
  const saveRequest = await vi.waitUntil(() => engine.requests.find((request) => request.type === "save"))
  const saved = { epochMicros: 0, now: seconds(61) } as Saved
  respond({ type: "saved", openingId: engine.openingId, id: saveRequest.id, saved })
  await new Promise((resolve) => setTimeout(resolve))
  respond({ type: "replaced" })
  expect(engine.requests.at(-1)).toEqual({ type: "open", id: engine.openingId, from: { type: "saved", saved } })
  expect(shownNotice.getState()).toMatchObject({ say: "stoodStill" })
  respond({ ...booted(), until: saved.now })
  world.setState({ now: saved.now })
  await new Promise((resolve) => setTimeout(resolve, 50))
  expect(applied()).toBe(1)
})
