import { expect, test } from "vitest"
import { micros } from "../../core/base/time.ts"
import { RequestQueue } from "./request-queue.ts"

test("an action that waits for a fast-forward blocks neither a save nor a seek", async () => {
  const taken: string[] = []
  const soon = (): Promise<void> => new Promise((resolve) => setTimeout(resolve))
  const queue = new RequestQueue({ isFastForwarding: () => true, soon, take: ({ type }) => void taken.push(type) })
  queue.enqueue({ type: "run", run: "1", line: "ls", follow: false })
  queue.enqueue({ type: "save", id: 1 })
  await soon()
  expect(taken).toEqual(["save"])
  queue.enqueue({ type: "seek", at: micros(1) })
  await expect.poll(() => taken).toEqual(["save", "run", "seek"])
})
