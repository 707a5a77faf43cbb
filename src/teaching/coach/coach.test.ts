import { describe, expect, test } from "vitest"
import { seconds } from "../../core/base/time.ts"
import { boot, type HeadlessCluster } from "../../world/cluster/headless-cluster.ts"
import { readTopology, type Topology } from "../../world/cluster/topology.ts"
import { blame, observation, type Claim } from "../../world/scenarios/findings/claim.ts"
import { advise } from "./coach.ts"
import type { Advice, CoachQuestion, CommandReport, LessonReport, Snippet } from "./contract.ts"
import { commandSituation, objectFacts } from "./facts.ts"
import type { ClusterFacts } from "./situation.ts"

const base = boot(readTopology({ profile: 3, nodes: 2 }) as Topology)
base.command(`kubectl create deployment web --image=nginx:1.27 && kubectl expose deployment web --port=80
kubectl create namespace shop && kubectl create deployment till --image=nginx:1.27 -n shop
kubectl expose deployment till --port=80 -n shop && kubectl run client --image=nginx:1.27
kubectl get deployment web -o yaml > web.yaml`)
base.run(seconds(15))

interface Options extends Partial<Pick<CommandReport, "host" | "phase" | "typed" | "stdin">> {
  readonly editor?: CoachQuestion["editor"]
  readonly settleSeconds?: number
  readonly cluster?: HeadlessCluster
  readonly lesson?: Partial<LessonReport>
  readonly unsavedFiles?: readonly string[]
  readonly facts?: Partial<ClusterFacts> | "hidden"
}

/** Runs a line in a real cluster, and asks the coach about what it printed. */
function coach(line: string, options: Options = {}): Advice | undefined {
  const { cluster = base.fork(), host, stdin, phase = "ended", typed, unsavedFiles = [], facts } = options
  const progress = cluster.start(line, { host, stdin, shell: "a" })
  cluster.runUntil(() => progress().hasEnded, seconds(phase === "running" || phase === "waiting" ? 1 : 10))
  const { output, problem, hasEnded } = progress()
  if (phase === "settled") cluster.run(seconds(options.settleSeconds ?? 8))
  const exit = hasEnded ? Number(problem !== "") : undefined
  const directory = host ? "/root" : "/home/learner"
  const command = { line, output, exit, host, stdin, phase, typed, directory, shell: "a" }
  const lesson = options.lesson && { snippets: [], text: "", conditions: "", ...options.lesson }
  const situation = commandSituation(
    cluster.kernel,
    { command, lesson, unsavedFiles, editor: options.editor },
    cluster.recording.inputs,
    true,
  )
  if (facts === "hidden") return advise(situation, undefined)
  return advise(situation, {
    ...objectFacts(cluster.kernel, situation.machine),
    isPaused: false,
    future: undefined,
    feedback: undefined,
    ...facts,
  })
}

const inserted = (advice: Advice | undefined): string | undefined =>
  advice?.fixes.flatMap((fix) => (fix.type === "insert" ? fix.line : []))[0]

const block = (text: string, more: Partial<Snippet> = {}): Snippet => ({
  language: "console",
  text,
  fails: false,
  place: "current",
  isShown: true,
  ...more,
})

