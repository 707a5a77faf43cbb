import { expect, test, vi } from "vitest"
import { seconds } from "../../base/time.ts"
import type { Answer } from "../../protocol/protocol.ts"
import type { Saved } from "../../protocol/time.ts"
import { connect } from "../engine/connection.ts"
import { world } from "../engine/world.ts"
import { SilentEngine } from "../fixtures/silent-engine.ts"
import { keeping } from "../keep/keeping.ts"
import { readAddress } from "./address.ts"
import { openWanted } from "./world.ts"

test("an embed whose engine hung resumes from its last save, and does not apply its manifest twice", async () => {
  vi.stubGlobal("requestAnimationFrame", () => 0)
  const engine = new SilentEngine()
  connect(engine.handle)
  const tellPage = engine.tell
  openWanted(engine.handle, readAddress("#manifest=kind:%20Namespace"))
  const tell = (answer: Answer): void => [tellPage, engine.tell].forEach((hear) => hear(answer))
  const booted: Answer = { type: "booted", seed: 1, epochMicros: 0, engine: "", kinds: [] }
  const applied = (): number => engine.orders.filter(({ type }) => type === "run").length
  tell(booted)
  world.setState({ now: seconds(1), branch: 1 })
  await expect.poll(() => applied()).toBe(1)
  const asked = await vi.waitUntil(() => engine.orders.find((order) => order.type === "save"))
  const saved = { epochMicros: 0, now: seconds(61) } as Saved
  tell({ type: "saved", id: asked.id, saved })
  await new Promise((resolve) => setTimeout(resolve))
  tell({ type: "replaced" })
  expect(engine.orders.at(-1)).toEqual({ type: "open", from: { type: "saved", saved } })
  expect(keeping.getState().notice).toMatchObject({ say: "stoodStill" })
  tell({ ...booted, until: saved.now })
  world.setState({ now: saved.now })
  await new Promise((resolve) => setTimeout(resolve, 50))
  expect(applied()).toBe(1)
})
