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

it("holds back a cluster that the server would refuse, and sends a message to say so", () => {
  const { sent } = send(work({ a: 10 }))
  const branched = { id: "b", saved: { branches: Array.from({ length: 21 }, () => ({})) } }
  const file = { ...work({}), clusters: [branched] } as unknown as HandIn
  expect(send(file, sent)).toMatchObject({ messages: [[]], hasOversized: true })
})

it("marks only the last message", () => {
  const file = work({ a: 9_000, b: 9_000 })
  const first = unsentWork(file, { stamps: {}, progress: "" }, 11_000).next
  expect([first?.isLast, first && unsentWork(file, first.after, 11_000).next?.isLast]).toEqual([false, true])
})
