import { Table } from "../../base/table.ts"
import { streamFromState } from "../random.ts"
import { firstLine, kinds, specials, type Graph, type SnapshotFormat } from "./format.ts"

/** The inverse of `writeSnapshot`. Returns undefined if the text is damaged or another engine wrote it. */
export function readSnapshot(text: string, { engine, constants }: SnapshotFormat): unknown {
  const lineEnd = text.indexOf("\n")
  const json = text.slice(lineEnd + 1)
  if (text.slice(0, lineEnd) !== firstLine(engine, json)) return undefined
  return readGraph(JSON.parse(json) as Graph, constants)
}

function readGraph([atoms, keyLists, nodes]: Graph, constants: readonly object[]): unknown {
  const values: unknown[] = []
  let position = 0
  const nextNumber = (): number => nodes[position++] as number

  function nextPart(): unknown {
    const reference = nextNumber()
    return reference < 0 ? values[values.length + reference] : atoms[reference]
  }

  function readList(length: number): unknown[] {
    const list: unknown[] = []
    for (let i = 0; i < length; i++) list.push(nextPart())
    return list
  }

  function readFields(record: Record<string, unknown>, keys: readonly string[] = []): object {
    for (const key of keys) {
      const value = nextPart()
      if (key !== "__proto__") record[key] = value
      else Object.defineProperty(record, key, { value, enumerable: true, writable: true, configurable: true })
    }
    return record
  }

  function readEntries(collection: { set(key: string, value: unknown): void }, parts: number): object {
    for (let i = 0; i < parts; i += 2) collection.set(nextPart() as string, nextPart())
    return collection
  }

  function readNode(kind: number, header: number): unknown {
    switch (kind) {
      case kinds.record:
        return readFields({}, keyLists[header])
      case kinds.recordWithoutPrototype:
        return readFields(Object.create(null) as Record<string, unknown>, keyLists[header])
      case kinds.array:
        return readList(header)
      case kinds.table:
        return readEntries(new Table(), header)
      case kinds.map:
        return readEntries(new Map(), header)
      case kinds.stream:
        return streamFromState(readList(header) as number[])
      case kinds.bigint:
        return BigInt(nextPart() as string)
      case kinds.special:
        return specials[header]
      default:
        return constants[header]
    }
  }

  while (position < nodes.length) {
    const tag = nextNumber()
    const value = readNode(tag >> 1, nextNumber())
    values.push(tag & 1 ? Object.freeze(value) : value)
  }
  return values.at(-1)
}
