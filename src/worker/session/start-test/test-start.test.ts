import { readFileSync } from "node:fs"
import { beforeAll, describe, expect, it } from "vitest"
import { openCatalogue } from "../../../messages/catalogue.ts"
import { sentencesText } from "../../../messages/path-text.ts"
import { focusOf } from "../../../teaching/path/contract.ts"
import { rankedFor, type Choices, type StartReport } from "../../protocol/start-test.ts"
import { testStart } from "./test-start.ts"

beforeAll(openCatalogue)

const input = (name: string) => readFileSync(`e2e/inputs/pasted/${name}`, "utf8")

function run(text: string, choices: Choices = {}): StartReport {
  const result = [...testStart(text, choices)].at(-1)
  if (!result?.ok) throw new Error(result?.error)
  return result.value
}

/** Each finding as its severity, its gate and the text of its line. */
const found = (text: string, choices?: Choices) =>
  run(text, choices).findings.map(({ line = 0, isCertain, track }) =>
    [isCertain ? "fault" : "possible", focusOf(track)?.name, text.split("\n")[line - 1]?.trim()].join(" | "),
  )

const deployment = (container = "", pod = "", image = "nginx:1.27") => `apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  selector:
    matchLabels: {app: web}
  template:
    metadata:
      labels: {app: web}
    spec:
      ${pod}
      containers:
      - name: web
        image: ${image}
        ${container}
`
const service = (selector = "web", target = 80) =>
  `apiVersion: v1\nkind: Service\nmetadata:\n  name: web\nspec:\n  selector: {app: ${selector}}\n  ports:\n  - port: 80\n    targetPort: ${target}\n`
const file = (...documents: string[]) => documents.join("---\n")
const secret = (name: string) =>
  `apiVersion: v1\nkind: Secret\nmetadata:\n  name: ${name}\nstringData: {token: hunter2-xyz}\n`
const token = (name: string) => `env: [{name: A, valueFrom: {secretKeyRef: {name: ${name}, key: token}}}]`
const own = "registry.example.com/web:1"

describe("faults of the text", () => {
  it("names every fault, also one that another hides @slow", () => {
    expect(found(input("shop.yaml"))).toEqual([
      "fault | environment | key: DB_URL",
      "fault | service | port: {number: 8080}",
      "possible | port | targetPort: 3000",
    ])
  })

  it.each([
    ["missing-key.yaml", "fault | environment | configMapKeyRef: {name: settings, key: log.level}"],
    ["ingress-port.yaml", "fault | service | port: {number: 80}"],
    ["probe-builtin.yaml", 'fault | ready | command: [exit, "0"]'],
    ["job.yaml", "fault | running | - name: import"],
  ])("finds the one in %s @medium", (name, finding) => expect(found(input(name))).toEqual([finding]))

  it("shows no Pods behind the Service of a refused Deployment @medium", () => {
    const { tracks } = run(file(deployment("imagePullpolicy: Always"), service()))
    const gates = tracks.find(({ id }) => id.startsWith("Service"))?.gates ?? []
    expect(gates.map(({ state }) => state)).toEqual(["passed", "stopped", "unreached"])
    expect(sentencesText(gates[1]!)).toContain("The API server refuses Deployment web.")
  })

  it("goes on past a wrong selector, a misspelt field and a removed API version @medium", () => {
    const old = deployment("imagePullpolicy: Always").replace("apps/v1", "extensions/v1beta1")
    expect(found(file(old, service("wbe", 8080)))).toEqual([
      "fault | created | imagePullpolicy: Always",
      "fault | pods | selector: {app: wbe}",
      "fault | port | targetPort: 8080",
      "fault | created | apiVersion: extensions/v1beta1",
    ])
  })

  it("names each syntax error and each misplaced field on its own line @medium", () => {
    const misplaced = deployment("", "replicas: 2").replace("  name: web\n", "  name: web\n  strategy: {}\n")
    expect(found(file(service().replace("port: 80", "port:80"), misplaced))).toEqual([
      "fault | service | - port:80",
      "fault | created | strategy: {}",
      "fault | created | replicas: 2",
    ])
  })

  it("goes on past an Ingress of a removed version @medium", () => {
    const rule = "{host: a.example, http: {paths: [{backend: {serviceName: web, servicePort: 81}}]}}"
    const ingress = `apiVersion: extensions/v1beta1\nkind: Ingress\nmetadata: {name: web}\nspec:\n  rules: [${rule}]`
    expect(found(file(deployment(), service(), ingress))).toEqual([
      `fault | service | rules: [${rule}]`,
      "fault | route | apiVersion: extensions/v1beta1",
    ])
  })

  it("says that m is no unit of memory @medium", () => {
    const { findings } = run(deployment("resources: {limits: {memory: 512m}}"))
    expect(sentencesText(focusOf(findings[0]!.track)!)).toContain("Write 512Mi")
  })

  it("runs a ReplicationController @medium", () => {
    const controller = deployment("", "", "ngnix")
      .replace("apps/v1\nkind: Deployment", "v1\nkind: ReplicationController")
      .replace("matchLabels: {app: web}", "app: web")
    expect(found(controller)).toEqual(["fault | image | image: ngnix"])
  })

  it("does not supply a Secret whose name is a typo away from the text's own @medium", () => {
    expect(found(file(secret("api-key"), deployment(token("api-keys"))))).toEqual([
      `fault | environment | ${token("api-keys")}`,
    ])
  })

  it("finds the request that an autoscaler lacks @medium", () => {
    const autoscaler = `apiVersion: autoscaling/v1\nkind: HorizontalPodAutoscaler\nmetadata: {name: web}\nspec: {maxReplicas: 3, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}}`
    expect(found(file(deployment(), autoscaler))).toEqual(["fault | metrics | - name: web"])
  })

  it("gives commands that work on the reader's cluster, whose Pods have other names @medium", () => {
    const gate = focusOf(run(deployment('command: [sh, -c, "exit 3"]')).findings[0]!.track)!
    expect(gate.evidence?.command).toBe("kubectl logs -l app=web")
    expect(sentencesText(gate)).toContain("web-… exited with code 3")
  })
})

