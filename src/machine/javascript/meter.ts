// Adds step, memory and call depth limits to a WebAssembly binary. QuickJS's own interrupt handler counts only JavaScript calls and
// jumps, so a loop around a built-in such as `sort` or `repeat` could run for hours before it reached that limit.
// https://webassembly.github.io/spec/core/binary/
import { assert } from "../../core/base/assert.ts"
import { noteProgress } from "../../core/base/progress.ts"

/** The exported global that holds the remaining steps. The module traps when it is negative. */
export const stepsExport = "remaining_steps"
/** The values of that global after a trap at the other limits. */
export const outOfMemory = -0x7fffffff
export const tooDeep = -0x7ffffffe

/** Each browser's stack ends at a different depth, so the module must stop before any of them. */
const maxCallDepth = 1_000

const sections = { global: 6, export: 7, code: 10 }
const op = {
  unreachable: 0x00,
  loop: 0x03,
  if: 0x04,
  end: 0x0b,
  brTable: 0x0e,
  call: 0x10,
  callIndirect: 0x11,
  globalGet: 0x23,
  globalSet: 0x24,
  memorySize: 0x3f,
  memoryGrow: 0x40,
  const: 0x41,
  lessSigned: 0x48,
  greaterUnsigned: 0x4b,
  add: 0x6a,
  subtract: 0x6b,
  shiftRight: 0x76,
  prefix: 0xfc,
}
/** After the prefix. */
const memoryCopy = 10
const memoryFill = 11
const noResult = 0x40
const mutableInteger = [0x7f, 0x01, op.const, 0, op.end]
const globalKind = 3
const headerBytes = 8
/** Copying or filling 2⁵ bytes is one step. */
const bytesPerStepLog = 5

class Reader {
  readonly bytes: Uint8Array
  position = 0

  constructor(bytes: Uint8Array) {
    this.bytes = bytes
  }

  get atEnd(): boolean {
    return this.position >= this.bytes.length
  }

  byte(): number {
    return this.bytes[this.position++] ?? 0
  }

  /** An unsigned LEB128 number. Also skips a signed one. */
  number(): number {
    for (let value = 0, scale = 1; ; scale *= 128) {
      const byte = this.byte()
      value += (byte & 0x7f) * scale
      if (byte < 0x80) return value
    }
  }

  take(length = this.bytes.length - this.position): Uint8Array {
    return this.bytes.subarray(this.position, (this.position += length))
  }
}

/** Signed LEB128, which is also a valid unsigned encoding of a number that is not negative. */
function encode(value: number): number[] {
  const [low, rest] = [value & 0x7f, value >> 7]
  return rest === (low & 0x40 ? -1 : 0) ? [low] : [low | 0x80, ...encode(rest)]
}

function join(parts: readonly ArrayLike<number>[]): Uint8Array {
  const joined = new Uint8Array(parts.reduce((sum, { length }) => sum + length, 0))
  let offset = 0
  for (const part of parts) {
    joined.set(part, offset)
    offset += part.length
  }
  return joined
}

const sized = (bytes: Uint8Array): Uint8Array => join([encode(bytes.length), bytes])

/** The instructions to insert. They use three new globals, from index `firstGlobal`. */
function checksFor(firstGlobal: number, maxPages: number) {
  const [steps, operand, depth] = [encode(firstGlobal), encode(firstGlobal + 1), encode(firstGlobal + 2)]
  const [getSteps, setSteps] = [
    [op.globalGet, ...steps],
    [op.globalSet, ...steps],
  ]
  const getOperand = [op.globalGet, ...operand]
  const copyOperand = [op.globalSet, ...operand, ...getOperand]
  const constant = (value: number): number[] => [op.const, ...encode(value)]
  const trapIf = (condition: number[], first: number[] = []): number[] =>
    [condition, op.if, noResult, first, op.unreachable, op.end].flat()
  const charge = (cost: number[]): number[] =>
    [getSteps, cost, op.subtract, setSteps, trapIf([getSteps, constant(0), op.lessSigned].flat())].flat()
  const exceedsMemory = [getOperand, op.memorySize, 0, op.add, constant(maxPages), op.greaterUnsigned].flat()
  const changeDepth = (operator: number): number[] =>
    [op.globalGet, depth, constant(1), operator, op.globalSet, depth].flat()
  const exceedsDepth = [op.globalGet, depth, constant(maxCallDepth), op.greaterUnsigned].flat()
  return {
    beforeCall: changeDepth(op.add),
    afterCall: changeDepth(op.subtract),
    onEntry: trapIf(exceedsDepth, [constant(tooDeep), setSteps].flat()),
    inLoop: charge(constant(1)),
    beforeCopy: [copyOperand, charge([getOperand, constant(bytesPerStepLog), op.shiftRight].flat())].flat(),
    beforeGrow: [copyOperand, trapIf(exceedsMemory, [constant(outOfMemory), setSteps].flat())].flat(),
  }
}

