import { assert } from "../../base/assert.ts"
import { Table } from "../../base/table.ts"
import { isStream } from "../random.ts"
import { firstLine, kinds, specials, type Graph, type SnapshotFormat } from "./format.ts"

/** A value whose parts are being written. */
interface OpenNode {
  readonly value: unknown
  readonly kind: number
  readonly header: number
  readonly parts: readonly unknown[]
  readonly ids: number[]
}

/** A few milliseconds of work. */
const stepsPerYield = 10_000
/** A Map does not tell -0 from 0. */
const negativeZero = Symbol("-0")

/**
 * Serialises a checkpoint, or plain data that contains one. It keeps which objects are shared and frozen, and the order
 * of keys. It yields regularly, and the world may run in between, because a checkpoint never changes.
 */
export function* writeSnapshot(root: object, { engine, constants }: SnapshotFormat): Generator<void, string> {
  const writer = new GraphWriter(constants)
  const stack = [writer.open(root)]
  for (let steps = 1, node = stack[0]; node; steps++, node = stack.at(-1)) {
    if (steps % stepsPerYield === 0) yield
    if (node.ids.length === node.parts.length) {
      stack.pop()
      const id = writer.close(node)
      stack.at(-1)?.ids.push(id)
      continue
    }
    const part = node.parts[node.ids.length]
    const id = writer.idOf(part)
    if (id === undefined) stack.push(writer.open(part))
    else node.ids.push(id)
  }
  const json = JSON.stringify(writer.graph)
  yield
  return `${firstLine(engine, json)}\n${json}`
}

/** The id of a node that is still open. */
const unfinished = 0.5

class GraphWriter {
  readonly #constants: readonly object[]
  readonly #atoms: Graph[0][number][] = []
  readonly #keyLists: (readonly string[])[] = []
  readonly #keyListIds = new Map<string, number>()
  readonly #nodes: number[] = []
  /** Atoms count up from 0, and nodes down from -1. */
  readonly #ids = new Map<unknown, number>()
  #nodeCount = 0

  constructor(constants: readonly object[]) {
    this.#constants = constants
  }

  get graph(): Graph {
    return [this.#atoms, this.#keyLists, this.#nodes]
  }

  /** Returns undefined for a value that needs a node and has none yet. */
  idOf(value: unknown): number | undefined {
    const known = this.#ids.get(keyOf(value))
    assert(known !== unfinished, "a state has no cycles")
    if (known !== undefined || !isAtom(value)) return known
    this.#ids.set(value, this.#atoms.length)
    return this.#atoms.push(value) - 1
  }

  open(value: unknown): OpenNode {
    this.#ids.set(keyOf(value), unfinished)
    const node = (kind: number, parts: readonly unknown[], header = parts.length): OpenNode => ({
      value,
      kind,
      header,
      parts,
      ids: [],
    })
    if (typeof value === "bigint") return node(kinds.bigint, [String(value)])
    if (value === undefined || typeof value === "number") {
      const index = specials.findIndex((special) => Object.is(special, value))
      return node(kinds.special, [], index)
    }
    assert(typeof value === "object" && value !== null, "a state is plain data", typeof value)
    if (this.#constants.includes(value)) return node(kinds.constant, [], this.#constants.indexOf(value))
    if (Array.isArray(value)) return node(kinds.array, value)
    const prototype: unknown = Object.getPrototypeOf(value)
    if (prototype === Object.prototype || prototype === null) {
      const kind = prototype ? kinds.record : kinds.recordWithoutPrototype
      return node(kind, Object.values(value), this.#keyListId(Object.keys(value)))
    }
    if (value instanceof Table) return node(kinds.table, [...value.entries()].flat())
    if (value instanceof Map) return node(kinds.map, [...value].flat())
    assert(isStream(value), "a state is plain data", value.constructor.name)
    return node(kinds.stream, value.getState())
  }

  /** Writes a node whose parts are written, and returns its id. */
  close({ value, kind, header, ids }: OpenNode): number {
    this.#nodes.push(kind * 2 + Number(Object.isFrozen(value)), header)
    for (const id of ids) this.#nodes.push(id < 0 ? -id - 1 - this.#nodeCount : id)
    this.#ids.set(keyOf(value), -++this.#nodeCount)
    return -this.#nodeCount
  }

  #keyListId(keys: readonly string[]): number {
    const name = JSON.stringify(keys)
    const known = this.#keyListIds.get(name)
    if (known !== undefined) return known
    this.#keyListIds.set(name, this.#keyLists.length)
    return this.#keyLists.push(keys) - 1
  }
}

const keyOf = (value: unknown): unknown => (Object.is(value, -0) ? negativeZero : value)

const isAtom = (value: unknown): value is Graph[0][number] =>
  typeof value === "number"
    ? Number.isFinite(value) && !Object.is(value, -0)
    : typeof value === "string" || typeof value === "boolean" || value === null