describe("what the reader's cluster has", () => {
  const claim =
    "apiVersion: v1\nkind: PersistentVolumeClaim\nmetadata: {name: data}\nspec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}\n"
  const route = `apiVersion: gateway.networking.k8s.io/v1\nkind: HTTPRoute\nmetadata: {name: web}\nspec: {parentRefs: [{name: edge, namespace: infra}], rules: [{backendRefs: [{name: web, port: 80}]}]}`

  it.each([
    ["Secret/default/keys", "environment", deployment(token("keys"))],
    ["ServiceAccount/default/app", "created", deployment("", "serviceAccountName: app")],
    ["node-label/pool=web", "scheduled", deployment("", "nodeSelector: {pool: web}")],
    ["resource/nvidia.com/gpu", "scheduled", deployment("resources: {limits: {nvidia.com/gpu: 1}}")],
    ["free-nodes", "scheduled", deployment()],
    [
      "default-class",
      "scheduled",
      file(claim, deployment("", "volumes: [{name: d, persistentVolumeClaim: {claimName: data}}]")),
    ],
    [
      "volume/default/web/d",
      "volumes",
      deployment("volumeMounts: [{name: d, mountPath: /d}]", "volumes: [{name: d, nfs: {server: 10.0.0.9, path: /}}]"),
    ],
    ["image/myapp:1", "image", deployment("", "", "myapp:1")],
    [`image/${own}`, "image", deployment("", "", own)],
    ["pods/web", "pods", service()],
    ["Gateway/infra/edge", "route", route],
  ])("supplies %s, and without it stops at %s @medium", (id, gate, text) => {
    expect(run(text)).toMatchObject({
      findings: [],
      assumptions: expect.arrayContaining([expect.objectContaining({ id })]),
    })
    expect(found(text, { [id]: false })[0]).toContain(`fault | ${gate} |`)
  })

  it.each([
    ["a Secret whose name differs in a short word", file(secret("db-ro"), deployment(token("db-rw")))],
    ["a Service for other Pods", file(deployment(), service("redis", 6379).replace("name: web", "name: redis"))],
    [
      "two ports with one named target",
      service().replace("targetPort: 80", "targetPort: http\n    name: a\n  - {name: b, port: 443, targetPort: http}"),
    ],
    ["a readiness gate", deployment("", "readinessGates: [{conditionType: example.com/healthy}]")],
    ["two address families", service().replace("spec:", "spec:\n  ipFamilyPolicy: RequireDualStack")],
    [
      "a class named like ours",
      "apiVersion: storage.k8s.io/v1\nkind: StorageClass\nmetadata: {name: standard}\nprovisioner: ebs.csi.aws.com\nreclaimPolicy: Retain",
    ],
    ["a generated name", deployment().replace("name: web", "generateName: web-")],
  ])("finds no fault in a text with %s", (_, text) => expect(found(text)).toEqual([]))

  it("never shows a stand-in as healthy, and lets the reader say how it behaves @medium", () => {
    const text = file(deployment("ports: [{containerPort: 80}]", "", own), service())
    const states = run(text).tracks.flatMap(({ gates }) =>
      gates.filter(({ state }) => state === "assumed").map(({ name }) => name),
    )
    expect(states).toEqual(["image", "running", "ready", "port"])
    expect(found(text, { "port/default/web/web": 3000 })).toEqual(["fault | port | targetPort: 80"])
    expect(found(text, { "exit/default/web/web": 1 })).toEqual(["fault | running | - name: web"])
  })

  it.each([
    ["no-service.yaml", "unreachable", "No Service in the text selects"],
    ["volume-owner.yaml", "crash", "fsGroup"],
    ["get-yaml.yaml", "memory", "its limit, 128Mi"],
  ] as const)("puts the likeliest assumption of %s first", (name, symptom, words) => {
    const { findings, assumptions } = run(input(name))
    expect(findings).toEqual([])
    expect(rankedFor(symptom, assumptions)[0]?.text).toContain(words)
  })

  const binding =
    "apiVersion: rbac.authorization.k8s.io/v1\nkind: ClusterRoleBinding\nmetadata: {name: b}\nroleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}\nsubjects: [{kind: ServiceAccount, name: bot, namespace: ops}]\n"
  const ingressWith = (spec: string) =>
    `apiVersion: networking.k8s.io/v1\nkind: Ingress\nmetadata: {name: web}\nspec: ${spec}`

  it.each([
    ["only bot in default", file("apiVersion: v1\nkind: ServiceAccount\nmetadata: {name: bot}\n", binding)],
    ["only the program", deployment('command: ["--config /etc/app"]', "", own)],
    [
      "use `subPath`",
      deployment(
        "volumeMounts: [{name: c, mountPath: /etc/app.toml}]",
        "volumes: [{name: c, configMap: {name: c}}]",
        own,
      ),
    ],
    ["has no selector", file(deployment(), service().replace("  selector: {app: web}\n", ""))],
    ["with one dash", ingressWith("{ingressClassName: nginx, rules: [{host: a.example}]}")],
    [
      "Did you mean nginx?",
      ingressWith("{ingressClassName: ngnix, defaultBackend: {service: {name: a, port: {number: 80}}}}"),
    ],
  ])("has a doubt that says: %s @medium", (words, text) => {
    expect(rankedFor(undefined, run(text).assumptions)[0]).toMatchObject({
      isSuspect: true,
      text: expect.stringContaining(words),
    })
  })

  it("doubts an address that the text's own Service does not have", () => {
    const text = file(
      deployment("env: [{name: DB_HOST, value: mysql}]", "", own),
      service().replaceAll("web", "mysql-service"),
    )
    expect(rankedFor("crash", run(text).assumptions)[0]).toMatchObject({
      isSuspect: true,
      line: 16,
      text: expect.stringContaining("has mysql-service"),
    })
  })
})

