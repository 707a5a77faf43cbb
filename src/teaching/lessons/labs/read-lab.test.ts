import { expect, test } from "vitest"
import { assert } from "../../../core/base/assert.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import { inStartingCluster } from "../check/attempts.ts"
import type { Files, Lesson } from "../contract.ts"
import { readLesson } from "../read/lesson.ts"
import { readLibrary } from "../read/library.ts"
import { stepIds } from "../step-ids.ts"
import { pitfallsOfRun } from "./pitfalls.ts"
import { failureOf } from "./run-details.ts"
import { takeLab, type PageOutcome } from "./take-lab.ts"

const indexOf = (details: JsonObject, imageid = "kubernetes-kubeadm-1node", title = "Lab"): string =>
  JSON.stringify({ title, details, backend: { imageid } }, null, 1)

function lessonOf(files: Files): Lesson {
  const lesson = readLesson(files)
  assert(!("problems" in lesson), JSON.stringify(lesson))
  return lesson
}

/** A lab of one step. `files` may have background.sh, foreground.sh and verify.sh. */
function labWith(files: Files, details: JsonObject = {}, image?: string): Files {
  const scripts = ["background", "foreground", "verify"].filter((key) => `${key}.sh` in files)
  const step = { text: "a.md", ...Object.fromEntries(scripts.map((key) => [key, `${key}.sh`])) }
  return { "index.json": indexOf({ steps: [step], ...details }, image), "a.md": "Text", ...files }
}

function take(files: Files): PageOutcome & { readonly log: string } {
  const lesson = lessonOf(files)
  const lines: string[] = []
  const [page] = inStartingCluster(lesson, (cluster) =>
    takeLab(lesson, files, cluster, (line) => void lines.push(line)),
  )
  assert(typeof page === "object", "the lab starts")
  return { ...page, log: lines.join("\n") }
}

test("assets and downloads are in place for the scripts, and a foreground script prepares the learner's shell @medium", () => {
  const assets = { host01: [{ file: "**/*.sh", target: "~/", chmod: "+x" }], host02: [{ file: "b", target: "/srv" }] }
  const files = {
    "assets/bin/a.sh": "echo one\r\n",
    "assets/b": "two",
    "downloads/lab.org/c": "three",
    "background.sh": "sleep 5; ./bin/a.sh > /tmp/a",
    "foreground.sh": "until [ -f /tmp/a ]; do sleep 1; done; export A=$(cat /tmp/a); alias say=echo; cd /tmp",
    "solutions/a.sh": "say $A $(ssh -o ConnectTimeout=5 node01 cat /srv/b) $(curl -s https://lab.org/c) $PWD",
  }
  const { log, failedSetup } = take(labWith(files, { assets }, "kubernetes-kubeadm-2nodes"))
  expect(failedSetup).toEqual([])
  expect(log).toContain("one two three /tmp")
})

test.each([
  ["kubectl get ns a; echo ok", ["$ kubectl get ns a", 'Error from server (NotFound): namespaces "a" not found']],
  ["git clone x &> /dev/null || true", ["bash: git: not simulated"]],
  ["echo broken; exit 1", ["broken"]],
  ["kubectl get ns a || kubectl create ns a; kubectl delete pod b 2> /dev/null; true", []],
])("what failed in the set-up %s", (script, lines) => {
  expect(take(labWith({ "background.sh": script })).failedSetup.flatMap((run) => failureOf(run).lines)).toEqual(lines)
})

test.each([
  [String.raw`echo -e '\033[31mNo Pod\033[0m'; exit 1`, "output", ["No Pod"]],
  ["echo FAIL: port; seq 20; exit 1", "output", ["FAIL: port"]],
  ["[ $(k get nodes -o name | wc -l) = 3 ]", "commands", ["$ k get nodes -o name", "$ [ 1 = 3 ]  # exit code 1"]],
  ["python3 x 2> /dev/null || { echo Wrong; exit 1; }", "gaps", ["bash: python3: not simulated", "Wrong"]],
])("what failed in the verify script %s", (script, kind, lines) => {
  const { verify } = take(labWith({ "verify.sh": script }))
  expect(verify && failureOf(verify.after)).toEqual({ kind, lines: expect.arrayContaining(lines) as unknown })
})

test.each([
  ["nginx", "wget -qO- a &> /dev/null", "runs wget in a container"],
  ["nginx", "sh -c 'wget -qO- a' 2>&1 | grep -q Welcome", "runs wget in a container"],
  ["busybox", "nslookup kubernetes.default > /dev/null", "need the full name"],
])("a check that hides why it fails in %s is explained: %s @medium", (image, command, reason) => {
  const { verify } = take(
    labWith({
      "background.sh": `k run a --image=${image} -- sleep 1d; k wait pod/a --for=condition=Ready`,
      "verify.sh": `kubectl exec a -- ${command} || { echo Wrong; exit 1; }`,
    }),
  )
  expect(verify && pitfallsOfRun(verify.after)).toEqual([expect.stringContaining(reason)])
})

