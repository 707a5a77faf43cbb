import { expect, it } from "vitest"
import type { HandIn } from "../../../worker/protocol/class-sheet.ts"
import { unsentWork, type Sent } from "./unsent-work.ts"

const work = (sizes: Record<string, number>, student = "Ada") =>
  ({
    student,
    createdAt: Math.random(),
    clusters: Object.entries(sizes).map(([id, size]) => ({ id, saved: { branches: ["é".repeat(size / 2)] } })),
  }) as unknown as HandIn

/** Sends all that is unsent, and returns the ids in each message. */
function send(file: HandIn, sent: Sent = { stamps: {}, progress: "" }) {
  const messages: string[][] = []
  for (;;) {
    const { next, hasOversized } = unsentWork(file, sent, 11_000)
    if (!next) return { messages, sent, hasOversized }
    messages.push(next.file.clusters.map(({ id }) => id))
    sent = next.after
  }
}

it("splits work into messages, and leaves out a cluster that fits in none", () => {
  expect(send(work({ a: 4_000, b: 4_000, huge: 12_000, c: 9_000 }))).toMatchObject({
    messages: [["a", "b"], ["c"]],
    hasOversized: true,
  })
})

it("sends only what has changed", () => {
  const { sent } = send(work({ a: 10, b: 10 }))
  expect(send(work({ a: 10, b: 10 }), sent).messages).toEqual([])
  expect(send(work({ a: 10, b: 20 }), sent).messages).toEqual([["b"]])
  expect(send(work({ a: 10, b: 10 }, "Ada L."), sent).messages).toEqual([[]])
})
