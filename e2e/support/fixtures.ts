import { test as base } from "@playwright/test"
import { EngineDriver } from "./engine-driver.ts"
import { Terminal } from "./terminal.ts"

export { expect } from "@playwright/test"

interface Fixtures {
  /** Opens `page` with a paused cluster. A test that must prepare the page first calls `EngineDriver.open` itself. */
  readonly cluster: EngineDriver
  /** The terminal of `cluster`, open and focused. */
  readonly terminal: Terminal
}

export const test = base.extend<Fixtures>({
  cluster: async ({ page }, provide) => provide(await EngineDriver.open(page)),
  terminal: async ({ page, cluster }, provide) => provide(await new Terminal(page, cluster).open()),
})

/**
 * Opens one paused cluster for all tests of the enclosing `describe`, which saves two seconds of CPU time for each.
 * They must not change the cluster or depend on each other. After a failure, the remaining tests get a new page.
 */
export function shareCluster(): () => EngineDriver {
  let cluster: EngineDriver
  test.describe.configure({ mode: "default" })
  test.beforeAll(async ({ browser }) => {
    cluster = await EngineDriver.open(await (await browser.newContext()).newPage())
  })
  test.afterAll(async ({ browser }) => {
    for (const context of browser.contexts()) await context.close()
  })
  return () => cluster
}
