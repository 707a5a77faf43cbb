import { assert, expect, test } from "vitest"
import { seconds } from "../../../core/base/time.ts"
import { application, web } from "../../../dev/testing/argocd.ts"
import type { WrittenScript } from "../../../world/scenarios/script/written.ts"
import { FakePage } from "../../fixtures/page.ts"
import type { WorkerRequest } from "../../protocol/protocol.ts"
import type { GoalQuestion, GoalReport } from "../../protocol/scenario.ts"

const broken: WrittenScript = {
  timeline: [{ name: "deploy", at: "0s", do: { kubectl: "create deployment web --image=nginx:typo" } }],
  goals: [
    { name: "goal", expect: "deployment('web').rolledOut && deployment('web').containers[0].image == 'nginx:1.27'" },
  ],
}

const until = (at: number): WorkerRequest => ({ type: "seek", at: seconds(at), beyond: true })
const run = (line: string): WorkerRequest => ({ type: "run", run: line, line, follow: false })

async function reportAfter(page: FakePage, ...requests: readonly WorkerRequest[]): Promise<GoalReport> {
  page.send(...requests, { type: "frame", watch: [] })
  await page.advance()
  page.send({ type: "diagnose", id: 1, goal: "goal" })
  await page.advance()
  const report = page.last("diagnosed")
  assert(report)
  return report
}

async function started(script: WrittenScript, exam: { readonly student?: string } = {}): Promise<FakePage> {
  const page = await new FakePage(1).boot(1, { profile: 3, nodes: 1 })
  await reportAfter(page, { type: "play", input: { type: "play/start", script, ...exam } }, until(80))
  return page
}

const mistake = run("kubectl set image deployment/web nginx=nginx:127")

test("gives only the symptom before an attempt, and the diagnosis once a wrong one has settled @slow", async () => {
  const page = await started(broken)
  expect(await reportAfter(page, run("kubectl describe pods"), until(90))).toMatchObject({
    stage: "unattempted",
    text: "Deployment `web` has 0 of 1 Pod ready.",
    causes: [],
  })
  expect(await reportAfter(page, mistake, until(90.2))).toMatchObject({ stage: "checking", text: "" })
  const report = await reportAfter(page, until(97))
  expect(report).toMatchObject({ stage: "settled", causes: [{ say: "cause/no-such-image" }] })
  expect(report.text).toContain("`image` is `nginx:127`, but should be `nginx:1.27`")
})

test("says nothing while a right answer takes minutes to work @slow", async () => {
  const page = await started({ goals: [{ name: "goal", expect: "hasCondition(get('Job', 'slow'), 'Complete')" }] })
  const answer = run("kubectl create job slow --image=busybox:1.37 -- sleep 200")
  expect(await reportAfter(page, answer, until(85))).toMatchObject({ stage: "settling", text: "" })
  expect(await reportAfter(page, until(250))).toMatchObject({ stage: "settling", text: "" })
})

test("reports a first test as soon as it has failed @slow", async () => {
  const steps = [{ run: "false", say: "No." }]
  const page = await started({ goals: [{ name: "goal", expect: "pod('a').ready", stable: "0s", test: steps }] })
  const attempt = run("kubectl run a --image=nginx:1.27")
  expect(await reportAfter(page, attempt, until(80.6))).toMatchObject({ stage: "settling" })
  expect(await reportAfter(page, until(85))).toMatchObject({ stage: "settled" })
})

test("does not wait for a symptom that changes only much later @slow", async () => {
  const page = await started({
    timeline: [{ name: "remove", at: "150s", do: { kubectl: "delete deployment web" } }],
    goals: [{ name: "goal", expect: "deployment('web').replicas == 2" }],
  })
  const attempt = run("kubectl create deployment web --image=nginx:1.27")
  expect(await reportAfter(page, attempt, until(85))).toMatchObject({ stage: "settled" })
})