test("a slow set-up is reported with what failed in it @medium", () => {
  const { failedSetup } = take(labWith({ "background.sh": "git pull; sleep 310", "solutions/a.sh": "sleep 20" }))
  expect(failedSetup.map(failureOf)).toEqual([{ kind: "gaps", lines: ["bash: git: not simulated"] }])
})

test("a server in a second terminal keeps running", () => {
  const text = "`kubectl proxy`{{execute T2}} `curl localhost:8001/version`{{execute T1}}"
  expect(take(labWith({ "a.md": text })).log).toContain("gitVersion")
})

test("scripts that never end do not block the lab @medium", () => {
  expect(
    take(labWith({ "background.sh": "sleep 1d", "verify.sh": "[ -f a ] || sleep 1d", "a.md": "`touch a`{{exec}}" })),
  ).toMatchObject({
    failedSetup: [{ status: "late" }],
    verify: { before: { status: "late" }, after: { exit: 0 } },
  })
})

test('a verify script of Katacoda must print "done" @medium', () => {
  const files = { "verify.sh": "if [ -f a ]; then echo done; fi", "a.md": "`launch.sh && touch a`{{execute}}" }
  expect(take(labWith(files, {}, "kubernetes-cluster:1.18")).verify).toMatchObject({
    before: { exit: 1 },
    after: { exit: 0 },
  })
})

test.each([
  [
    "a local-path volume that any user can write to, and that is reclaimed",
    `echo '{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: a}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}' | sed '1i ---' | k apply -f -
    echo '{apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {securityContext: {runAsUser: 7}, volumes: [{name: a, persistentVolumeClaim: {claimName: a}}], containers: [{name: a, image: busybox, args: [sleep, 1d], volumeMounts: [{name: a, mountPath: /a}]}]}}' | sed '1i ---' | k apply -f -
    k wait pod/a --for=condition=Ready && k exec a -- touch /a/b && ls /opt/local-path-provisioner/*/b
    k delete pod/a pvc/a --now && sleep 5 && k get pv`,
    "No resources found",
  ],
  [
    "ingress-nginx from its URL, behind a public port-forward",
    `k apply -f https://raw.githubusercontent.com/kubernetes/ingress-nginx/main/deploy/static/provider/cloud/deploy.yaml
    k -n ingress-nginx rollout status deploy/ingress-nginx-controller
    k run web --image=nginx --port=80 --expose && k create ingress web --class=nginx --rule='/*=web:80'
    (sleep 10; k -n ingress-nginx port-forward --address 0.0.0.0 svc/ingress-nginx-controller 81:80) &
    curl -f --retry 5 --retry-connrefused 172.30.1.2:81`,
    "Welcome to nginx",
  ],
  [
    "Docker",
    `mkdir -p app/empty && echo built-$((6 * 7)) > app/index.html
    printf 'FROM nginx\\nCOPY . /usr/share/nginx/html\\n' > app/Dockerfile
    docker build -t app app && docker run -d -p 82:80 app
    sleep 30; curl localhost:82`,
    "built-42",
  ],
  [
    "Helm",
    "helm repo add bitnami https://charts.bitnami.com/bitnami && helm install a bitnami/nginx",
    "STATUS: deployed",
  ],
  ["ssh to itself", "echo 6 | ssh root@host01 'sleep 100; echo self-$(cat)' && ssh host01 true", "self-6"],
  [
    "minikube",
    "minikube start --wait=false && minikube status && k create service nodeport a --tcp=80 && minikube service a",
    "Open http://172.30.1.2:3",
  ],
  [
    "crash loops in the kubelet's log",
    "k run a --image=busybox; sleep 40; journalctl -u kubelet",
    "with CrashLoopBackOff",
  ],
  [
    "directories that outlast their files",
    "cd /etc/apt; rm sources.list.d/*; echo kept-$? | tee sources.list.d/a",
    "kept-0",
  ],
  ["a check of RSA keys", "openssl genrsa -out a.key 2048 && openssl rsa -in a.key -check -noout", "RSA key ok"],
  [
    "a listener for many connections",
    `k run a --image=busybox -- nc -lk -p 90 && k wait pod/a --for=condition=Ready
    k exec a -- sh -c 'nc -z localhost 90 && nc -z localhost 90 && echo open-$((1 + 1))'`,
    "open-2",
  ],
])("the machine has %s @medium", (_, solution, printed) => {
  const { log, gaps, failedCommands } = take(labWith({ "solutions/a.sh": solution }))
  expect([...gaps, ...failedCommands]).toEqual([])
  expect(log).toContain(printed)
})

