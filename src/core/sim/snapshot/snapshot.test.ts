import * as fc from "fast-check"
import { expect, test } from "vitest"
import { Table } from "../../base/table.ts"
import { openStream } from "../random.ts"
import type { SnapshotFormat } from "./format.ts"
import { readSnapshot } from "./read.ts"
import { writeSnapshot } from "./write.ts"

const constant = Object.freeze({ name: "constant" })
const format: SnapshotFormat = { engine: "engine-1", constants: [constant] }

function write(value: object): string {
  const writing = writeSnapshot(value, format)
  for (;;) {
    const step = writing.next()
    if (step.done) return step.value
  }
}

const copyOf = <T extends object>(value: T): T => readSnapshot(write(value), format) as T

test("keeps any plain data, with the order of its keys", async () => {
  const data = fc.anything({ withBigInt: true, withMap: true, withNullPrototype: true, stringUnit: "binary" })
  await fc.assert(
    fc.property(fc.array(data), (value) => {
      expect(copyOf(value)).toStrictEqual(value)
      expect(fc.stringify(copyOf(value))).toBe(fc.stringify(value))
    }),
  )
  const unusual = [0, -0, Number.NaN, Infinity, undefined, "\uD800", JSON.parse('{"b":1,"__proto__":{"a":2}}')]
  expect(fc.stringify(copyOf(unusual))).toBe(fc.stringify(unusual))
})

test("keeps what is shared, frozen or a constant", () => {
  const shared = Object.freeze({ a: 1 })
  const copy = copyOf({ shared, equal: { a: 1 }, table: new Table([[1, [shared]]]), constant })
  expect(copy.table.get(1)?.[0]).toBe(copy.shared)
  expect([copy.shared, copy.equal].map(Object.isFrozen)).toEqual([true, false])
  expect(copy.constant).toBe(constant)
})

test("continues a random stream", () => {
  const stream = openStream(1, "test")
  expect(copyOf({ stream }).stream.next()).toBe(stream.next())
})

test("writes data of any depth @medium", () => {
  let list: object = []
  for (let i = 0; i < 50_000; i++) list = [list]
  expect(write(copyOf(list))).toBe(write(list))
})

test("does not write functions, instances or cycles", () => {
  const cycle: unknown[] = []
  cycle.push(cycle)
  for (const value of [[() => 1], [new Date(0)], cycle]) expect(() => write(value)).toThrow(/a state/)
})

test("rejects another engine's snapshot, and one that is changed or cut anywhere", () => {
  const text = write({ name: "web", replicas: [1, 2, 3] })
  expect(readSnapshot(text, { ...format, engine: "engine-2" })).toBeUndefined()
  for (let i = 0; i < text.length; i++) {
    expect(readSnapshot(text.slice(0, i), format)).toBeUndefined()
    expect(readSnapshot(`${text.slice(0, i)}~${text.slice(i + 1)}`, format)).toBeUndefined()
  }
})
