import { describe, expect, test } from "vitest"
import { standInVariables } from "../../../core/api/images/stand-in-settings.ts"
import { listAt } from "../../../core/base/json-path.ts"
import { idsOf, inNamespace, object, pod, prepared, withdrawn, workloadOf } from "../../../dev/testing/preparation.ts"
import { adaptImages, podsOf } from "./images.ts"
import { assumePermissions } from "./permissions.ts"
import { Preparation } from "./preparation.ts"
import { assumeAboutPrograms } from "./programs.ts"

const own = "ghcr.io/acme/shop:1"
const service = (name: string, spec = "ports: [{port: 5432}]") => object("Service", name, `spec: {${spec}}`)
const idsFor = (...objects: ReturnType<typeof object>[]) => idsOf(prepared(assumeAboutPrograms, objects))

test.each([
  ["DB_HOST", "db", undefined],
  ["DB_URL", "postgres://ada:secret@db:5432/shop", undefined],
  ["DB_HOST", "db.default.svc", undefined],
  ["DB_HOST", "peers:1", undefined],
  ["LISTEN_ADDR", "other", undefined],
  ["DB_NAME", "other", undefined],
  ["DB_ADDR", "db:3306", "Service db has only port 5432."],
  ["DB_HOST", "db.prod.svc", "The text has Service db in namespace default, not in prod."],
  ["DB_HOST", "db-service", "The text has no Service of that name, but has db."],
  ["DB_ADDR", "localhost:5432", "In a Pod, localhost is the Pod itself. The text has Service db."],
  ["DB_ADDR", "127.0.0.1:1", "In a Pod, 127.0.0.1 is the Pod itself."],
  ["API_HOST", "web", "Only a Service gets a DNS name, and the text has none of that name."],
  ["API_URL", "https://api.example.com/v1", ""],
])("what speaks against %s=%s", (variable, value, doubt) => {
  const others = [
    service("db"),
    service("peers", "clusterIP: None"),
    object("ConfigMap", "env", `data: {${variable}: "${value}"}`),
  ]
  for (const container of [`env: [{name: ${variable}, value: "${value}"}]`, "envFrom: [{configMapRef: {name: env}}]"]) {
    const { assumptions } = prepared(assumeAboutPrograms, [pod("", container), ...others])
    expect(assumptions.map(({ text, isSuspect }) => [text.replace(/.*the Pods of web\. ?/, ""), isSuspect])).toEqual(
      doubt === undefined ? [] : [[doubt, doubt !== ""]],
    )
  }
})

test("a stand-in does not call an address that is assumed to answer", () => {
  const caller = pod("", 'env: [{name: A_HOST, value: db}, {name: B_URL, value: "http://db:1"}]', own)
  const { objects } = prepared(assumeAboutPrograms, [
    caller,
    service("db", "selector: {app: db}, ports: [{port: 5432}]"),
  ])
  expect(listAt(listAt(objects[0], "spec", "containers")[0], "env").at(-1)).toEqual({
    name: "ORRERY_CALLS",
    value: "db=outside",
  })
})

test("a server that no Service selects is suspect, unless it needs none", () => {
  const ports = "ports: [{containerPort: 80}]"
  expect(idsFor(pod("", ports))).toEqual(["service-for/default/web?"])
  expect(idsFor(pod("", ports), service("a", "selector: {app: web}"))).toEqual([])
  for (const each of [
    pod("hostNetwork: true", ports),
    pod("", "ports: [{hostPort: 80}]"),
    workloadOf("Job", pod("", ports)),
  ])
    expect(idsFor(each)).toEqual([])
})

test.each([
  ["policyTypes: [Ingress]", ""],
  ["policyTypes: [Egress]", "?"],
  ["egress: [{ports: [{port: 443}]}]", "?"],
  ["egress: [{to: [{podSelector: {}}]}]", "?"],
  ["egress: [{ports: [{port: 53}]}]", ""],
  ["egress: [{}]", ""],
])("a policy is suspect if it blocks DNS: %s", (spec, mark) => {
  expect(idsFor(object("NetworkPolicy", "a", `spec: {${spec}}`))).toEqual([
    `policy/default/a${mark}`,
    "policies-enforced",
  ])
})

test.each([
  ["configMap: {}", "mountPath: /etc/app.conf", "", ["mount/web//etc/app.conf?"]],
  ["configMap: {}", "mountPath: /etc/app.conf, subPath: a", "", []],
  ["hostPath: {}", "mountPath: /etc/app.conf", "", []],
  ["emptyDir: {}", "mountPath: /app/", "", ["mount/web//app/?"]],
  ["emptyDir: {}", "mountPath: /app/data", "", []],
  ["configMap: {}", "mountPath: /s", "command: [/s/run]", ["mount/web//s?"]],
  ["configMap: {defaultMode: 493}", "mountPath: /s", "command: [/s/run]", []],
  ["persistentVolumeClaim: {}", "mountPath: /data", "", ["writable/default/web?"]],
  ["persistentVolumeClaim: {}", "mountPath: /data, readOnly: true", "", []],
  ["persistentVolumeClaim: {}", "mountPath: /data", "securityContext: {runAsUser: 0}", []],
  ["persistentVolumeClaim: {}", "mountPath: /data", "args: [chown]", []],
])("a stand-in's volume with %s, %s and %j", (source, mount, more, ids) => {
  const [spec, container] = [`volumes: [{name: v, ${source}}]`, `volumeMounts: [{name: v, ${mount}}], ${more}`]
  expect(idsFor(pod(spec, container, own))).toEqual(ids)
  expect(idsFor(pod(spec, container))).toEqual([])
})