test("what a lab lacks is found without running it", () => {
  const script = "own() { :; }\nown\nistioctl install\nwget https://lab.org/a.yaml https://lab.org/b.yaml"
  const files = labWith({ "background.sh": script, "downloads/lab.org/b.yaml": "", "a.md": "![](x.png)" })
  expect(lessonOf(files).lab?.gaps.map(({ file, line, message }) => `${file}:${line}: ${message}`)).toEqual([
    "background.sh:3: The program istioctl is not simulated on a lab's machines.",
    "background.sh:4: A script cannot download https://lab.org/a.yaml, and the lab's downloads folder has no copy.",
    "a.md:1: The image x.png is missing.",
  ])
})

test.each([
  ['{"details": {\n"steps": [],\n}}', 3, "is not valid JSON"],
  [indexOf({ steps: {} }), 4, "must be a list of objects"],
  [indexOf({ steps: [{ verify: "gone.sh" }] }), 6, "gone.sh is not in the lab's folder"],
])("an invalid index is reported with its line: %j", (text, line, message) => {
  expect(readLesson({ "index.json": text })).toMatchObject({
    problems: [{ line, message: expect.stringContaining(message) as unknown }],
  })
})

test("ids survive a new title and an inserted step, and solutions are not published", () => {
  const step = { text: "b/text.md", verify: "v.sh" }
  const own = { "CKA/My_Lab/b/text.md": "", "CKA/My_Lab/v.sh": "true", "CKA/My_Lab/solutions/b.sh": "" }
  for (const index of [indexOf({ steps: [step] }), indexOf({ steps: [{ title: "New" }, step] }, "ubuntu", "Other")]) {
    const bundle = readLibrary({ ...own, "CKA/My_Lab/index.json": index }).bundles["CKA/My_Lab"] ?? {}
    expect(lessonOf(bundle).id).toBe("cka-my-lab")
    expect(stepIds(lessonOf(bundle))).toContain("check:b")
    expect(Object.keys(bundle)).not.toContain("solutions/b.sh")
  }
})

test("structure.json chooses, orders and groups labs", () => {
  const { courses } = readLibrary({
    ...Object.fromEntries(["a", "b", "draft", "more/c"].map((folder) => [`${folder}/index.json`, indexOf({})])),
    "structure.json": JSON.stringify({
      items: [{ path: "b" }, { path: "./a" }, { path: "more", title: "More" }, { path: "." }],
    }),
  })
  expect(courses.map(({ title, lessons }) => [title, ...lessons.map(({ id }) => id)])).toEqual([
    ["Lessons", "b", "a"],
    ["More", "more-c"],
  ])
})

test("a folder has the same id on macOS, which decomposes accents", () => {
  const ids = ["NFC", "NFD"].map(
    (form) => readLibrary({ ["réseau/index.json".normalize(form)]: indexOf({}) }).courses[0]?.lessons[0]?.id,
  )
  expect(ids[0]).toMatch(/^reseau-/)
  expect(ids[1]).toBe(ids[0])
})

test("an empty verify script is no task", () => {
  expect(stepIds(lessonOf(labWith({ "verify.sh": "\n" })))).not.toContain("check:a")
})

test("steps that share a text have different ids", () => {
  const steps = ["a-2.md", "a.md", "a.md"].map((text) => ({ text }))
  expect(lessonOf(labWith({ "a-2.md": "" }, { steps })).script.marks).toEqual(["a-2", "a", "a-3"])
})

test("an index.json that breaks off before its details is reported as invalid", () => {
  expect(JSON.stringify(readLesson({ "index.json": '{"title": "Lab",' }))).toContain("is not valid JSON")
})

test("a stand-in is announced for code without a Run button, whose other lines are not taken for programs", () => {
  const text = "```\nhelm repo add bitnami https://charts.bitnami.com/bitnami\nsome output\n```"
  const gaps = lessonOf(labWith({ "a.md": text })).lab?.gaps.map(({ message }) => message)
  expect(gaps).toEqual([expect.stringContaining("without Bitnami's versions and values")])
})

test("the check reports a command that never ends, and takes a stand-in page for no gap @medium", () => {
  const page = take({
    "index.json": '{"details": {"steps": [{"text": "a.md"}]}}',
    "a.md": "`curl -s google.com`{{exec}}\n\n`sleep 999`{{exec}}",
  })
  expect(page).toMatchObject({ gaps: [], failedCommands: ["sleep 999: it did not end, and the check stopped it"] })
})