test("says why a pushed fix has to wait while Argo CD retries a rejected commit @slow", async () => {
  const repositories = [{ name: "site", clone: true, files: { "web.json": JSON.stringify(web("nginx:1.27", -1)) } }]
  const page = await new FakePage(1).boot(1, { profile: 4, nodes: 1, addons: ["argocd"], repositories })
  const script = {
    goals: [{ name: "goal", expect: "get('Application', 'site', 'argocd').status.sync.status == 'Synced'" }],
  }
  const create = run(`echo '${JSON.stringify(application("site"))}' | kubectl apply -f -`)
  await reportAfter(page, { type: "play", input: { type: "play/start", script } }, until(80))
  expect((await reportAfter(page, create, until(105))).text).toContain("Push a fix")
  const fix = run("cd ~/site; sed -i s/-1/1/ web.json; git commit -am Fix; git push")
  expect(await reportAfter(page, fix, until(110))).toMatchObject({
    stage: "settling",
    text: expect.stringMatching(/still retrying .* `argocd app terminate-op site`/),
  })
})

test("reports on a changed file without waiting for the runner's next test @slow", async () => {
  const steps = [
    { run: "cat answer", say: "No answer." },
    { expect: "output.trim() == '42'", within: "0s", say: "Wrong answer." },
  ]
  const page = await started({ goals: [{ name: "goal", test: steps }] })
  await reportAfter(page, until(240))
  expect(await reportAfter(page, run("echo 41 > answer"), until(244))).toMatchObject({
    stage: "settled",
    why: "Wrong answer.",
  })
})

test("asks to apply a changed manifest, unless it is in a Git repository @slow", async () => {
  const page = await started({ goals: [{ name: "goal", expect: "exists('ConfigMap', 'a')" }] })
  await reportAfter(page, run("kubectl create configmap b"), until(85))
  const write = run("mkdir site; echo metadata: > site/a.yaml")
  expect(await reportAfter(page, write, until(110))).toMatchObject({ causes: [{ say: "review/not-applied" }] })
  const commit = run("cd site; git init -q; git add .; git commit -m Start")
  expect(await reportAfter(page, commit, until(140))).toMatchObject({ stage: "settled", causes: [] })
})

test("does not ask to apply a manifest that was saved after it was applied @slow", async () => {
  const page = await started({ goals: [{ name: "goal", expect: "exists('ConfigMap', 'b')" }] })
  const manifest = "printf 'apiVersion: v1\\nkind: ConfigMap\\nmetadata:\\n  name: a\\n'"
  const apply = run(`${manifest} | kubectl apply -f -`)
  expect(await reportAfter(page, apply, until(90), run(`${manifest} > a.yaml`), until(110))).toMatchObject({
    causes: [],
  })
  const change = run("echo 'immutable: true' >> a.yaml")
  expect(await reportAfter(page, change, until(140))).toMatchObject({ causes: [{ say: "review/not-applied" }] })
})

test('leaves "Why?" out where the learner sees only what commands print @slow', async () => {
  const page = await started({ ...broken, knowledge: "Commands" })
  expect(await reportAfter(page, mistake, until(110))).toMatchObject({ stage: "settled", causes: [] })
})

test("says nothing in a running exam @slow", async () => {
  const page = await started({ ...broken, exam: { allow: ["why", "rewind"] } }, { student: "Ada" })
  expect(await reportAfter(page, mistake, until(110))).toMatchObject({ stage: "unattempted", text: "", causes: [] })
  expect(page.last("frame")?.now).toBe(seconds(110))
})

test.each(["Everything", "API"] as const)(
  "shows a failed test's history only if nothing is hidden: %s @slow",
  async (knowledge) => {
    const steps = [{ run: "kubectl delete pod web" }, { expect: "exists('Pod', 'web')", within: "2s" }]
    const page = await started({ knowledge, goals: [{ name: "goal", expect: "exists('Pod', 'web')", test: steps }] })
    const { stage, trial } = await reportAfter(page, run("kubectl run web --image=nginx:1.27"), until(110))
    expect(stage).toBe("settled")
    expect(trial?.lanes.map(({ name }) => name)).toEqual(knowledge === "API" ? undefined : ["web"])
  },
)

test("a failed test's history hides causes as the scenario says, unless a lesson says otherwise @slow", async () => {
  const steps = [
    { run: "kubectl set image pod/web web=nginx:typo" },
    { expect: "!exists('Pod', 'web')", within: "20s" },
  ]
  const goals = [{ name: "goal", expect: "exists('Pod', 'web')", test: steps }]
  const page = await started({ diagram: { causes: "hidden" }, goals })
  const { trial } = await reportAfter(page, run("kubectl run web --image=nginx:1.27"), until(130))
  expect(JSON.stringify(trial)).not.toContain('"detail"')
  for (const causes of ["shown", "hidden"] as const) {
    page.send({ type: "direction", causes }, { type: "diagnose", id: 2, goal: "goal" })
    await page.advance()
    expect(JSON.stringify(page.last("diagnosed")?.trial).includes('"detail"')).toBe(causes === "shown")
  }
})

