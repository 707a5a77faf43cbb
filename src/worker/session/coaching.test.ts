import { expect, test } from "vitest"
import { seconds } from "../../core/base/time.ts"
import type { WrittenScript } from "../../world/scenarios/script/written.ts"
import type { Advice } from "../protocol/coach.ts"
import { examText, scenarioOf } from "../fixtures/exam.ts"
import { FakePage } from "../fixtures/page.ts"

const misspelt = ["kubctl get pods", "bash: kubctl: command not found\n"] as const
const elsewhere = [
  "kubectl get deploy coredns",
  'Error from server (NotFound): deployments.apps "coredns" not found\n',
] as const

async function ask(page: FakePage, [line, output]: readonly [string, string]): Promise<Advice | undefined> {
  page.send({
    type: "coach",
    id: 1,
    unsavedFiles: [],
    command: { line, output, exit: 1, phase: "ended", directory: "/" },
  })
  await page.advance()
  return page.last("coached")?.advice
}

async function start(script?: WrittenScript, student?: string): Promise<FakePage> {
  const page = await new FakePage(1).boot(1, { profile: 3, nodes: 2 })
  if (script) page.send({ type: "play", input: { type: "play/start", script, ...(student && { student }) } })
  await page.frame()
  return page
}

test("advises in the sandbox without changing the history, and knows what a rewind has left behind @medium", async () => {
  const page = await start()
  const before = await page.record()
  expect((await ask(page, elsewhere))?.text).toContain("kube-system")
  expect(await page.record()).toEqual(before)
  page.send(
    { type: "seek", at: seconds(61), beyond: true },
    { type: "run", run: "1", line: "kubectl create configmap a", follow: false },
  )
  await page.advance()
  page.send({ type: "seek", at: seconds(63), beyond: true })
  await page.advance()
  page.send({ type: "seek", at: seconds(60) }, { type: "fork" })
  const advice = await ask(page, ["kubectl get cm a", 'Error from server (NotFound): configmaps "a" not found'])
  expect(advice?.fixes).toEqual([{ type: "present", branch: 1, at: seconds(63) }])
})

test("in a drill, corrects a command but says nothing about the cluster @medium", async () => {
  const page = await start({ goals: [{ name: "never", expect: "false" }] })
  expect((await ask(page, misspelt))?.text).toContain("kubectl")
  expect(await ask(page, elsewhere)).toBeUndefined()
})

test("in an exam, gives no advice and no hints", async () => {
  const page = await start(scenarioOf(examText).script, "student")
  page.send({ type: "check", id: 2, text: "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndat: {}" })
  expect(await ask(page, misspelt)).toBeUndefined()
  expect(page.last("checked")?.documents[0]?.problems).toEqual([
    { path: "dat", message: 'unknown field "dat"', severity: "error" },
  ])
})
