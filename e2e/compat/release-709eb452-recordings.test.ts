import { expect, test } from "vitest"
import type { Source } from "../../src/worker/protocol/time.ts"
import { expectValues, openUnchanged } from "./headless.ts"
import { fixture } from "./release-709eb452.ts"

test.each<Source>([
  { type: "link", link: fixture("link-gitops.txt") },
  { type: "file", text: fixture("recording-gitops.json") },
])("the GitOps $type has its commit id, Pod names and alert @slow", async (source) => {
  const page = await openUnchanged(source)
  expect((await page.frame()).now).toBe(350_634_019)
  await expectValues(page, {
    "get('Application', 'site', 'argocd').status.sync.revision": expect.stringMatching(/^b985066/),
    "gitLog('site').map(c, c.message)": ["Add <b>web</b>, größer\n"],
    "pods('app=web').map(p, p.name)": ["web-dtw4pnhjc6-868vl", "web-dtw4pnhjc6-gs9fc"],
    "exists('ConfigMap', 'same-commit')": true,
    "exists('ConfigMap', 'alert-fired')": true,
    "firing('TwoReplicas')": true,
  })
})
