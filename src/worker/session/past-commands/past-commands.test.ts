import { beforeEach, describe, expect, test } from "vitest"
import { micros, seconds } from "../../../core/base/time.ts"
import { stagedIncident } from "../../../dev/testing/scenario-fixtures.ts"
import type { WrittenScript } from "../../../world/scenarios/script/written.ts"
import { FakePage } from "../../fixtures/page.ts"
import type { WorkerRequest } from "../../protocol/protocol.ts"

let page: FakePage
let count = 0

async function send(...requests: readonly WorkerRequest[]) {
  page.send(...requests)
  await page.advance()
  return page.frame()
}

const goTo = (at: number) => send({ type: "seek", at: seconds(at), beyond: true })

function resultOf(run: string) {
  const outputs = page.responses
    .flatMap((response) => (response.type === "output" ? response.outputs : []))
    .filter((output) => output.run === run)
  const end = outputs.find((output) => output.type === "terminal/end")
  const text = outputs.map((output) => (output.type === "terminal/out" ? output.text : "")).join("")
  return { run, text, exit: end?.exit, copiedAt: end?.copiedAt }
}

async function type(line: string, host?: string) {
  const run = `run-${++count}`
  const { branch, now } = await send({ type: "run", run, line, shell: "tab", follow: false, ...(host && { host }) })
  return { ...resultOf(run), branch, now }
}

async function play(duration: number) {
  page.send({ type: "pace", playing: true, speed: 1 })
  await page.advance(duration * 1_000, 250)
  return send({ type: "pace", playing: false, speed: 1 })
}

describe("in the sandbox", () => {
  beforeEach(async () => {
    page = await new FakePage(1).boot(1, { profile: 4, nodes: 1 })
    await type("mkdir notes; kubectl create deployment web --image=nginx:1.27")
    await goTo(80)
    await type("kubectl scale deployment web --replicas=2")
    await goTo(100)
    await goTo(75)
  })

  test("commands that read show that moment, and record nothing @slow", async () => {
    const before = await page.record()
    for (const [line, printed] of [
      ["kubectl get deployment web", "1/1"],
      ["kubectl logs deployment/web", "start worker process"],
      ["kubectl exec deployment/web -- cat /etc/hostname", "web-"],
      ["kubectl auth can-i delete pods", "yes"],
      ["kubectl create configmap a --dry-run=server", "(server dry run)"],
      ["kubectl get pods -o name | xargs kubectl describe", "nginx:1.27"],
      ["ssh node-1 crictl ps", "nginx"],
      ["ssh control-plane kubeadm certs check-expiration", "apiserver"],
      ["ssh control-plane 'swapon --show; journalctl -u kubelet -n 1'", "kubelet"],
      ["helm list", "NAME"],
      ["kubectl get deployments --no-headers | awk '$3 > 0'", "web"],
      ["sleep 3; date +%M:%S", "01:18"],
    ] as const)
      expect(await type(line), line).toMatchObject({
        text: expect.stringContaining(printed),
        exit: 0,
        copiedAt: seconds(75),
        now: seconds(75),
        branch: 1,
      })
    expect(await type("systemctl is-active kubelet", "node-1")).toMatchObject({ text: "active\n", branch: 1 })
    expect(await page.record()).toEqual(before)
  })

  test("a watch follows the clock, and shows what happened next @slow", async () => {
    const { run, text } = await type("kubectl get deployment web -w")
    expect(text).not.toContain("2/2")
    await play(10)
    expect((await send({ type: "interrupt", run })).branch).toBe(1)
    expect(resultOf(run)).toMatchObject({ text: expect.stringContaining("2/2"), copiedAt: seconds(75) })
  })

  test("a watch goes on in the cluster itself once another command has started a branch @slow", async () => {
    const { run } = await type("kubectl get deployment web -w")
    await play(2)
    await send({ type: "run", run: "other", line: "kubectl scale deploy web --replicas=5", shell: "b", follow: false })
    await play(10)
    expect(resultOf(run).text).toContain("5/5")
    expect(resultOf(run).text.match(/NAME/g)).toHaveLength(1)
  })

  test("a write after a long wait does not move the clock by that wait @slow", async () => {
    const { run } = await type("ssh node-1")
    const before = await play(15)
    const after = await send({ type: "type", run, text: "touch /etc/x; echo done\n" })
    await play(1)
    expect(after.branch).toBe(2)
    expect(after.now - before.now).toBeLessThan(seconds(2))
    expect(resultOf(run).text).toBe("root@node-1:~# done\nroot@node-1:~# ")
  })

  test("a shell in a container starts a branch with its first write, and the change lasts @medium", async () => {
    const { run } = await type("kubectl exec -it deployment/web -- sh")
    expect((await send({ type: "type", run, text: "tool=touch; ls /tmp\n" })).branch).toBe(1)
    expect((await send({ type: "type", run, text: "$tool /tmp/mine; exit\n" })).branch).toBe(2)
    await play(1)
    const listing = await type("kubectl exec deployment/web -- ls /tmp")
    await play(1)
    expect(resultOf(listing.run).text).toBe("mine\n")
  })

  test.each([
    ["(sleep 1; kubectl create configmap late) > /dev/null &", expect.any(String)],
    ["kubectl delete deployment web", 'deployment.apps "web" deleted from default namespace\n'],
    ["echo before; tool=kubectl; $tool label node node-1 a=b", "before\nnode/node-1 labeled\n"],
    ["echo one; sleep 0.5; kubectl get pods -o yaml > pods.yaml; echo two", "one\ntwo\n"],
  ])("%s starts a branch, and prints its output once @medium", async (line, text) => {
    const { run, branch } = await type(line)
    await play(2)
    expect(branch).toBe(2)
    expect(resultOf(run)).toEqual({ run, text, exit: 0, copiedAt: undefined })
  })

  test("a shell keeps its directory and variables, also when a later command starts a branch @slow", async () => {
    await type("cd notes; export WHO=me; alias say=echo")
    await goTo(70)
    expect((await type("say $WHO $PWD")).text).toBe("me /home/learner/notes\n")
    const { run, branch } = await type("say $WHO > a.txt; cat ~/notes/a.txt")
    await play(1)
    expect([branch, resultOf(run).text]).toEqual([2, "me\n"])
  })

  test("a command of the present goes on after a visit to the past @slow", async () => {
    await goTo(100)
    const { run } = await type("ssh node-1")
    await play(1)
    await goTo(75)
    await send({ type: "interrupt", run })
    await type("kubectl get pods")
    await goTo(102)
    await send({ type: "resume", run })
    await send({ type: "run", run: "other", line: "true", shell: "b", follow: false })
    await send({ type: "type", run, text: "hostname\n" })
    await play(1)
    expect(resultOf(run).text).toBe("root@node-1:~# node-1\nroot@node-1:~# ")
  })

  test.for([75, 100])("at %i s, a line for a command that has just ended goes back to the page @medium", async (at) => {
    await goTo(at)
    const { run } = await type("true")
    const before = await page.record()
    await send({ type: "type", run, text: "pwd\n" })
    expect(page.last("output")?.outputs).toEqual([{ type: "terminal/late", run, text: "pwd\n" }])
    expect((await page.record()).recording["inputs"]).toEqual(before.recording["inputs"])
  })

  test("the present's shell is not changed @medium", async () => {
    await type("cd notes")
    await goTo(100)
    const { run } = await type("pwd")
    expect(resultOf(run)).toMatchObject({ text: "/home/learner\n", copiedAt: undefined })
  })

  test("an edit starts a branch only when it is saved @medium", async () => {
    const { run, branch } = await type("vi a.txt")
    expect(branch).toBe(1)
    expect((await send({ type: "edited", run, text: "mine\n" })).branch).toBe(2)
    expect((await type("cat a.txt")).text).toBe("mine\n")
  })
})