test.each([
  ["$ kubectl get pods", "kubectl get pods"],
  ["learner@laptop:~$ kubectl get pods", "kubectl get pods"],
  ["kubectl get pods –l app=web", "kubectl get pods -l app=web"],
  ["kubectl scale deploy web —replicas=2", "kubectl scale deploy web --replicas=2"],
  ["kubectl create cm a --from-literal=a=“b c”", 'kubectl create cm a --from-literal=a="b c"'],
  ["kubctl get pods", "kubectl get pods"],
  ["Kubectl get pods", "kubectl get pods"],
  ["kubectlget pods", "kubectl get pods"],
  ["get pods", "kubectl get pods"],
  ["kubectl gte pods", "kubectl get pods"],
  ["kubectl create deploymnt a --image=nginx", "kubectl create deployment a --image=nginx"],
  ["kubectl rollout stauts deploy/web", "kubectl rollout status deploy/web"],
  ["kubectl create docs --image=nginx", "kubectl create deployment docs --image=nginx"],
  ["kubectl create pod docs --image=nginx", "kubectl run docs --image=nginx"],
  ["kubectl create secret db --from-literal=a=b", "kubectl create secret generic db --from-literal=a=b"],
  ["kubectl get -k web.yaml", "kubectl get -f web.yaml"],
  ["kubectl exec client -- 'ls /etc'", "kubectl exec client -- sh -c 'ls /etc'"],
  ["helm lsit", "helm list"],
  ["docker imaegs", "docker images"],
  ["kubectl get pdos", "kubectl get pods"],
  ["kubectl describe web", "kubectl describe deployment web"],
  ["kubectl get web deployment", "kubectl get deployment web"],
  ["kubectl scale deploy web --replica=2", "kubectl scale deploy web --replicas=2"],
  ["kubectl scale deploy web -replicas=2", "kubectl scale deploy web --replicas=2"],
  ["kubectl scale deploy web replicas=2", "kubectl scale deploy web --replicas=2"],
  ["kubectl scale deploy web 2", "kubectl scale deploy web --replicas=2"],
  ["kubectl get pods -a", "kubectl get pods -A"],
  ["kubectl get pods -o wid", "kubectl get pods -o wide"],
  ["kubectl taint node node-1 a=b:Noschedule", "kubectl taint node node-1 a=b:NoSchedule"],
  ["kubectl exec client ls -l", "kubectl exec client -- ls -l"],
  ["kubectl exec client -c client ls", "kubectl exec client -c client -- ls"],
  ["kubectl exec client --ls", "kubectl exec client -- ls"],
  ["kubectl logs deployment web", "kubectl logs deployment/web"],
  ["kubectl logs web", "kubectl logs deployment/web"],
  ["kubectl logs client -c nginx", "kubectl logs client -c client"],
  ["kubectl label pod client run=a", "kubectl label pod client run=a --overwrite"],
  ["kubectl label pod client a:b", "kubectl label pod client a=b"],
  ["kubectl create cm a b=c", "kubectl create cm a --from-literal=b=c"],
  [
    "kubectl set image deploy/web orrery.dev/shop/web:3.0",
    "kubectl set image deploy/web nginx=orrery.dev/shop/web:3.0",
  ],
  ["kubectl set image deploy web nginx:1.28", "kubectl set image deploy web nginx=nginx:1.28"],
  ["kubectl set image deploy/web web=nginx:1.28", "kubectl set image deploy/web nginx=nginx:1.28"],
  ["kubectl diff web.yaml", "kubectl diff -f web.yaml"],
  ["kubectl get -f wbe.yaml", "kubectl get -f web.yaml"],
  ["kubectl get deploy wbe | cat", "kubectl get deploy web | cat"],
  ["kubectl get --raw /apis/apps/v1/deployment", "kubectl get --raw /apis/apps/v1/deployments"],
  ["kubectl get -f home/learner/web.yaml", "kubectl get -f /home/learner/web.yaml"],
  ["kubectl cordon node1", "kubectl cordon node-1"],
  ["ssh node1 hostname", "ssh node-1 hostname"],
  ["kubectl get deploy till", "kubectl get deploy till -n shop"],
  ["kubectl exec deploy/till -- ls", "kubectl exec deploy/till -n shop -- ls"],
  ["kubectl get deploy till | head -n 5", "kubectl get deploy till -n shop | head -n 5"],
  ["kubectl exec deploy/till -- head -n 1 /etc/hosts", "kubectl exec deploy/till -n shop -- head -n 1 /etc/hosts"],
  ["kubectl get deploy till # the till", "kubectl get deploy till -n shop # the till"],
  ["kubectl get deploy web -nshop", "kubectl get deploy web -ndefault"],
  ["kubectl get deploy web -n shop", "kubectl get deploy web -n default"],
  ["kubectl get pods -n shpo", "kubectl get pods -n shop"],
  ["kubectl run a --image=nginx -n shpo", "kubectl run a --image=nginx -n shop"],
  ["kubectl get pods -l app=wbe", "kubectl get pods -l app=web"],
  ["kubectl get pods -l app=till", "kubectl get pods -l app=till -n shop"],
  ["kubectl exec client -- curl -s till", "kubectl exec client -- curl -s till.shop"],
  ["kubectl run client --image=nginx", "kubectl delete pod client && kubectl run client --image=nginx"],
])("corrects %s to a command that works", (line, corrected) => {
  const cluster = base.fork()
  const advice = coach(line, { cluster })
  expect(advice).toBeDefined()
  expect(inserted(advice)).toBe(corrected)
  if (!line.includes("“")) expect(cluster.command(corrected).problem).toBe("")
})

