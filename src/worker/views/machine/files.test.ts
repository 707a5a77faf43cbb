import { describe, expect, test } from "vitest"
import { prefixEnd, Table } from "../../../core/base/table.ts"
import { yamlObject } from "../../../dev/testing/yaml-object.ts"
import type { ApiServerView } from "../../../kubernetes/apiserver/observe.ts"
import { haproxyConfigPath } from "../../../kubernetes/haproxy/settings.ts"
import { containerdConfigPath } from "../../../machine/config/runtimes.ts"
import type { Line, Words } from "../../protocol/machine.ts"
import { auditLogLines, auditPolicyDependency } from "./audit.ts"
import { encryptionDependency } from "./encryption.ts"
import { etcdServiceDependencies } from "./etcd.ts"
import { viewFile } from "./files.ts"
import { abridged, readAtStart, type Machine } from "./machine.ts"

/** A machine on which nothing runs. */
function machineWith(files: Record<string, string>): Machine {
  const view = new Table(Object.entries(files))
  const disk = {
    read: (path: string) => view.get(path),
    entries: (from = "", to = prefixEnd(from)) => view.entries(from, to),
  }
  const host = { actors: [], disk: { view }, spec: { name: "a", facts: {}, units: [] } }
  return { host, hosts: [host], disk, processes: [] } as unknown as Machine
}

const wordsText = (words: Words): string =>
  typeof words === "string" ? words : [words.say, ...Object.values(words.about ?? {})].join(" ")

/** A warning ends with "!". */
const linesText = (lines: readonly Line[] = []) =>
  lines.map(
    ({ label, value, tag, isWarning }) =>
      [label, value ?? "", tag ?? ""].map(wordsText).filter(Boolean).join(": ") + (isWarning ? "!" : ""),
  )

const haproxy = (servers: string) => `defaults
  mode tcp
  timeout connect 5s
  timeout client 1m
  timeout server 1m
frontend api
  bind :6443
  default_backend used
backend unused
  server x 10.0.0.9:1
backend used
${servers}
`
const encryption = (providers: string) => `kind: EncryptionConfiguration\nresources: [{providers: [${providers}]}]`

test.each([
  ["/etc/a.conf", "", ["empty"]],
  ["/etc/a.conf", "a = [", []],
  ["/etc/a.yaml", "kind: constructor", []],
  ["/etc/a.yaml", "a: [", [expect.stringMatching(/.!$/)]],
  [
    haproxyConfigPath,
    haproxy("  server a 10.0.0.1:6443 check\n  server b 10.0.0.2:6443"),
    ["10.0.0.1:6443: checked", "10.0.0.2:6443: unchecked!"],
  ],
  [haproxyConfigPath, haproxy(""), ["noServers!"]],
  [haproxyConfigPath, haproxy("  sever a"), [expect.stringMatching(/sever.*!$/s)]],
  [containerdConfigPath, 'disabled_plugins = ["cri"]', ["criPlugin: off!"]],
  [containerdConfigPath, "version = 3", ["criPlugin: on"]],
  [
    "/etc/systemd/system/etcd.service",
    "ExecStart=etcd --data-dir=/a \\\n --data-dir /b\n# --data-dir=/c",
    ["--data-dir: /b"],
  ],
  [
    "/etc/keys",
    encryption("{aescbc: {keys: [{name: new}, {name: old}]}}, {identity: {}}"),
    ["writesWith: aescbc new", "readsWith: aescbc old", "readsWith: identity"],
  ],
  [
    "/etc/audit",
    `kind: Policy
rules:
- {level: None, users: [ada], verbs: [get, list], resources: [{resources: [secrets], resourceNames: [a, b]}, {group: apps}]}
- {level: Request, namespaces: [shop]}
- {level: Request, namespaces: [shop], resources: [{}]}
- {level: Metadata}`,
    [
      "1. None: ada get, list secrets/a|b, apps/*",
      "2. Request: allInNamespaces  shop",
      "3. Request: inNamespaces core/* shop",
      "4. Metadata: everyRequest",
    ],
  ],
])("%s is summed up: %#", (path, text, expected) => {
  const { type, lines } = viewFile(machineWith({ [path]: text }), { path, use: "read" })
  expect([type, linesText(lines)]).toEqual(["file", expected])
})

