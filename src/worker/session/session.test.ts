import { expect, it } from "vitest"
import { textAt } from "../../core/base/json-path.ts"
import { headStart } from "../../world/cluster/epoch.ts"
import { replay } from "../../world/cluster/cluster.ts"
import type { Recording } from "../../core/sim/recording.ts"
import { FakePage } from "../fixtures/page.ts"
import { web } from "../fixtures/web.ts"
import type { WorkerResponse, EventLogLine, PodView, ResourceView, TerminalOutput } from "../protocol/protocol.ts"

/** The page's state, built from the worker's responses. */
class PageState {
  readonly pods = new Map<string, PodView>()
  readonly resources = new Map<string, ResourceView>()
  readonly output: string[] = []

  take(responses: readonly WorkerResponse[]): this {
    for (const response of responses) {
      if (response.type === "output") this.output.push(...response.outputs.map(describeOutput))
      if (response.type !== "frame") continue
      for (const key of response.gone) {
        this.pods.delete(key)
        this.resources.delete(key)
      }
      for (const pod of response.pods) this.pods.set(pod.key, pod)
      for (const resource of response.resources) this.resources.set(resource.key, resource)
    }
    return this
  }
}

function describeOutput(output: TerminalOutput): string {
  if (output.type === "terminal/out") return output.text.trimEnd()
  if (output.type === "terminal/end") return `exit ${output.exit}`
  return output.type !== "terminal/document"
    ? output.type
    : `document ${output.index}: ${output.status ? textAt(output.status, "message") : "ok"}`
}

/** Runs a command, then plays at 1000× long enough for its effects to settle. */
async function run(page: FakePage, line: string, stdin?: string): Promise<PageState> {
  page.send(
    { type: "run", run: "1", line, follow: false, ...(stdin === undefined ? {} : { stdin }) },
    { type: "pace", playing: true, speed: 1000 },
  )
  await page.advance(40)
  page.send({ type: "pace", playing: false, speed: 1 })
  for (let i = 0; i < 8; i++) await page.frame()
  return new PageState().take(page.responses)
}

