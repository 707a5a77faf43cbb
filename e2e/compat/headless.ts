import { expect } from "vitest"
import { Page } from "../../src/bridge/fixtures/page.ts"
import type { Source } from "../../src/protocol/time.ts"
import { fixture } from "./fixtures.ts"

/** Opens saved work through the worker's protocol, as the page does. */
export async function open(from: Source): Promise<Page> {
  const page = new Page()
  page.order({ type: "open", from })
  while (!(page.last("opened") ?? page.last("refused") ?? page.last("failed"))) await page.pass()
  expect(page.last("refused") ?? page.last("failed")).toBeUndefined()
  return page
}

/** Opens the link in a fixture. */
export const openLink = (name: string): Promise<Page> => open({ type: "link", link: fixture(name) })

/** The value of a CEL expression at the moment shown. */
export async function evaluate(page: Page, expression: string): Promise<unknown> {
  page.order({ type: "evaluate", id: 1, expressions: [expression] })
  await page.pass()
  const result = page.last("evaluated")?.values[0]
  return result && "value" in result ? result.value : result
}
