import { expect } from "vitest"
import { FakePage } from "../../src/worker/fixtures/page.ts"
import type { PodView } from "../../src/worker/protocol/protocol.ts"
import type { Source } from "../../src/worker/protocol/time.ts"
import { fixture } from "./fixtures.ts"

/** Opens saved work through the worker's protocol, as the page does. */
export async function open(from: Source): Promise<FakePage> {
  const page = new FakePage(1)
  page.send({ type: "open", id: 0, from })
  while (!(page.last("opened") ?? page.last("refused") ?? page.last("failed"))) await page.advance()
  expect(page.last("refused") ?? page.last("failed")).toBeUndefined()
  return page
}

/** Opens the link in a fixture. */
export const openLink = (name: string): Promise<FakePage> => open({ type: "link", link: fixture(name) })

/** The Pods that the page receives after opening. A frame's size is limited, so the objects arrive in several frames. */
export async function shownPods(page: FakePage): Promise<readonly PodView[]> {
  const { nodes, pods, resources } = await page.frame()
  return nodes.length + pods.length + resources.length === 0 ? [] : [...pods, ...(await shownPods(page))]
}

/** The value of a CEL expression at the moment shown. */
export async function evaluate(page: FakePage, expression: string): Promise<unknown> {
  page.send({ type: "evaluate", id: 1, expressions: [expression] })
  await page.advance()
  const result = page.last("evaluated")?.values[0]
  return result && "value" in result ? result.value : result
}

/** Opens saved work and checks that every recorded outcome is the same. */
export async function openUnchanged(source: Source): Promise<FakePage> {
  const page = await open(source)
  expect(page.last("opened")?.differences ?? []).toEqual([])
  return page
}

/** Opens one branch of a recording. Its stored hash and outcomes are those of the branch that was shown. */
export function openBranch(recording: string, branch: number): Promise<FakePage> {
  const { hash: _hash, outcomes: _outcomes, ...saved } = JSON.parse(recording)
  return openUnchanged({ type: "saved", saved: { ...saved, branch } })
}

/** Opens the cluster of one activity in a hand-in file. */
export function openHandedIn(handIn: string, activity: string): Promise<FakePage> {
  const clusters: readonly { activity: string; saved: unknown }[] = JSON.parse(handIn).clusters
  return openUnchanged({ type: "saved", saved: clusters.find((each) => each.activity === activity)?.saved })
}

export async function expectValues(page: FakePage, expected: Readonly<Record<string, unknown>>): Promise<void> {
  const values: Record<string, unknown> = {}
  for (const expression of Object.keys(expected)) values[expression] = await evaluate(page, expression)
  expect(values).toEqual(expected)
}