test.for<readonly [string, string, Options?]>([
  [
    `kubectl patch deploy web -p '{"spec":{"template":{"spec":{"containers":[{"name":"web"}]}}}}'`,
    "finds a container by its name",
  ],
  ["kubectl get pod NAME", "`NAME` looks like a placeholder"],
  ["kubectl logs <pod-name> -c a", "`<pod-name>` is a placeholder"],
  ["kubectl get pod <name>", "`<name>` is a placeholder"],
  ["kubectl get pods >", "needs the name of a file"],
  ["kubectl get pods -o jsonpath='{.items}", "The quote `'` is not closed", { phase: "running" }],
  ["grep web", "reads what you type", { phase: "running" }],
  ["kubectl get pods -w", "is still running", { phase: "running", typed: "kubectl get nodes" }],
  ["kubectl get pods -w", "keeps running", { phase: "waiting" }],
  ["sleep 100", "waits for simulated time", { phase: "waiting" }],
  ["scp 10.0.0.99:/etc/hostname .", "has had no answer yet", { phase: "waiting" }],
  ["apiVersion: v1", "This is YAML"],
  ["systemctl status kubelet", "`systemctl` is on the cluster's machines"],
  ["helm list", "This ran on `node-1`, but `helm` is on the laptop", { host: "node-1" }],
  ["kubectl get pods", "has no kubeconfig", { host: "node-1" }],
  ["kubectl get pod $POD", "`$POD` is not set"],
  ["kubectl get -f web.yaml", "are not saved", { unsavedFiles: ["/home/learner/web.yaml"] }],
  ["kubectl logs web-5d7f8c9b6d-x2k4p", "Each new Pod of `web` gets a new name"],
  ["kubectl get cm settings", "The namespace has `kube-root-ca.crt`"],
  [
    "kubectl get cm a",
    "Apply the manifest first",
    { editor: { path: undefined, text: "kind: ConfigMap\nmetadata: {name: a}" } },
  ],
  ["helm upgrade RELEASE CHART", "looks like a placeholder"],
  ["helm install a demo/web", "no repository named `demo`"],
  ["kubectl set resources deploy web --requests=cpu=500", "write `500m`"],
  ["curl localhost:8001/api/v1/namespaces/default/pod", "`pods`, not `pod`"],
  ["kubectl apply --server-side --force -f web.yaml", "`--force-conflicts` takes over"],
  ["kubectl create daemonset a --image=nginx", "no subcommand for the kind DaemonSet"],
  ["helm status web", "no such release"],
  ["kubectl run a --image=nginx; kubectl logs a", "had not started yet"],
  [
    `kubectl run a --image=nginx --overrides='{"spec":{"initContainers":[{"name":"i","image":"busybox:1.37","command":["true"]}]}}'; sleep 8; kubectl exec a -c i -- ls`,
    "`i` has completed",
  ],
  [`kubectl patch pod client -p '{"spec":{"restartPolicy":"Never"}}'`, "cannot be changed"],
  [`kubectl patch deploy web -p '{"spec":{"replica":2}}'`, "ignored `spec.replica`"],
  ["sed -i s/replicas:/replica:/ web.yaml; kubectl apply -f web.yaml", "Did you mean `replicas`?"],
  ["kubectl apply -f -", "no-break space", { stdin: "apiVersion:\u00a0 v1\nkind: ConfigMap\nmetadata: {name: a}\n" }],
  ["kubectl run a --image=ngnix:1.27", "Did you mean `nginx:1.27`?", { phase: "settled" }],
  ["kubectl scale deploy web --replicas=2", "is paused", { phase: "settled", facts: { isPaused: true } }],
])("explains %s", ([line, sentence, options]) => expect(coach(line, options)?.text).toContain(sentence))

test.for<readonly [string, Options?]>([
  ["kubectl get pods"],
  ["kubectl get jobs"],
  ["kubectl set resources deploy web --requests=cpu=500m"],
  ["kubectl get --raw /api/v1/namespaces/default"],
  [`kubectl exec client -- echo "curl: (6) Could not resolve host: till"`],
  ["kubectl exec client -- cat /etc/missing"],
  ["curl http://till.example/"],
  ["kubectl get pods | grep missing"],
  ["echo “quoted” 'NAME'"],
  ["for i in 1 2; do kubectl get node node-$i; done"],
  ["kubectl delete deployment web"],
  ["kubectl apply -f - <<EOF", { phase: "running" }],
  ["kubectl exec -it client -- sh", { phase: "waiting", typed: "ls" }],
  ["kubectl scale deploy web --replicas=2", { phase: "settled" }],
])("says nothing about %s", ([line, options]) => expect(coach(line, options)).toBeUndefined())

test("without the cluster, corrects spelling but does not say where an object is", () => {
  expect(inserted(coach("kubectl get pdos", { facts: "hidden" }))).toBe("kubectl get pods")
  expect(coach("kubectl get deploy till", { facts: "hidden" })).toBeUndefined()
})

