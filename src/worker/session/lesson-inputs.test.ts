import { assert, expect, test } from "vitest"
import { openCatalogue } from "../../messages/catalogue.ts"
import { lineText } from "../../messages/format.ts"
import { lineOfInput } from "../../teaching/why/lines/inputs.ts"
import { FakePage } from "../fixtures/page.ts"
import { decodeLink } from "../history/link.ts"

test("what a lesson did for the learner is attributed to it, also in a link @slow", async () => {
  openCatalogue()
  const page = await new FakePage(1).boot(1, { nodes: 1 })
  page.send(
    { type: "run", run: "a", line: "kubectl create namespace a", follow: false, isByLesson: true },
    { type: "act", action: { type: "host/crash", host: "node-1" }, isByLesson: true },
    { type: "run", run: "b", shell: "b", line: "ls", follow: false },
    { type: "share", view: {} },
  )
  while (!page.last("shared")) await page.advance()
  const linked = await decodeLink(page.last("shared")?.link ?? "")
  assert(linked.ok)
  const lines = linked.value.saved.branches[0]?.inputs.map((input) => lineText(lineOfInput(input, () => "node-1")))
  expect(lines).toEqual([
    "The lesson ran kubectl create namespace a",
    expect.stringMatching(/^The lesson crashed/),
    "You ran ls",
  ])
})