async function start(script: WrittenScript, student?: string) {
  page = await new FakePage(1).boot(1, { nodes: 1 })
  await send({ type: "play", input: { type: "play/start", script, ...(student && { student }) } })
  const { scenarioRun } = await goTo(110)
  return { begunAt: scenarioRun?.begunAt ?? 0, openedAt: scenarioRun?.openedAt ?? 0 }
}

test("before an incident's opening, a command may read but not write @slow", async () => {
  const { begunAt, openedAt } = await start({ ...stagedIncident, knowledge: "Commands" })
  const typeAt = async (at: number, line: string) => {
    await send({ type: "seek", at: micros(at) })
    return type(line)
  }
  expect((await typeAt(openedAt - seconds(15), "kubectl get deployment web")).text).toContain("3/3")
  expect(page.last("frame")?.resources).toMatchObject([{ key: "deployments/default/web" }])
  expect((await typeAt(openedAt - seconds(5), "kubectl get deployment web")).text).toContain("0/0")
  for (const at of [begunAt - seconds(1), openedAt - seconds(15)]) {
    expect(await typeAt(at, "tool=kubectl; $tool create configmap a")).toMatchObject({ text: "", exit: 1, branch: 1 })
    expect(page.last("refused")).toMatchObject({ why: { say: "scenario/past" }, next: "present" })
  }
  expect((await typeAt(openedAt, "kubectl delete deployment web")).branch).toBe(2)
})

test("an exam runs no command in its past @slow", async () => {
  const { openedAt } = await start({ ...stagedIncident, exam: { allow: ["rewind"] } }, "Ada")
  await send({ type: "seek", at: micros(openedAt - seconds(15)) })
  expect(await type("kubectl get pods")).toMatchObject({ text: "", exit: 1 })
})