describe("in a lesson", () => {
  const goal = { id: "a", condition: "get('Deployment', 'api', 'shop').spec.replicas == 1" }
  const create = "kubectl create deployment api --image=nginx:1.27 -n shop"

  test("stays quiet about a failure or a broken image that the lesson plans", () => {
    const line = "kubectl run client --image=nginx"
    expect(coach(line, { lesson: { snippets: [block(line, { fails: true })] } })).toBeUndefined()
    const snippets = [block("kubectl set image deploy/web nginx=nginx:9.9")]
    expect(
      coach("kubectl set image deployment web nginx=nginx:9.9", { phase: "settled", lesson: { snippets } }),
    ).toBeUndefined()
  })

  test("offers the command that was skipped, but not one from a hint that has not been taken", () => {
    const line = "kubectl get deployment api -n shop"
    expect(inserted(coach(line, { lesson: { snippets: [block(create)] } }))).toBe(create)
    expect(inserted(coach(line, { lesson: { snippets: [block(create, { isShown: false })] } }))).toBeUndefined()
  })

  test.each([
    ["kubectl create deployment api --image=nginx:1.27", "expects it in `shop`"],
    ["kubectl create deployment apis --image=nginx:1.27 -n shop", "expects the name `api`"],
  ])("offers to undo %s", (line, sentence) => {
    const advice = coach(line, { lesson: { goal } })
    expect(advice?.text).toContain(sentence)
    expect(advice?.fixes).toMatchObject([{ type: "undo", line }])
  })

  test("names every namespace in which the lesson uses a name", () => {
    const snippets = ["shop", "games"].map((namespace) => block(`kubectl -n ${namespace} create sa deployer`))
    expect(coach("kubectl create sa deployer", { lesson: { snippets } })?.text).toContain("in `shop` and `games`")
  })

  test("notices work on a node that the step does not mention", () => {
    const snippets = [
      block("kubectl drain node-2", { isShown: false }),
      block("systemctl stop kubelet", { host: "node-2" }),
    ]
    const lesson = { snippets, goal: { id: "a", condition: "node('node-2').unschedulable" } }
    expect(coach("kubectl cordon node-1", { lesson })?.text).toContain("this step is about `node-2`")
    expect(coach("systemctl stop kubelet; true", { lesson, host: "node-1" })?.text).toContain("are for `node-2`")
    expect(coach("kubectl cordon node-1", { lesson: { ...lesson, text: "Then node-1." } })).toBeUndefined()
  })

  test("on Check, points out a manifest that was written but not applied", () => {
    const cluster = base.fork()
    const lesson = { snippets: [], text: "", conditions: "", goal: { id: "a", condition: "exists('ConfigMap', 'a')" } }
    const text = "{apiVersion: v1, kind: ConfigMap, metadata: {name: a}}"
    const check = (editor?: CoachQuestion["editor"]): string | undefined => {
      const question = { lesson, unsavedFiles: [], editor }
      const situation = commandSituation(cluster.kernel, question, cluster.recording.inputs, true)
      const facts = objectFacts(cluster.kernel, situation.machine)
      return advise(situation, { ...facts, isPaused: false, future: undefined, feedback: "Not yet." })?.text
    }
    expect(check({ path: "/home/learner/a.yaml", text })).toContain("is in the editor, but not in the cluster")
    cluster.command(`echo '${text}' > a.yaml`)
    expect(check()).toContain("You have not applied `a.yaml`")
    cluster.command("kubectl apply -f a.yaml")
    expect(check()).toBeUndefined()
  })

  test("warns while a needed namespace is still being deleted", () => {
    const advice = coach("kubectl delete namespace shop", { phase: "running", lesson: { conditions: goal.condition } })
    expect(advice?.fixes).toMatchObject([{ type: "undo" }])
  })

  test("does not suggest deleting an object that the learner has not created", () => {
    expect(coach("kubectl create serviceaccount default", { lesson: {} })?.fixes).toEqual([])
  })

  test("sends a command to the machine that the lesson names", () => {
    const snippets = [block("crictl ps", { host: "node-2" })]
    expect(coach("crictl ps", { lesson: { snippets } })?.fixes).toEqual([
      { type: "insert", line: "crictl ps", host: "node-2" },
    ])
  })

  test("offers to undo a deletion that the lesson does not ask for, also later", () => {
    const [cluster, line] = [base.fork(), "kubectl delete deployment web"]
    const conditions = "exists('Deployment', 'web')"
    expect(coach(line, { cluster, lesson: { conditions } })?.fixes).toMatchObject([{ type: "undo", line }])
    expect(coach("kubectl get deploy web", { cluster })?.fixes).toMatchObject([{ type: "undo", line }])
    const snippets = [block("kubectl delete deploy/web", { isShown: false })]
    expect(coach(line, { lesson: { conditions, snippets } })).toBeUndefined()
  })

  test("accepts the deletion of the object that the task edits, but not of others", () => {
    const editedObjects = [{ object: "service/till", namespace: "staging" }, { object: "service/web" }]
    const lesson = { snippets: [block("curl web till.shop", { place: "later" })], editedObjects }
    expect(coach("kubectl delete service web", { lesson })).toBeUndefined()
    for (const other of ["deployment web", "service till -n shop"])
      expect(coach(`kubectl delete ${other}`, { lesson })?.fixes).toMatchObject([{ type: "undo" }])
  })

  test("leaves the effects of a command to the task's check", () => {
    const line = "kubectl run a --image=ngnix:1.27"
    expect(coach(line, { phase: "settled", lesson: { goal }, facts: { feedback: "Not yet." } })).toBeUndefined()
  })

  test("knows the objects of a goal's short forms", () => {
    const lesson = { goal: { id: "a", condition: "deployment('api', 'shop').ready == 1" } }
    expect(coach("kubectl create deployment api --image=nginx", { lesson })?.text).toContain("expects it in `shop`")
  })
})