describe("what people paste", () => {
  it("reads an exported status, and offers a copy without the cluster's fields", () => {
    const { observations, portableCopy } = run(input("get-yaml.yaml"))
    expect(observations[0]).toMatchObject({ symptom: "memory", answer: { answer: "oomkilled" } })
    expect(portableCopy).toContain("memory: 128Mi")
    expect(portableCopy).not.toMatch(/ownerReferences|nodeName|status|uid/)
  })

  it.each([
    ["exported.yaml", "What that cluster assigned"],
    ["pasted.txt", "without lines 1 and 33"],
  ])("runs %s, and says what it left out", (name, words) => {
    const { findings, tracks, assumptions } = run(input(name))
    expect([findings, tracks.length]).toEqual([[], 2])
    expect(assumptions.at(-1)?.text).toContain(words)
  })

  it("keeps a Secret's value out of the report, although a container prints it @medium", () => {
    const report = run(
      file(secret("keys"), deployment(`${token("keys")}\n        command: [sh, -c, "echo error $A; exit 1"]`)),
    )
    expect(JSON.stringify(report)).toContain("error [hidden]")
    expect(JSON.stringify(report)).not.toContain("hunter2")
  })

  it.each([
    ["100 Pods", deployment().replace("spec:", "spec:\n  replicas: 5000")],
    ["200 objects", file(...Array.from({ length: 201 }, (_, i) => secret(`s${i}`)))],
    ["1 MB", "#".repeat(1_000_001)],
  ])("refuses more than %s", (limit, text) => {
    expect([...testStart(text)]).toEqual([{ ok: false, error: expect.stringContaining(`at most ${limit}`) }])
  })
})
