import { expect, test } from "vitest"
import type { Source } from "../../src/worker/protocol/time.ts"
import { expectValues, openUnchanged } from "./headless.ts"
import { browserStorage, fixture } from "./release-0472ffac.ts"

test.each<Source>([
  { type: "link", link: fixture("link-lecture.txt") },
  { type: "file", text: fixture("recording-lecture.json") },
])("the lecture's $type has its image, Pod names, random values and moments @slow", async (source) => {
  const page = await openUnchanged(source)
  expect((await page.frame()).now).toBe(204_809_622)
  await expectValues(page, {
    "get('Deployment', 'hello').spec.template.spec.containers[0].image": "registry.internal/hello:2",
    "pods('app=hello').map(p, p.name)": ["hello-t9c29c9kqm-2tpck", "hello-t9c29c9kqm-lkp5w"],
    "exists('ConfigMap', 'same-token')": true,
  })
  expect(page.last("booted")?.moments).toMatchObject([
    {
      name: "One <b>replica</b>",
      at: 171_390_597,
      notes: expect.stringContaining("<i>größer</i> & {{ 1 + 1 }}"),
      prediction: { choices: ["Yes", "No"], answer: 1 },
    },
    { name: "Two replicas", at: 199_274_734, view: { diagram: "application" } },
  ])
})

test("browser-storage: every cluster opens with its outcomes, at its recorded times @slow", async () => {
  const clusters = browserStorage.indexedDB.find(({ name }) => name === "orrery")?.entries ?? []
  expect(clusters).toHaveLength(6)
  for (const [id, { saved }] of clusters)
    expect((await openUnchanged({ type: "saved", saved })).last("opened")?.delays, id).toBeUndefined()
})