test("a corrected image is not blamed for the old pull error", () => {
  const cluster = base.fork()
  cluster.command("kubectl run a --image=ngnix:1.27")
  cluster.run(seconds(20))
  const advice = coach("kubectl set image pod/a a=postgres:16", { cluster, phase: "settled", settleSeconds: 1 })
  expect(cluster.command("kubectl get pod a").output).toContain("ImagePull")
  expect(advice?.text ?? "").not.toContain("cannot pull")
})

describe("commands that the coach offers", () => {
  const cluster = base.fork()
  cluster.command(`cp web.yaml 'my app.yaml' && kubectl create role 'a;b c' --verb=get --resource=pods
kubectl config set-context shop --cluster=kubernetes --user=kubernetes-admin --namespace=shop`)

  test.each([
    ["kubectl get -f myapp.yaml", "kubectl get -f 'my app.yaml'"],
    ["kubectl get role 'a;bc'", "kubectl get role 'a;b c'"],
    ["kubectl run a --image=nginx -n 'x; y'", "kubectl create namespace 'x; y'"],
    [
      "kubectl create role 'a;b c' --verb=get --resource=pods",
      "kubectl delete role 'a;b c' && kubectl create role 'a;b c' --verb=get --resource=pods",
    ],
    ["kubectl exec client | cat", "kubectl exec client -it -- sh | cat"],
    ["kubectl --context shop get deploy tll", "kubectl --context shop get deploy till"],
  ])("answers %s with %s", (line, corrected) => {
    expect(inserted(coach(line, { cluster: cluster.fork() }))).toBe(corrected)
  })

  test.each([
    "kubectl --context shop create deploy till --image=nginx",
    "kubectl create deploy web --image=nginx --dry-run=server",
    "kubectl create cm a && kubectl create deploy web --image=nginx",
  ])("offers no deletion after %s", (line) => {
    expect(coach(line, { cluster: cluster.fork() })).toMatchObject({
      text: expect.stringContaining("exists"),
      fixes: [],
    })
  })

  test("does not take a variable for the name of a namespace", () => {
    expect(coach("N=shop; kubectl get deploy web -n $N")).toBeUndefined()
  })
})

test.each([
  [
    "",
    "kubectl config set-context --current --namespace=shpo",
    "kubectl config set-context --current --namespace=shop",
  ],
  [
    "kubectl config set-context --current --user=kubernetes-admn",
    "kubectl get pods",
    "kubectl config set-context --current --user=kubernetes-admin",
  ],
  ["mkdir app", "docker build -t a app", "edit app/Dockerfile"],
  ["true", "docker run -d busybox:1.36 -p 8080:80", "docker ps --all"],
  ["mkdir app; echo FROM nginx > app/Dockerfile", "docker build -t a .", "docker build -t a app"],
  ["echo FROM nginx > DockerFile", "docker build -t a .", "mv ./DockerFile ./Dockerfile"],
  [
    "echo FROM nginx > Dockerfile; docker build -t a .",
    "docker push a",
    "docker tag a registry.internal/a && docker push registry.internal/a",
  ],
])("after `%s`, answers `%s` with `%s`, whatever manifest is unsaved", (setup, line, corrected) => {
  const cluster = base.fork()
  if (setup) cluster.command(setup)
  expect(inserted(coach(line, { cluster, unsavedFiles: ["/home/learner/web.yaml"] }))).toBe(corrected)
})

const overlay = "mkdir dev; echo 'configMapGenerator: [{name: a}]' > dev/kustomization.yaml"
const source = "mkdir app; echo {} > app/package.json"
const dockerfile = (steps: string): string =>
  String.raw`printf 'FROM node:22-alpine\nWORKDIR /app\n${steps}\n' > Dockerfile`
const copying = dockerfile("COPY package.json .")

test.each([
  [overlay, "kubectl apply -f ~/dev", "kubectl apply -k ~/dev"],
  [overlay, "kubectl apply -f dev/kustomization.yaml", "kubectl apply -k dev"],
  [overlay, "kubectl apply -k dev/kustomization.yaml", "kubectl apply -k dev"],
  [`${source}; ${copying}`, "docker build -t app app", "mv ./Dockerfile app/"],
  [`${source}; ${copying}`, "docker build -t a .", "docker build -t a -f ./Dockerfile app"],
  [
    `${source}; ${dockerfile(String.raw`COPY . .\nRUN npm install`)}`,
    "docker build .",
    "docker build -f ./Dockerfile app",
  ],
  [`${source}; ${copying}; mv Dockerfile app`, "docker build . -t a && ls .", "docker build app -t a && ls ."],
  [
    `${source}; ${copying}; mv Dockerfile app`,
    "docker build -f app/Dockerfile .",
    "docker build -f app/Dockerfile app",
  ],
])("after `%s`, corrects `%s` to `%s`, which works", (setup, line, corrected) => {
  const cluster = base.fork()
  cluster.command(setup)
  expect(inserted(coach(line, { cluster }))).toBe(corrected)
  expect(cluster.command(corrected).problem).toBe("")
})