/** Returns the binary with a step counter in every loop, and limits on its memory and calls. It must import no globals. */
export function metered(binary: Uint8Array, maxPages: number): Uint8Array {
  const reader = new Reader(binary)
  const parts: ArrayLike<number>[] = [reader.take(headerBytes)]
  let firstGlobal = 0
  while (!reader.atEnd) {
    const id = reader.byte()
    let content = reader.take(reader.number())
    const section = new Reader(content)
    const count = section.number()
    if (id === sections.global) {
      firstGlobal = count
      content = join([encode(count + 3), section.take(), mutableInteger, mutableInteger, mutableInteger])
    } else if (id === sections.export) {
      const name = Uint8Array.from(stepsExport, (letter) => letter.charCodeAt(0))
      content = join([encode(count + 1), section.take(), sized(name), [globalKind], encode(firstGlobal)])
    } else if (id === sections.code) {
      const checks = checksFor(firstGlobal, maxPages)
      const bodies = Array.from({ length: count }, () => sized(meteredBody(section.take(section.number()), checks)))
      content = join([encode(count), ...bodies])
    }
    parts.push([id], sized(content))
  }
  return join(parts)
}

function meteredBody(body: Uint8Array, checks: ReturnType<typeof checksFor>): Uint8Array {
  const reader = new Reader(body)
  const parts: ArrayLike<number>[] = []
  let copied = 0
  const insert = (position: number, code: readonly number[]): void => {
    parts.push(body.subarray(copied, position), code)
    copied = position
  }
  const localGroups = reader.number()
  skipNumbers(reader, 2 * localGroups)
  insert(reader.position, checks.onEntry)
  while (!reader.atEnd) {
    const start = reader.position
    const opcode = reader.byte()
    if (opcode === op.prefix) {
      const extended = reader.number()
      assert(extended <= memoryFill, "unknown WebAssembly instruction", extended)
      skipNumbers(reader, [2, 1, 2, 1][extended - 8] ?? 0)
      if (extended === memoryCopy || extended === memoryFill) insert(start, checks.beforeCopy)
      continue
    }
    skipImmediates(reader, opcode)
    if (opcode === op.loop) insert(reader.position, checks.inLoop)
    if (opcode === op.memoryGrow) insert(start, checks.beforeGrow)
    if (opcode !== op.call && opcode !== op.callIndirect) continue
    insert(start, checks.beforeCall)
    insert(reader.position, checks.afterCall)
  }
  noteProgress()
  return join([...parts, body.subarray(copied)])
}

function skipNumbers(reader: Reader, count: number): void {
  for (let i = 0; i < count; i++) reader.number()
}

/** Opcodes, as inclusive ranges, and how many numbers follow them. */
const immediates = [
  [0x00, 0x01, 0], // unreachable, nop
  [0x02, 0x04, 1], // block, loop, if
  [0x05, 0x05, 0], // else
  [0x0b, 0x0b, 0], // end
  [0x0c, 0x0d, 1], // br, br_if
  [0x0f, 0x0f, 0], // return
  [0x10, 0x10, 1], // call
  [0x11, 0x11, 2], // call_indirect
  [0x1a, 0x1b, 0], // drop, select
  [0x20, 0x24, 1], // locals and globals
  [0x28, 0x3e, 2], // loads and stores
  [0x3f, 0x42, 1], // memory.size, memory.grow, integer constants
  [0x45, 0xc4, 0], // arithmetic
] as const
const floatConstantBytes: Readonly<Record<number, number>> = { 0x43: 4, 0x44: 8 }

function skipImmediates(reader: Reader, opcode: number): void {
  if (opcode === op.brTable) return skipNumbers(reader, reader.number() + 1)
  const bytes = floatConstantBytes[opcode]
  if (bytes !== undefined) return void reader.take(bytes)
  const range = immediates.find((each) => opcode <= each[1])
  assert(range && opcode >= range[0], "unknown WebAssembly instruction", opcode)
  skipNumbers(reader, range[2])
}