describe("an image", () => {
  const containerOf = (it: Preparation) => listAt(it.objects[0], "spec", "containers")[0]

  test.each([
    ["nginx:1.27", "", undefined, "nginx:1.27"],
    ["ngnix:1.27", "", undefined, "ngnix:1.27"],
    [own, "", `image/${own}`, own],
    ["myshop:2", "", "image/myshop:2", "local.example.com/myshop:2"],
    ["myshop", "", "image/myshop?", "local.example.com/myshop:latest"],
    ["myshop:2", "imagePullPolicy: Always", "image/myshop:2?", "local.example.com/myshop:2"],
    ["$IMAGE", "", "image/$IMAGE?", "local.example.com/c:latest"],
  ])("%s with %j", (image, more, id, used) => {
    const it = prepared(adaptImages, [pod("", more, image)])
    expect([idsOf(it)[0], containerOf(it)?.["image"]]).toEqual([id, used])
  })

  test("that is never pulled is taken to be on the node", () => {
    const objects = [pod("", "imagePullPolicy: Never")]
    const policies = [prepared, withdrawn].map((each) => containerOf(each(adaptImages, objects))?.["imagePullPolicy"])
    expect(policies).toEqual(["IfNotPresent", "Never"])
  })

  test("is refused by its registry once that assumption is withdrawn", () => {
    const objects = [pod("", "", own)]
    expect(adaptImages(new Preparation(objects, {}))).toEqual([])
    expect(adaptImages(new Preparation(objects, { [`image/${own}`]: false }))).toMatchObject([{ name: own }])
  })

  test("that is a stand-in behaves as the reader says", () => {
    const server = pod(
      "",
      'command: ["run now"], ports: [{containerPort: 80}], livenessProbe: {tcpSocket: {port: 80}}',
      own,
    )
    const topicsOf = (each: typeof server) => idsOf(prepared(adaptImages, [each])).map((id) => id.split("/")[0])
    expect(topicsOf(server)).toEqual(["image", "exit", "command", "memory", "port", "start"])
    expect(topicsOf(workloadOf("Job", pod("restartPolicy: Never", "", own)))).toEqual(["image", "exit", "memory"])
    const choices = { "exit/default/web/c": 0, "port/default/web/c": 81, "start/default/web/c": 30 }
    expect(containerOf(prepared(adaptImages, [server], choices))?.["env"]).toEqual([
      { name: standInVariables.exitCode, value: "0" },
      { name: standInVariables.ports, value: "81" },
      { name: standInVariables.startSeconds, value: "30" },
    ])
  })
})

test("a command names a workload's Pods by their first label", () => {
  const objects = [pod(), workloadOf("Deployment", pod()), object("Job", "a"), object("Deployment", "a")]
  expect(objects.map((each) => podsOf({ object: each }))).toEqual(["web", "-l app=web", "-l job-name=a", "POD"])
})

test.each([
  ["neither", [], ["role/Role/reader"]],
  ["both", [object("Role", "reader"), object("ServiceAccount", "robot")], ["role/Role/reader"]],
  ["unrelated ones", [object("Role", "admin"), object("ServiceAccount", "ci")], ["role/Role/reader"]],
  ["a ClusterRole of that name", [object("ClusterRole", "reader")], ["role/Role/reader?"]],
  ["the Role elsewhere", [inNamespace("b", object("Role", "reader"))], ["role/Role/reader?"]],
  [
    "the account elsewhere",
    [inNamespace("b", object("ServiceAccount", "robot"))],
    ["role/Role/reader", "subject/default/robot?"],
  ],
  [
    "both with typos",
    [object("Role", "raeder"), object("ServiceAccount", "robots")],
    ["role/Role/reader?", "subject/default/robot?"],
  ],
])("a binding's role and account, if the text has %s", (_, others, ids) => {
  const subjects = "subjects: [{kind: ServiceAccount, name: robot}, {kind: User, name: robto}]"
  const binding = object("RoleBinding", "a", `roleRef: {kind: Role, name: reader}, ${subjects}`)
  expect(idsOf(prepared(assumePermissions, [binding, ...others]))).toEqual(ids)
})

test("a Role of another namespace is named with it, and a ClusterRole without one", () => {
  const binding = object("RoleBinding", "a", "roleRef: {kind: Role, name: reader}")
  const textWith = (kind: string) =>
    prepared(assumePermissions, [binding, inNamespace("b", object(kind, "reader"))]).assumptions[0]?.text
  expect(textWith("Role")).toMatch(/^Role reader exists, .* only Role reader in namespace b\.$/)
  expect(textWith("ClusterRole")).toMatch(/ only ClusterRole reader\.$/)
})