test.each(["web-", "web…", "web...", ""])("finds the Pod whose name was shortened to %j and its end", (start) => {
  const cluster = base.fork()
  cluster.command("kubectl scale deploy web --replicas=3; sleep 2")
  const name = cluster.command("kubectl get pods -l app=web -o jsonpath='{.items[2].metadata.name}'").output
  expect(inserted(coach(`kubectl describe pod ${start}${name.slice(-5)}`, { cluster }))).toBe(
    `kubectl describe pod ${name}`,
  )
})

test("says that deleting a Pod does not repair a bad release, and nothing about a healthy one @medium", () => {
  const [cluster, line] = [base.fork(), "kubectl delete pods -l app=web"]
  expect(coach(line, { cluster, phase: "settled" })).toBeUndefined()
  cluster.command("kubectl set image deploy/web nginx=nginx:9.9; sleep 5")
  expect(coach(line, { cluster, phase: "settled" })?.text).toContain("the same Pod template")
})

test("names the duplicate key that made kubectl edit change nothing", () => {
  const output = "Edit cancelled, no changes made.\n"
  const command = { line: "kubectl edit deploy web", output, exit: 0, phase: "ended", directory: "/" } as const
  const body = { type: "terminal/edited", run: "a", text: "# Edit\nspec:\n  replicas: 3\n  replicas: 1\n" } as const
  const inputs = base.recording.inputs.slice(-1).map((input) => ({ ...input, body }))
  const situation = commandSituation(base.kernel, { command, unsavedFiles: [] }, inputs, false)
  expect(advise(situation, undefined)?.text).toContain("`replicas` twice")
})

test("goes to the line of a mistyped value in a list", () => {
  const stdin = `apiVersion: v1
kind: Pod
metadata: {name: a}
spec:
  containers:
  - {name: a, command: [sh]}
  - name: b
    command: [sleep, 86400]`
  expect(coach("kubectl apply -f -", { stdin })?.fixes).toMatchObject([{ type: "show-line", line: 8 }])
})

test("goes to the line of a malformed quantity", () => {
  const stdin =
    "apiVersion: v1\nkind: PersistentVolumeClaim\nmetadata: {name: a}\nspec:\n  resources:\n    requests:\n      storage: 1GB\n"
  expect(coach("kubectl apply -f -", { stdin })?.fixes).toMatchObject([{ type: "show-line", line: 7 }])
})

test("does not blame the editor for a file in another folder", () => {
  const editor = { path: undefined, text: "kind: Pod" }
  expect(coach("kubectl apply -f addons/a.yaml", { editor })?.text).toBe("There is no `a.yaml` in `addons/`.")
})

test("BusyBox's nslookup is blamed only for a short name", () => {
  const cluster = base.fork()
  cluster.command("kubectl run box --image=busybox:1.36 -- sleep 1d && kubectl wait pod/box --for=condition=Ready")
  expect(coach("kubectl exec box -- nslookup till.shop", { cluster })?.text).toContain("give the full name")
  expect(coach("kubectl exec box -- nslookup no.shop.svc.cluster.local", { cluster })).toBeUndefined()
})

test("says that another object was changed, if the text names the task's", () => {
  const text = "kubectl rollout restart deployment api"
  const snippets = [{ language: "console", text, fails: false, place: "current", isShown: false }] as const
  const goal = { id: "a", condition: "deployment('api').ready == 3" }
  const adviceWith = (prose: string) =>
    coach(text.replace("api", "web"), { lesson: { snippets, goal, text: prose }, facts: { feedback: "" } })?.text
  expect(adviceWith("Replace the API's Pods.")).toBe("You restarted Deployment `web`, but the task is about `api`.")
  expect(adviceWith("Find what is stuck.")).toBeUndefined()
})

test("says that a redirection after kubectl exec is the laptop's", () => {
  expect(coach("kubectl exec deploy/web -- echo a > /data/orders")?.text).toContain("outside the container")
  expect(coach("kubectl exec deploy/web -- echo a > /tmp/orders")).toBeUndefined()
})

test("deleting a stray copy in another namespace gets no warning, unlike deleting the object that the lesson names", () => {
  const cluster = base.fork()
  cluster.command("kubectl create service clusterip web --tcp=80 -n shop")
  const lesson = { conditions: "endpoints('web').ready > 0" }
  const adviceAfter = (line: string) => JSON.stringify(coach(line, { cluster: cluster.fork(), lesson }) ?? "")
  expect(adviceAfter("kubectl delete service web")).toContain("You deleted")
  expect(adviceAfter("kubectl delete service web -n shop")).not.toContain("You deleted")
})

