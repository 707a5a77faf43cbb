import { afterAll, expect, test, vi } from "vitest"

type Hear = (event: { readonly data: object }) => void

const answers: { readonly type: string }[] = []
const hearsNothing: Hear = () => undefined
const page = { postMessage: (answer: { readonly type: string }) => void answers.push(answer), onmessage: hearsNothing }
const pings = (): number => answers.filter(({ type }) => type === "ping").length

/** A fake for the nodes' worker, which is still loading. */
class Second {
  static last: Second | undefined
  onmessage = hearsNothing
  postMessage = (): void => undefined
  constructor() {
    Second.last = this
  }
}

vi.stubGlobal("self", page)
vi.stubGlobal("Worker", Second)
vi.stubGlobal("location", { href: "", protocol: "https:" })
afterAll(() => void vi.unstubAllGlobals())

test("the engine answers pings itself until its second worker has loaded, and then only relays that worker's replies", async () => {
  await import("./engine.worker.ts")
  const ping = (): void => page.onmessage({ data: { type: "ping" } })
  page.onmessage({ data: { type: "boot", seed: 1, topology: {}, workers: 2 } })
  await expect.poll(() => Second.last).toBeDefined()
  ping()
  expect(pings()).toBe(1)
  Second.last?.onmessage({ data: { type: "ping" } })
  ping()
  expect(pings()).toBe(2)
})