test.each([
  [[], "absent", []],
  [["a", "b", "c", "d"], "directory", ["a", "b", "c", "d"]],
  [["a", "b", "c", "d", "e"], "directory", ["files 5"]],
  [["a", "b/c"], "directory", ["files 2"]],
])("a directory with %j names only a few files", (names, type, expected) => {
  const machine = machineWith({ "/data-2/x": "x", ...Object.fromEntries(names.map((name) => [`/data/${name}`, "x"])) })
  const file = viewFile(machine, { path: "/data", use: "read" })
  expect([file.type, linesText(file.lines)]).toEqual([type, expected])
})

test("five lines are shown, or four and the number of the others", () => {
  const shown = (labels: string) => linesText(abridged(labels.split("").map((label) => ({ label })))).join()
  expect([shown("abcde"), shown("abcdef")]).toEqual(["a,b,c,d,e", "a,b,c,d,more 2"])
})

test("a file has changed only if a running process holds something else", () => {
  const uses = [undefined, [{ label: "a" }], [{ label: "b" }]].map(
    (inForce) => readAtStart("/a", inForce, [{ label: "a" }]).use,
  )
  expect(uses).toEqual(["read", "read", "changed"])
  const [loaded, edited] = [encryption("{identity: {}}"), encryption("{kms: {}}")]
  const server = { encryptionText: loaded } as ApiServerView
  expect([encryptionDependency("/a", edited).use, encryptionDependency("/a", loaded, server).use]).toEqual([
    "read",
    "read",
  ])
  expect(encryptionDependency("/a", edited, server)).toMatchObject({ use: "changed", inForce: [{ value: "identity" }] })
})

test("etcd depends on its data directory, and on the unit that names it", () => {
  const unit = "/etc/systemd/system/etcd.service"
  const pathsWith = (files: Record<string, string>) =>
    etcdServiceDependencies(machineWith(files)).map(({ path }) => path)
  expect([pathsWith({}), pathsWith({ [unit]: "[Service]\nExecStart=etcd --data-dir=/b" })]).toEqual([
    ["/var/lib/etcd"],
    ["/b", unit],
  ])
})

describe("the audit log", () => {
  const event = (username: string, name: string, more = {}, objectRef = {}) =>
    JSON.stringify({
      user: { username },
      verb: "create",
      objectRef: { resource: "secrets", name, ...objectRef },
      ...more,
    })

  test("shows the last four distinct requests, without routine ones", () => {
    const routine = [
      event("system:node:a", "x"),
      event("system:serviceaccount:kube-system:a", "x"),
      event("ada", "x", {}, { subresource: "token" }),
    ]
    const log = [
      ..."abcdb".split("").map((name) => event("ada", name)),
      event("system:serviceaccount:shop:ci", "e"),
      ...routine,
    ]
    expect(auditLogLines(log.join("\n")).map(({ label }) => label)).toEqual([
      "ada create secrets/c",
      "ada create secrets/d",
      "ada create secrets/b",
      "ci create secrets/e",
    ])
  })

  test.each([
    [{}, "secrets", "noBody"],
    [{ requestObject: { metadata: {}, data: { a: "b" } } }, "secrets", "{a:b}!"],
    [{ requestObject: { spec: { a: "b".repeat(29) } } }, "pods", `{a:${"b".repeat(29)}…`],
    [{ requestObject: { data: {} }, responseStatus: { code: 400 } }, "secrets", "refused"],
  ])("warns only if it has a Secret's body: %#", (more, resource, value) => {
    expect(linesText(auditLogLines(event("ada", "a", more, { resource })))).toEqual([
      `ada create ${resource}/a: ${value}`,
    ])
  })

  test("tags each rule in force with the latest request that it was the first to match", () => {
    const policy = yamlObject("rules: [{level: None, verbs: [get]}, {level: Metadata, verbs: [get, list]}]")
    const request = (verb: string, name: string, user = "ada") => ({
      user,
      groups: [],
      verb,
      name,
      resource: "pods",
      subresource: "",
      group: "",
      namespace: "",
    })
    const requests = [
      request("get", "a"),
      request("get", "b"),
      request("get", "c", "system:node:a"),
      request("delete", "d"),
    ]
    const server = { auditRules: policy["rules"], recentRequests: () => requests } as unknown as ApiServerView
    const { use, inForce } = auditPolicyDependency("/a", policy, server)
    expect([use, ...linesText(inForce)]).toEqual([
      "read",
      "1. None: get: latestMatch get pods/b",
      "2. Metadata: get, list",
      "noRule: latestMatch delete pods/d",
    ])
    expect(auditPolicyDependency("/a", {}, server).use).toBe("changed")
  })
})