describe("what advice points at", () => {
  const namespace = "metadata.namespace"
  const api = { goal: { id: "a", condition: "deployment('api', 'shop').ready == 1" } }
  const create = block("kubectl create deployment api --image=nginx:1.27")

  test.for<readonly [string, Claim, Options?]>([
    ["kubctl get pods", blame({ value: "kubctl", meant: "kubectl" })],
    ["kubectl get deploy wbe", blame({ value: "wbe", meant: "web" })],
    ["kubectl get pods -o wid", blame({ value: "wid", meant: "wide" })],
    ["kubectl scale deploy web 2", blame({ meant: "--replicas" })],
    ["kubectl get -f ./wbe.yaml", blame({ value: "./wbe.yaml", meant: "./web.yaml" })],
    ["kubectl get -f addons/a.yaml", observation({ file: "addons/a.yaml", value: "addons/a.yaml" })],
    ["kubectl get deploy till", blame({ field: namespace, value: "default" })],
    ["kubectl get pods -l app=till", blame({ field: namespace, value: "default" })],
    ["kubectl get pods -n shpo", observation({ value: "shpo" })],
    ["kubectl get pods -l app=wbe", observation({ value: "app=wbe" })],
    ["kubectl get cm settings", observation({ object: "settings", value: "settings" })],
    ["kubectl get cm web", observation({ object: "web", value: "web" })],
    ["kubectl label pod client run=a", observation({ meant: "--overwrite" })],
    ["kubectl drain node-1 --force", observation({ meant: "--ignore-daemonsets" })],
    ["helm install a demo/web", observation({ value: "demo", command: "helm repo add" })],
    ["kubectl set resources deploy web --requests=cpu=500", blame({ field: "cpu", value: "500", meant: "500m" })],
    [`kubectl patch deploy web -p '{"spec":{"replica":2}}'`, blame({ field: "spec.replica" })],
    [`kubectl patch pod client -p '{"spec":{"restartPolicy":"Never"}}'`, observation({ field: "spec" })],
    ["sed -i s/replicas:/replica:/ web.yaml; kubectl apply -f web.yaml", observation({ field: "spec.replica" })],
    [
      "kubectl config set-context --current --namespace=shpo",
      blame({ field: "namespace", value: "shpo", meant: "shop" }),
    ],
    [
      "kubectl run a --image=ngnix:1.27",
      blame({ field: "image", value: "ngnix:1.27", meant: "nginx:1.27" }),
      { phase: "settled" },
    ],
    [
      "kubectl get cm a",
      blame({ command: "kubectl apply" }),
      { editor: { path: undefined, text: "kind: ConfigMap\nmetadata: {name: a}" } },
    ],
    ["kubectl get deployment api", blame({ object: "api" }), { lesson: { snippets: [create] } }],
    [create.text, blame({ field: namespace, value: "default" }), { lesson: api }],
    [
      "kubectl create deployment apis --image=nginx -n shop",
      blame({ field: "metadata.name", value: "apis", meant: "api" }),
      { lesson: api },
    ],
    ["kubectl delete deploy web", blame({ object: "web" }), { lesson: { conditions: "exists('Deployment', 'web')" } }],
    [
      "kubectl cordon node-1",
      blame({ value: "node-1", meant: "node-2" }),
      { lesson: { snippets: [block("kubectl drain node-2")], goal: { id: "a", condition: "node('node-2').ready" } } },
    ],
    [
      "systemctl stop kubelet; true",
      blame({ value: "node-1", meant: "node-2" }),
      { host: "node-1", lesson: { ...api, snippets: [block("systemctl stop kubelet", { host: "node-2" })] } },
    ],
    [
      "kubectl rollout restart deployment web",
      blame({ value: "web", meant: "api" }),
      {
        facts: { feedback: "" },
        lesson: {
          text: "Restart api.",
          snippets: [block("kubectl rollout restart deployment api")],
          goal: { id: "a", condition: "deployment('api').ready == 3" },
        },
      },
    ],
  ])("after %s", ([line, claim, options]) => expect(coach(line, options)?.claims).toEqual([claim]))

  test("an object that is missing because of an earlier command", () => {
    const [cluster, command] = [base.fork(), "kubectl delete deployment web"]
    coach(command, { cluster })
    expect(coach("kubectl get deploy web", { cluster })?.claims).toEqual([blame({ object: "web", command })])
  })

  test("a Pod whose change belongs in its Deployment", () => {
    const name = base.fork().command("kubectl get pods -l app=web -o jsonpath='{.items[0].metadata.name}'").output
    expect(coach(`kubectl patch pod ${name} -p '{"spec":{"restartPolicy":"Never"}}'`)).toMatchObject({
      text: expect.stringContaining("Deployment `web` makes this Pod"),
      claims: [blame({ object: name })],
    })
  })
})

