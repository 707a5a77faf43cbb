import { expect } from "vitest"
import { FakePage } from "../../src/worker/fixtures/page.ts"
import type { Source } from "../../src/worker/protocol/time.ts"
import { fixture } from "./fixtures.ts"

/** Opens saved work through the worker's protocol, as the page does. */
export async function open(from: Source): Promise<FakePage> {
  const page = new FakePage()
  page.send({ type: "open", from })
  while (!(page.last("opened") ?? page.last("refused") ?? page.last("failed"))) await page.advance()
  expect(page.last("refused") ?? page.last("failed")).toBeUndefined()
  return page
}

/** Opens the link in a fixture. */
export const openLink = (name: string): Promise<FakePage> => open({ type: "link", link: fixture(name) })

/** The value of a CEL expression at the moment shown. */
export async function evaluate(page: FakePage, expression: string): Promise<unknown> {
  page.send({ type: "evaluate", id: 1, expressions: [expression] })
  await page.advance()
  const result = page.last("evaluated")?.values[0]
  return result && "value" in result ? result.value : result
}
