import { expect, test } from "vitest"
import { micros } from "../../base/time.ts"
import { Lobby } from "./order-queue.ts"

test("an action that waits for a fast-forward blocks neither a save nor a seek", async () => {
  const taken: string[] = []
  const soon = (): Promise<void> => new Promise((resolve) => setTimeout(resolve))
  const lobby = new Lobby({ hurries: () => true, soon, take: ({ type }) => void taken.push(type) })
  lobby.enter({ type: "run", run: "1", line: "ls", follow: false })
  lobby.enter({ type: "save", id: 1 })
  await soon()
  expect(taken).toEqual(["save"])
  lobby.enter({ type: "seek", at: micros(1) })
  await expect.poll(() => taken).toEqual(["save", "run", "seek"])
})