test.for<readonly [string, string, Options?]>([
  ["kubectl wait pod/client --for=delete", "waits for simulated time", { phase: "waiting" }],
  [
    `kubectl patch pod client -p '{"metadata":{"finalizers":["a.example/b"]}}'; kubectl delete pod client`,
    "A finalizer can prevent that",
    { phase: "waiting", facts: "hidden" },
  ],
  [
    `kubectl patch deploy web -p '{"spec":{"strategy":{}}}'`,
    "`null` removes the field",
    { lesson: { goal: { id: "a", condition: "false" } }, facts: { feedback: "" } },
  ],
  [
    "kubectl apply -f -",
    "The field is now `defaultBackend`",
    { stdin: "apiVersion: networking.k8s.io/v1\nkind: Ingress\nmetadata: {name: a}\nspec:\n  backend: {}\n" },
  ],
])("says why %s has not finished its work", ([line, sentence, options]) => {
  expect(coach(line, options)?.text).toContain(sentence)
})

test("accepts the deletion of a copy in another namespace, and of what is in a namespace that must go", () => {
  const snippets = [block("curl web", { place: "later" })]
  const copied = base.fork()
  copied.command("kubectl create deployment web --image=nginx -n shop")
  expect(coach("kubectl delete deployment web -n shop", { cluster: copied, lesson: { snippets } })).toBeUndefined()
  const conditions = "exists('Deployment', 'till', 'shop')"
  const line = "kubectl delete deployment till -n shop"
  const goal = { id: "a", condition: "!exists('Namespace', 'shop')" }
  expect(coach(line, { lesson: { conditions } })?.fixes).toMatchObject([{ type: "undo" }])
  expect(coach(line, { lesson: { conditions, goal } })).toBeUndefined()
})

const strictBudget = "kubectl create pdb all --selector=run=client --min-available=1; sleep 5"
const nodeOfClient = () => base.fork().command("kubectl get pod client -o jsonpath={.spec.nodeName}").output

test.for<readonly [setUp: string, line: () => string, cause: string]>([
  [
    strictBudget,
    () => `kubectl drain ${nodeOfClient()} --force --ignore-daemonsets`,
    "PodDisruptionBudget all allows no",
  ],
  [
    `kubectl patch pod client -p '{"metadata":{"finalizers":["a.example/b"]}}'`,
    () => "kubectl delete pod client",
    "until the finalizer a.example/b is removed",
  ],
  [
    "kubectl create deployment typo --image=nginx:1.99; sleep 10",
    () => "kubectl rollout status deployment typo",
    "The registry has no image nginx:1.99",
  ],
  [
    "kubectl run typo --image=nginx:1.99; sleep 10",
    () => "kubectl wait --for=condition=Ready pod -l run=typo",
    "The registry has no image nginx:1.99",
  ],
])("after %s, a command that is blocked names the cause, and offers no Speed up @medium", ([setUp, line, cause]) => {
  const cluster = base.fork()
  expect(cluster.command(setUp).problem).toBe("")
  const blocked = coach(line(), { cluster, phase: "waiting" })
  expect(blocked?.text).toContain(cause)
  expect(blocked?.fixes.map(({ type }) => type)).toEqual(["why", "interrupt"])
})

test.for([
  ["kubectl run typo --image=nginx:1.99; sleep 10", "kubectl wait --for=jsonpath={.status.phase}=Failed pod typo"],
  [
    `kubectl run slow --image=nginx --command --overrides='{"spec":{"containers":[{"name":"slow","image":"nginx","command":["sh","-c","sleep 200; nginx -g \\"daemon off;\\""],"readinessProbe":{"httpGet":{"port":80}}}]}}' -- true; sleep 90`,
    "kubectl wait --for=condition=Ready pod slow",
  ],
  [
    `kubectl run late --image=nginx --overrides='{"spec":{"containers":[{"name":"late","image":"nginx","envFrom":[{"configMapRef":{"name":"late"}}]}]}}'; sleep 20; kubectl create configmap late`,
    "kubectl wait --for=condition=Ready pod late",
  ],
  ["true", "kubectl rollout status daemonset kube-proxy -n kube-system"],
])("after %s, `%s` may still finish, so it is not called blocked @medium", ([setUp = "", line = ""]) => {
  const cluster = base.fork()
  expect(cluster.command(setUp).problem).toBe("")
  expect(coach(line, { cluster, phase: "waiting" })?.text ?? "").not.toContain("blocked")
})

test("a rollout that is only slow offers Speed up @medium", () => {
  const line = "kubectl create deployment fresh --image=postgres:17 && kubectl rollout status deployment/fresh"
  expect(coach(line, { phase: "waiting" })?.fixes).toContainEqual({ type: "speed-up" })
})
