import { expect, test } from "vitest"
import { emptyHeap, runTurn, type Heap } from "./heap.ts"

const text =
  "let n = 0; const big = Buffer.alloc(1 << 20, 7); process.on('SIGHUP', () => { for (let i = 0; i < 3e4; i++); console.log(++n, big[n]) }); setInterval(() => {}, 1e6)"

function turn(heap: Heap, event: object): { readonly heap: Heap; readonly output: string; readonly steps: number } {
  let output = ""
  const emit = (json: string): boolean => ((output += (JSON.parse(json) as { text?: string }).text ?? ""), true)
  const result = runTurn(heap, JSON.stringify(event), { clock: 0, call: () => ({ json: "{}", fileLength: 0 }), emit })
  return { heap: result.heap as Heap, output, steps: result.steps }
}

const start = (): Heap =>
  turn(emptyHeap, { type: "start", program: { text, name: "test" }, args: [], env: {}, directory: "/", seed: 1 }).heap
const signal = (heap: Heap): ReturnType<typeof turn> => turn(heap, { type: "signal", signal: "HUP" })

test("an earlier heap can be resumed, and shares most pages with later ones @slow", () => {
  const turns = [signal(start())]
  while (turns.length < 40) turns.push(signal(turns.at(-1)?.heap as Heap))
  for (const [index, { heap }] of turns.slice(0, -1).entries())
    expect(signal(heap)).toMatchObject({ output: `${index + 2} 7\n`, steps: turns[index + 1]?.steps })
  const captures = [...new Set(turns.map(({ heap }) => heap.pages))].map((pages) => pages.flat().filter(Boolean))
  const [before = [], after = []] = captures.slice(-2)
  expect(before.length).toBeGreaterThan(1_000)
  expect(after.filter((page) => !before.includes(page)).length).toBeLessThan(100)
})

test("more processes than interpreters each keep their own variables @long", () => {
  const heaps = Array.from({ length: 70 }, (_, index) => (index % 2 === 0 ? start() : signal(start()).heap))
  expect(heaps.map((heap) => signal(heap).output)).toEqual(heaps.map((_, index) => `${1 + (index % 2)} 7\n`))
})