test("a trial comes with that of the previous attempt, but not with a repetition of itself @slow", async () => {
  const steps = [
    { run: "kubectl delete pod web", wait: "5s" },
    { expect: "exists('Pod', 'spare')", within: "2s" },
  ]
  const page = await started({ lesson: "demo", goals: [{ name: "goal", expect: "pod('web').ready", test: steps }] })
  await reportAfter(page, run("kubectl run web --image=nginx:1.27"), until(110))
  const first = await reportAfter(page, until(300))
  expect(first.trial).toBeDefined()
  expect(first.earlierTrial).toBeUndefined()
  const second = await reportAfter(page, run("kubectl run other --image=nginx:1.27"), until(340))
  expect(second.earlierTrial).toEqual(first.trial)
  await reportAfter(page, run("kubectl run spare --image=nginx:1.27"), until(400))
  expect((await ask(page, { wantsTrial: true }))?.earlierTrial).toEqual(second.trial)
})

async function ask(page: FakePage, question: Partial<GoalQuestion>): Promise<GoalReport | undefined> {
  page.send({ type: "diagnose", id: 2, goal: "goal", ...question })
  await page.advance()
  return page.last("diagnosed")
}

const mark: WorkerRequest = { type: "play", input: { type: "play/mark", name: "before" } }
const freezing = (reveal: "Always" | "Never"): WrittenScript => ({
  lesson: "demo",
  marks: ["before"],
  timeline: [
    { name: "deploy", at: "0s", do: { kubectl: "create deployment web --image=nginx:1.27" } },
    {
      name: "freeze",
      when: "since('before') > duration('10s')",
      fault: { kind: "KernelHang", target: { names: ["node-1"] } },
      reveal,
    },
  ],
  goals: [{ name: "goal", since: "freeze", within: "70s", expect: "deployment('web').ready == 1" }],
})

test("a lesson's task shows no failure before the first attempt @slow", async () => {
  const page = await started(freezing("Always"))
  await reportAfter(page, mark, until(165))
  expect(await ask(page, { given: [] })).toMatchObject({ stage: "unattempted", text: "" })
})

test.each(["Always", "Never"] as const)(
  "a lesson's fault is blamed only if it is hidden: reveal %s @slow",
  async (reveal) => {
    const page = await started(freezing(reveal))
    await reportAfter(page, mark, until(82))
    await reportAfter(page, run("kubectl create namespace other"), until(165))
    const report = await ask(page, { given: [] })
    expect(report?.stage).toBe("settled")
    expect(report?.causes.map(({ say }) => say)).toEqual(reveal === "Never" ? ["not/node-silent"] : [])
  },
)

test("a lesson's test that has passed can be watched later @slow", async () => {
  const steps = [{ run: "kubectl delete pod web", wait: "5s" }]
  const page = await started({ lesson: "demo", goals: [{ name: "goal", expect: "pod('web').ready", test: steps }] })
  expect((await reportAfter(page, run("kubectl run web --image=nginx:1.27"), until(130))).trial).toBeUndefined()
  expect((await ask(page, { wantsTrial: true }))?.trial?.lanes.map(({ name }) => name)).toEqual(["web"])
})

test("a lesson names the argument that its goal depends on, and not a valid choice @slow", async () => {
  const page = await started({ lesson: "demo", goals: [{ name: "goal", expect: "deployment('web').ready == 2" }] })
  const text = ["kubectl create deployment web --image=nginx:1.27 --replicas=2"]
  const step = {
    type: "check",
    goal: "goal",
    blocks: [],
    hints: [[{ type: "code", language: "console", text }]],
  } as const
  const question = { given: [], task: { steps: [step], position: 0, values: {} } }
  await reportAfter(page, run("kubectl create deployment web --image=nginx:1.28 --replicas=1"), until(110))
  expect((await ask(page, question))?.comparison?.mistake?.reason).toMatchObject({
    say: "solution/argument",
    about: { value: "`--replicas 1`" },
  })
})