it("a manifest applied on the laptop creates Pods and a Service with endpoints, and replays from the recording @slow", async () => {
  const page = await new FakePage().boot(1)
  const seen = await run(page, "kubectl apply -f -", web)
  expect(seen.output).toEqual([
    "deployment.apps/web created",
    "document 0: ok",
    "service/web created",
    "document 1: ok",
    "exit 0",
  ])
  const pods = [...seen.pods.values()].filter(({ namespace }) => namespace === "default")
  expect(
    pods.map(({ look, status, ready, restarts, image, standIn, labels }) => [
      look,
      status,
      ready,
      restarts,
      image,
      standIn,
      labels["app"],
    ]),
  ).toEqual(Array(3).fill(["ready", "Running", "1/1", 0, "nginx:1.27", false, "web"]))
  expect(new Set(pods.map(({ node }) => node))).toEqual(new Set(["node-1", "node-2", "node-3"]))
  const set = [...seen.resources.values()].find(({ kind, name }) => kind === "ReplicaSet" && name.startsWith("web-"))
  expect(new Set(pods.map(({ owner }) => owner))).toEqual(new Set([set?.uid]))
  expect(seen.resources.get("deployments/default/web")).toMatchObject({
    uid: set?.owner,
    look: "ready",
    summary: "3/3 ready",
    simulated: true,
    deleting: false,
  })
  expect(seen.resources.get("services/default/web")).toMatchObject({
    look: "ready",
    summary: expect.stringMatching(/80\/TCP$/),
  })
  expect(seen.resources.get("services/default/web")?.endpoints).toEqual(
    pods
      .map(({ key }) => key)
      .sort()
      .map((pod) => ({ pod, ready: true, terminating: false })),
  )
  expect([...seen.resources.keys()].filter((key) => /^(leases|events|nodes|pods)\//.test(key))).toEqual([])
  const { recording, now, hash } = await page.record()
  const again = replay(recording as unknown as Recording, now)
  expect("error" in again ? again.error : again.hash()).toBe(hash)
})

it("an action during a new cluster's first minute is deferred to the end of that minute, where it is visible @slow", async () => {
  const page = await new FakePage().boot(1)
  page.send(
    { type: "boot", id: 0, seed: 2, topology: {} },
    { type: "pace", playing: false, speed: 1 },
    { type: "run", run: "1", line: "kubectl get pods", follow: false },
    { type: "record" },
  )
  while (!page.last("recorded")) await page.advance()
  expect(page.last("recorded")?.recording).toMatchObject({ seed: 2, inputs: [{ at: headStart + 1 }] })
})

it("requests to validate a manifest (check) or run a read-only command (peek) are answered by ID and do not change the history @slow", async () => {
  const page = await new FakePage().boot(1)
  const { hash } = await page.record()
  page.send(
    { type: "check", id: 7, text: "kind: Pod" },
    { type: "peek", id: 8, line: "kubectl delete service kubernetes" },
    { type: "peek", id: 9, line: "ls" },
  )
  await page.advance()
  expect(page.last("checked")).toMatchObject({
    id: 7,
    documents: [{ kind: "Pod", problems: [{ path: "apiVersion", severity: "error" }] }],
  })
  expect(page.responses.filter(({ type }) => type === "peeked")).toEqual([
    {
      type: "peeked",
      id: 8,
      text: "Error from server (MethodNotAllowed): this view of the cluster is read-only\n",
      exit: 1,
    },
    { type: "peeked", id: 9, text: "ls: command not found\n", exit: 127 },
  ])
  for (const line of [
    "kubectl get pods -A -o wide",
    "kubectl describe nodes",
    "kubectl rollout status deploy/nobody",
    "kubectl annotate node node-1 a=b",
    "kubectl apply -f -",
  ])
    page.send({ type: "peek", id: 10, line })
  page.send({ type: "peek", id: 11, line: `kubectl get pods ${"a".repeat(200_000)}` })
  await page.advance()
  expect(page.last("peeked")).toEqual({
    type: "peeked",
    id: 11,
    text: "a command can have at most 200000 characters\n",
    exit: 1,
  })
  expect((await page.record()).hash).toBe(hash)
  page.send({
    type: "peek",
    id: 12,
    line: "kubectl get pods -A -l component=etcd --field-selector=status.phase=Running --no-headers",
  })
  await page.advance()
  expect(page.last("peeked")).toMatchObject({
    id: 12,
    exit: 0,
    text: expect.stringMatching(/^kube-system +etcd-control-plane +1\/1[^\n]*\n$/),
  })
  expect((page.last("recorded") as { recording: { inputs?: unknown } }).recording.inputs).toEqual([])
})

it("custom kinds work in validation, describe and completion @slow", async () => {
  const page = await new FakePage().boot(1)
  const widget = "apiVersion: example.com/v1\nkind: Widget\nmetadata: {name: one}\nspec: {size: many, colour: red}\n"
  page.send({ type: "check", id: 1, text: widget })
  await page.advance()
  expect(page.last("checked")).toMatchObject({
    documents: [{ problems: [{ path: "kind", message: 'no matches for kind "Widget" in version "example.com/v1"' }] }],
  })
  const schema = "{type: object, properties: {spec: {type: object, properties: {size: {type: integer}}}}}"
  await run(
    page,
    "kubectl apply -f -",
    `apiVersion: apiextensions.k8s.io/v1\nkind: CustomResourceDefinition\nmetadata: {name: widgets.example.com}\nspec:\n  group: example.com\n  scope: Namespaced\n  names: {plural: widgets, kind: Widget, shortNames: [wd]}\n  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: ${schema}}}]\n`,
  )
  await run(page, "kubectl create -f -", widget.replace("many, colour: red", "3"))
  page.send(
    { type: "check", id: 2, text: widget },
    { type: "peek", id: 3, line: "kubectl describe widget.example.com/one" },
    { type: "complete", id: 4, shell: "1", line: "kubectl get wd ", cursor: 15 },
  )
  await page.advance()
  expect(page.last("checked")).toMatchObject({
    documents: [
      {
        problems: [
          { path: "spec.colour", severity: "error" },
          { path: "spec.size", severity: "error" },
        ],
      },
    ],
  })
  expect(page.last("peeked")).toMatchObject({ exit: 0, text: expect.stringMatching(/^Name: +one\n[^]*Size: +3\n/) })
  expect(page.last("completed")).toMatchObject({ candidates: [{ text: "one" }] })
})

it("refuses input beyond the recording's text limit @slow", async () => {
  const page = await new FakePage().boot(1)
  for (let i = 0; i < 23; i++)
    page.send({ type: "run", run: `${i}`, line: "true", stdin: "#".repeat(999_000), follow: false })
  await page.advance()
  expect(page.responses.filter(({ type }) => type === "refused")).toHaveLength(3)
  expect(page.last("refused")).toMatchObject({ why: { say: "world/full" }, next: "full" })
})

it("refuses oversized standard input with a reason, and ends the command @slow", async () => {
  const page = await new FakePage().boot(1)
  page.send({ type: "run", run: "1", line: "kubectl apply -f -", stdin: "a".repeat(10_000_001), follow: false })
  await page.advance()
  expect(page.last("refused")).toMatchObject({ run: "1", why: { say: "line/long", about: { text: 10_000_000 } } })
  expect(page.last("output")).toMatchObject({ outputs: [{ type: "terminal/end", run: "1", exit: 1 }] })
})

it("runs console commands in another worker, and ends them when the machine loses power @slow", async () => {
  const page = await new FakePage().boot(1)
  page.send(
    { type: "run", run: "a", line: "hostname; systemctl stop kubelet", host: "node-2", follow: false },
    { type: "run", run: "b", line: "sleep 100", host: "node-2", shell: "1", follow: false },
  )
  page.send({ type: "pace", playing: true, speed: 10 })
  await page.advance(20)
  expect((await page.frame()).hosts.find(({ name }) => name === "node-2")).toMatchObject({
    console: true,
    processes: expect.arrayContaining([{ name: "kubelet", condition: "stopped" }]) as unknown,
  })
  page.send(
    { type: "act", action: { type: "host/crash", host: "node-2" } },
    { type: "run", run: "c", line: "ls", host: "node-2", follow: false },
  )
  await page.advance(20)
  await page.frame()
  const outputs = page.responses.flatMap((response) => (response.type === "output" ? response.outputs : []))
  expect(outputs).toEqual([
    { type: "terminal/out", run: "a", stream: "stdout", text: "node-2\n" },
    { type: "terminal/end", run: "a", exit: 0 },
    { type: "terminal/end", run: "b", exit: 255, lost: true },
    { type: "terminal/end", run: "c", exit: 255, lost: true },
  ])
})

it("completes commands and paths on a machine's console, with or without an existing shell @slow", async () => {
  const page = await new FakePage().boot(1)
  const completed = async (host: string, line: string): Promise<unknown> => {
    page.send({ type: "complete", id: 1, shell: "s", host, line, cursor: line.length })
    await page.advance()
    return (page.last("completed") as { readonly candidates: readonly { readonly text: string }[] }).candidates.map(
      ({ text }) => text,
    )
  }
  expect(await completed("control-plane", "cat /etc/kubernetes/manifests/kube-s")).toEqual([
    "/etc/kubernetes/manifests/kube-scheduler.yaml",
  ])
  expect(await completed("node-2", "cat /etc/k")).toEqual([])
  expect(await completed("node-2", "cri")).toEqual(["crictl"])
  page.send(
    { type: "run", run: "a", line: "cd /etc/kubernetes", host: "control-plane", shell: "s", follow: false },
    { type: "pace", playing: true, speed: 1 },
  )
  await page.advance(20)
  expect(await completed("control-plane", "ls mani")).toEqual(["manifests/"])
})

it("interrupts a running command by ID, and ignores input for unknown commands @medium", async () => {
  const page = await new FakePage().boot(1)
  page.send(
    { type: "run", run: "w", line: "kubectl rollout status deploy/nobody --timeout=9m", follow: false },
    { type: "interrupt", run: "w" },
    { type: "interrupt", run: "x" },
    { type: "eof", run: "x" },
  )
  page.send({ type: "run", run: "n", line: "ls", host: "node-9", follow: false })
  await page.advance(40)
  await page.frame()
  const outputs = page.responses.flatMap((response) => (response.type === "output" ? response.outputs : []))
  expect(outputs).toEqual(
    expect.arrayContaining([
      expect.objectContaining({ type: "terminal/end", run: "w", exit: 130 }),
      { type: "terminal/end", run: "n", exit: 1 },
    ]),
  )
  expect(page.last("refused")).toMatchObject({ run: "n", why: { say: "console/none", about: { host: "node-9" } } })
  const { recording } = await page.record()
  expect((recording["inputs"] as readonly object[]).map((input) => textAt(input as never, "body", "type"))).toEqual([
    "terminal/line",
    "terminal/interrupt",
  ])
})

/**
 * Fast-forwards from one interesting event to the next until a log line has the message key `until`. Returns all lines
 * so far.
 */
async function skim(page: FakePage, until: string): Promise<readonly EventLogLine[]> {
  const lines = (): readonly EventLogLine[] =>
    page.responses.flatMap((response) => (response.type === "frame" ? response.lines : []))
  for (let i = 0; i < 12 && !lines().some(({ say }) => say === until); i++) {
    const { length } = lines()
    page.send({ type: "skip", to: "interesting" })
    await page.advance(30)
    for (let n = 0; n < 3; n++) await page.frame()
    expect(
      lines()
        .slice(length)
        .some(({ interesting }) => interesting),
      "a skip stopped without an interesting event",
    ).toBe(true)
  }
  return lines()
}

it("logs how a deleted Pod is replaced, and by which components @slow", async () => {
  const page = await new FakePage().boot(1)
  const seen = await run(page, "kubectl apply -f -", web)
  const [victim] = [...seen.pods.values()].filter(({ namespace }) => namespace === "default")
  page.responses.length = 0
  page.send({ type: "run", run: "2", line: `kubectl delete pod ${victim?.name} --wait=false`, follow: false })
  const lines = (await skim(page, "pod/ready")).filter(({ interesting }) => interesting)
  const keys = lines.map(({ say }) => say)
  expect(keys.filter((say, i) => keys.indexOf(say) === i)).toEqual([
    "terminal/line",
    "replicaset/too-few",
    "pod/scheduled",
    "deployment/unavailable",
    "pod/running",
    "pod/ready",
  ])
  expect(lines.find(({ say }) => say === "replicaset/too-few")).toMatchObject({
    subject: expect.stringMatching(/^replicasets\/default\/web-/),
    about: { count: 3, missing: 1, present: 2, context: "one" },
  })
})

it("skips the idle toleration period between a node becoming unreachable and the eviction of its Pods @slow", async () => {
  const page = await new FakePage().boot(1)
  await run(page, "kubectl apply -f -", web)
  page.send({ type: "act", action: { type: "host/crash", host: "node-2" } })
  const checkpoints: number[] = []
  const evicted = (response: WorkerResponse): boolean =>
    response.type === "frame" && response.lines.some(({ say }) => say === "taint-eviction/not-tolerated")
  for (let i = 0; i < 16 && !page.responses.some(evicted); i++) {
    page.send({ type: "skip", to: "busy" })
    await page.advance(30)
    checkpoints.push((await page.frame()).now / 1e6)
  }
  const gaps = checkpoints.slice(1).map((at, i) => at - (checkpoints[i] ?? 0))
  expect(page.responses.some(evicted)).toBe(true)
  expect(Math.max(...gaps)).toBeGreaterThan(295)
  expect(Math.max(...gaps)).toBeLessThan(305)
})

it("sends a watched container's log from the worker that runs its node, and again only when it changes @slow", async () => {
  const page = await new FakePage().boot(1)
  const seen = await run(page, "kubectl apply -f -", web)
  const [pod] = [...seen.pods.values()].filter(({ namespace }) => namespace === "default")
  const key = `logs/default/${pod?.name}/nginx`
  const [log] = (await page.frame(key)).objects
  expect(log?.key).toBe(key)
  expect(JSON.stringify(log?.object)).toMatch(/start worker processes/)
  expect((await page.frame(key, "logs/default/nobody/nginx")).objects).toEqual([])
  await page.frame()
  expect((await page.frame(key)).objects).toEqual([log])
})

it("completes commands without changing the history @slow", async () => {
  const page = await new FakePage().boot(1)
  await run(page, "mkdir shop; echo a > shop/web.yaml")
  const before = await page.record()
  page.send({ type: "complete", id: 7, shell: "a", line: "kubectl get nodes node- -o wide | wc", cursor: 23 })
  await page.frame()
  expect(page.responses.find((response) => response.type === "completed")).toEqual({
    type: "completed",
    id: 7,
    from: 18,
    candidates: [{ text: "node-1" }, { text: "node-2" }, { text: "node-3" }],
  })
  for (const [id, line] of [
    "kubectl apply -f sh",
    "cat shop/w",
    "kubectl get pods > shop/no",
    "cd s",
    "echo $HOSTN",
    "watch -n 1 kubectl get nodes node-1",
    "k config use-context ",
  ].entries())
    page.send({ type: "complete", id, shell: "a", line, cursor: line.length })
  await page.frame()
  expect(
    page.responses.flatMap((response) =>
      response.type === "completed" && response.id < 7 ? [response.candidates.map(({ text }) => text)] : [],
    ),
  ).toEqual([
    ["shop/", "shop-ingress.yaml", "shop.yaml"],
    ["shop/web.yaml"],
    [],
    ["shop/"],
    ["HOSTNAME"],
    ["node-1"],
    ["kubernetes-admin@kubernetes"],
  ])
  expect((await page.record()).hash).toBe(before.hash)
})

it("completes names from the kubeconfig's namespace @medium", async () => {
  const page = await new FakePage().boot(1)
  await run(page, "kubectl config set-context --current --namespace=kube-system; kubectl get pods")
  page.send(
    { type: "complete", id: 7, shell: "a", line: "kubectl logs kube-sch", cursor: 21 },
    { type: "complete", id: 8, shell: "a", line: "cat ~/.k", cursor: 8 },
  )
  await page.frame()
  expect(page.responses.flatMap((response) => (response.type === "completed" ? [response.candidates] : []))).toEqual([
    [{ text: "kube-scheduler-control-plane" }],
    [{ text: "~/.kube/" }],
  ])
})
