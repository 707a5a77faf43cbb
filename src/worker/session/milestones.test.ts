import { assert, expect, test } from "vitest"
import { FakePage } from "../fixtures/page.ts"
import { decodeLink } from "../history/link.ts"

test("a link says which of the page's commands had ended before each @slow", async () => {
  const page = await new FakePage(1).boot(1, { nodes: 1 })
  page.send({ type: "pace", playing: true, speed: 1 })
  for (const [i, line] of ["sleep 60", "sleep 1", "true"].entries()) {
    page.send({ type: "run", run: `run-${i}`, shell: `shell-${i}`, line, follow: false })
    await page.advance(2_000, 100)
  }
  page.send({ type: "share", view: {} })
  while (!page.last("shared")) await page.advance()
  const linked = await decodeLink(page.last("shared")?.link ?? "")
  assert(linked.ok)
  expect(linked.value.saved.branches[0]?.inputs.map(({ after }) => after)).toEqual([{}, {}, { commands: [2] }])
})