const taskWith = (solution: string) => {
  const hints = [[{ type: "code", language: "console", text: [solution] }]] as const
  return {
    given: [],
    task: { steps: [{ type: "check", goal: "goal", blocks: [], hints } as const], position: 0, values: {} },
  }
}

test("a mistake with any program is named, and a refused one is quoted on request @slow", async () => {
  const page = await started({ lesson: "demo", goals: [{ name: "goal", test: [{ run: "ls reports" }] }] })
  const question = { ...taskWith("git init reports"), wantsComparison: true } as const
  await reportAfter(page, run("git init --reports"), until(85))
  expect((await ask(page, question))?.causes).toMatchObject([{ say: "review/failed" }])
  await reportAfter(page, run("git init report"), until(95))
  expect((await ask(page, question))?.comparison).toMatchObject({
    mistake: { reason: { about: { value: "`report`" } } },
    correction: [{ about: { value: "`reports`" } }],
  })
})

const missing: WrittenScript = { lesson: "demo", goals: [{ name: "goal", expect: "exists('ConfigMap', 'a')" }] }

test.each([
  ["settled", "sh -c 'kubectl create configmap b'"],
  ["settled", "echo 'kubectl create configmap b' > fix.sh; sh fix.sh"],
  ["settled", "echo b | xargs -n1 kubectl create configmap"],
  ["settled", "kubectl create configmap"],
  ["settled", "kubectl run try --rm -i --restart=Never --image=busybox:1.37 -- true; kubectl create configmap b"],
  ["unattempted", "sh -c 'kubectl get configmaps'"],
  ["unattempted", "kubectl create configmap b --dry-run=server -o yaml > b.yaml"],
  ["unattempted", "kubectl config set-context --current --namespace=default"],
  ["unattempted", "kubectl run try --rm -i --restart=Never --image=busybox:1.37 -- true"],
])("a task is %s after `%s` @slow", async (stage, line) => {
  expect(await reportAfter(await started(missing), run(line), until(110))).toMatchObject({ stage })
})

test("leaving a Pod that was started to look around in is no attempt @slow", async () => {
  const page = await started(missing)
  const line = "kubectl run try --rm -it --image=busybox:1.37 -- sh"
  await reportAfter(page, run(line), until(95))
  const exit: WorkerRequest = { type: "type", run: line, text: "exit\n" }
  expect(await reportAfter(page, exit, until(140))).toMatchObject({ stage: "unattempted" })
})

test("an error that a script has gone past is blamed only if it matters @slow", async () => {
  const page = await started(missing)
  const again = run("kubectl delete configmap b; kubectl create configmap b")
  expect((await reportAfter(page, again, until(90))).causes).not.toMatchObject([{ say: "review/failed" }])
  const broken = run("kubectl create configmap a --from-literal; kubectl create configmap c")
  expect((await reportAfter(page, broken, until(100))).causes[0]).toMatchObject({ say: "review/failed" })
})

test("the message about one attempt is withdrawn before the next is judged @slow", async () => {
  const page = await started(missing)
  const { attempt } = await reportAfter(page, run("kubectl create configmap b"), until(90))
  expect(await ask(page, { shownAttempt: attempt })).toMatchObject({ stage: "settled" })
  await reportAfter(page, run("kubectl create configmap c"), until(100))
  expect(await ask(page, { shownAttempt: attempt })).toMatchObject({ stage: "checking" })
})

test("a command whose work has been deleted is not blamed @slow", async () => {
  const expectation = "can('ada', 'patch', 'pods', 'default') && !can('ada', 'patch', 'pods', 'kube-system')"
  const page = await started({ lesson: "demo", goals: [{ name: "goal", expect: expectation }] })
  const grant = (kind: string, verb: string) =>
    `kubectl create ${kind} a --verb=${verb} --resource=pods; kubectl create ${kind}binding a --${kind}=a --user=ada`
  const question = taskWith(grant("role", "patch"))
  await reportAfter(page, run(grant("role", "update")), until(90))
  expect(JSON.stringify((await ask(page, question))?.comparison?.mistake)).toContain("update")
  await reportAfter(page, run("kubectl delete role/a rolebinding/a"), until(95))
  await reportAfter(page, run(grant("clusterrole", "patch")), until(105))
  const report = await ask(page, question)
  expect(report?.stage).toBe("settled")
  expect(JSON.stringify(report)).not.toContain("update")
})

test.each<[string, NonNullable<WrittenScript["goals"]>[number]]>([
  ["condition", { name: "goal", expect: "reaches('web', 'http://site')" }],
  ["test", { name: "goal", expect: "pod('web').ready", test: [{ pod: {}, expect: "reaches('new', 'http://site')" }] }],
])("the request of a failed %s is shown as a path @slow", async (_, goal) => {
  const decoy = { name: "decoy", expect: "!reaches('web', 'http://decoy') && exists('ConfigMap', 'a')" }
  const page = await started({ lesson: "demo", goals: [goal, decoy] })
  const expose = run(
    "kubectl run web --image=nginx:1.27; kubectl expose pod web --name=site --port=80 --target-port=81",
  )
  expect(await reportAfter(page, expose, until(150))).toMatchObject({ stage: "settled", hasPath: true })
  const [track] = (await ask(page, { wantsPath: true }))?.path?.tracks ?? []
  expect(track?.gates.find(({ state }) => state === "stopped")?.name).toBe("port")
})

test("a lesson with a hidden step still reviews what the learner did after it @slow", async () => {
  const timeline = [{ name: "setup", at: "0s", reveal: "Never", do: { kubectl: "create namespace a" } }] as const
  const page = await started({
    lesson: "demo",
    timeline,
    goals: [{ name: "goal", expect: "exists('ConfigMap', 'a')" }],
  })
  const report = await reportAfter(page, run("kubectl create configmap a -n b"), until(110))
  expect(report.causes).toMatchObject([{ say: "review/failed" }])
})

test("a reference to another key names both keys, and does not blame the Secret's command @slow", async () => {
  const page = await started({ lesson: "demo", goals: [{ name: "goal", expect: "pod('web').ready" }] })
  const env = [{ name: "A", valueFrom: { secretKeyRef: { name: "db", key: "DB_PASSWORD" } } }]
  const spec = { containers: [{ name: "web", image: "nginx:1.27", env }] }
  const pod = `echo '${JSON.stringify({ apiVersion: "v1", kind: "Pod", metadata: { name: "web" }, spec })}' | kubectl apply -f -`
  const create = "kubectl create secret generic db --from-literal"
  const hint = { type: "code", language: "console", text: [`${create}=DB_PASSWORD=a\n${pod}`] } as const
  const step = { type: "check", goal: "goal", blocks: [], hints: [[hint]] } as const
  await reportAfter(page, run(`${create}=password=a`), until(85))
  await reportAfter(page, run(pod), until(115))
  const report = await ask(page, { given: [], task: { steps: [step], position: 0, values: {} } })
  expect(report?.causes[0]).toMatchObject({
    say: "review/mismatched-key",
    about: { entry: "DB_PASSWORD", keys: "password" },
  })
  expect(report?.comparison).toBeUndefined()
})

test("a typo in a Secret's value is not blamed on the key that the learner chose for it @slow", async () => {
  const page = await started({ lesson: "demo", goals: [{ name: "goal", expect: "env('web').A == 'comet-42'" }] })
  const commands = (key: string, value: string) => {
    const env = [{ name: "A", valueFrom: { secretKeyRef: { name: "db", key } } }]
    const spec = { containers: [{ name: "web", image: "nginx:1.27", env }] }
    const pod = JSON.stringify({ apiVersion: "v1", kind: "Pod", metadata: { name: "web" }, spec })
    return [`kubectl create secret generic db --from-literal=${key}=${value}`, `echo '${pod}' | kubectl apply -f -`]
  }
  const hint = { type: "code", language: "console", text: [commands("DB_PASSWORD", "comet-42").join("\n")] } as const
  const step = { type: "check", goal: "goal", blocks: [], hints: [[hint]] } as const
  const [secret = "", pod = ""] = commands("password", "comet-24")
  await reportAfter(page, run(secret), until(85))
  await reportAfter(page, run(pod), until(115))
  const report = await ask(page, { given: ["DB_PASSWORD"], task: { steps: [step], position: 0, values: {} } })
  expect(report).toBeDefined()
  expect(JSON.stringify(report?.comparison?.mistake ?? {})).not.toContain("secretKeyRef")
})
