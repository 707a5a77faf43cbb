// Alertmanager runs in a Pod, and notifies a Node.js server that logs what it receives.
import { beforeAll, expect, test } from "vitest"
import { Laptop } from "../../../dev/testing/laptop.ts"

const configuration = `
route:
  receiver: chat
  group_by: [alertname]
  group_wait: 10s
  group_interval: 20s
  repeat_interval: 50s
  routes:
  - {matchers: [alertname=Flaky], receiver: flaky}
  - {matchers: [alertname=Rejected], receiver: rejecting}
  - {matchers: [alertname=Slack], receiver: slack}
receivers:
- {name: chat, webhook_configs: [{url: "http://hook/chat"}]}
- {name: flaky, webhook_configs: [{url: "http://hook/flaky", send_resolved: false}]}
- {name: rejecting, webhook_configs: [{url: "http://hook/missing"}]}
- {name: slack, slack_configs: [{channel: alerts}]}
inhibit_rules:
- {source_matchers: [alertname=NodeDown], target_matchers: [alertname=~".*Down"], equal: [node]}
`

const receiver = `
let failures = 2
require("http").createServer((request, response) => {
  let body = ""
  request.on("data", (text) => (body += text)).on("end", () => {
    const { groupLabels, alerts } = JSON.parse(body)
    if (request.url === "/missing") response.statusCode = 404
    if (request.url === "/flaky" && failures-- > 0) response.statusCode = 503
    console.log(groupLabels.alertname, response.statusCode, ...alerts.map((each) => each.labels.pod + ":" + each.status))
    response.end()
  })
}).listen(80)
`

const manifest = `
{apiVersion: v1, kind: ConfigMap, metadata: {name: am}, data: {am.yml: ${JSON.stringify(configuration)}}}
---
apiVersion: v1
kind: Pod
metadata: {name: am}
spec:
  initContainers:
  - name: copy
    image: prom/alertmanager:v0.28.1
    command: [cp, /config/am.yml, /data/am.yml]
    volumeMounts: [{name: config, mountPath: /config}, {name: data, mountPath: /data}]
  containers:
  - name: am
    image: prom/alertmanager:v0.28.1
    args: [--config.file=/data/am.yml, --storage.path=/data]
    volumeMounts: [{name: data, mountPath: /data}]
  volumes: [{name: config, configMap: {name: am}}, {name: data, emptyDir: {}}]
---
apiVersion: v1
kind: Pod
metadata: {name: hook, labels: {app: hook}}
spec: {containers: [{name: hook, image: "node:24-alpine", command: [node, -e, ${JSON.stringify(receiver)}]}]}
`

const laptop = new Laptop()
const inPod = (command: string): string => laptop.exec(`kubectl exec am -c am -- ${command}`, 1)
const amtool = (args: string): string => inPod(`amtool --alertmanager.url=http://localhost:9093 ${args}`)
const logs = (): string => laptop.exec("kubectl logs am -c am", 1)
const ended = "--end=2026-01-01T12:00:00Z"

function receivedAfter(seconds: number, alert: string): string[] {
  laptop.run(seconds)
  const lines = laptop.exec("kubectl logs hook", 1).split("\n")
  return lines.filter((line) => line.startsWith(`${alert} `)).map((line) => line.slice(alert.length + 1))
}

beforeAll(() => {
  laptop.exec("kubectl apply -f -", 1, `---${manifest}`)
  laptop.exec("kubectl expose pod hook --port=80", 50)
})

test("a group waits, reports changes at its interval, repeats, and resolves @medium", () => {
  expect(amtool("alert add Errors pod=a")).toBe("[0]")
  amtool("alert add Errors pod=b")
  expect(receivedAfter(6, "Errors")).toEqual([])
  expect(receivedAfter(2, "Errors")).toEqual(["200 a:firing b:firing"])
  amtool(`alert add Errors pod=a ${ended}`)
  expect(receivedAfter(15, "Errors")).toHaveLength(1)
  expect(receivedAfter(2, "Errors").slice(1)).toEqual(["200 a:resolved b:firing"])
  expect(receivedAfter(55, "Errors")).toHaveLength(2)
  expect(receivedAfter(4, "Errors").slice(2)).toEqual(["200 b:firing"])
  amtool(`alert add Errors pod=b ${ended}`)
  expect(receivedAfter(45, "Errors").slice(3)).toEqual(["200 b:resolved"])
})

test("a silence mutes an alert until it is expired", () => {
  const [id] = amtool("silence add Noisy 'pod=~a|b' -c maintenance -a ada").split("\n")
  amtool("alert add Noisy pod=a --annotation=summary=Loud")
  expect(amtool("silence")).toMatch(
    /\n\S{36} {2}alertname="Noisy" pod=~"a\|b" {2}2026-01-01 13:\S+ UTC {2}ada +maintenance/,
  )
  expect(amtool("alert Noisy")).toBe("Alertname  Starts At  Summary  State  \n[0]")
  expect(amtool("alert query -s Noisy")).toMatch(/Noisy .* Loud +suppressed/)
  expect(receivedAfter(10, "Noisy")).toEqual([])
  expect(amtool(`silence expire ${id}`)).toBe("[0]")
  expect(amtool("silence query --expired -q Noisy")).toBe(`${id}\n[0]`)
  expect(receivedAfter(20, "Noisy")).toEqual(["200 a:firing"])
})

test("an alert inhibits others with equal labels, but not itself", () => {
  for (const labels of ["NodeDown node=1 pod=n", "PodDown node=1 pod=a", "PodDown node=2 pod=b"])
    amtool(`alert add ${labels}`)
  expect(receivedAfter(10, "PodDown")).toEqual(["200 b:firing"])
  expect(receivedAfter(1, "NodeDown")).toEqual(["200 n:firing"])
  expect(amtool("alert -i -o extended")).toContain('node="1" pod="a"')
})

test("a server error is retried at once, and a rejection at the next interval", () => {
  for (const name of ["Flaky", "Rejected", "Slack"]) amtool(`alert add ${name} pod=a`)
  expect(receivedAfter(12, "Flaky")).toEqual(["503 a:firing", "503 a:firing", "200 a:firing"])
  expect(receivedAfter(1, "Rejected")).toEqual(["404 a:firing"])
  amtool(`alert add Flaky pod=a ${ended}`)
  expect(receivedAfter(15, "Rejected")).toHaveLength(2)
  expect(receivedAfter(1, "Flaky")).toHaveLength(3)
  expect(logs()).toContain("unrecoverable error after 1 attempts: unexpected status code 404")
  expect(logs()).toContain("slack[0] is not simulated")
})

test.each([
  ["silence add Errors", "comment required by config"],
  ["silence add -c x 'pod=~('", "missing closing )"],
  ["silence add -c x 'pod=~.*'", "at least one matcher must not match the empty string"],
  ["silence expire 1", "[404]"],
  ["alert add", "at least one label pair required"],
  ["config routes", 'the command "config" is not simulated'],
  ["alert --alertmanager.url=http://localhost:1", "connection refused"],
])("amtool %s fails", (args, message) => {
  expect(amtool(args)).toContain(message)
})

test("the API lists groups, and refuses invalid requests", () => {
  laptop.enter("kubectl port-forward am 9093", { shell: "forward" })
  amtool("alert add Listed __proto__=a")
  const api = (rest: string): string => laptop.exec(`curl -s localhost:9093/api/v2/${rest}`, 1)
  expect(api("alerts/groups?filter=__proto__=a")).toContain(
    '"labels":{"alertname":"Listed"},"receiver":{"name":"chat"}}]',
  )
  expect(api("alerts -d []")).toContain("unsupported media type")
  expect(api("alerts -H 'Content-Type: application/json' -d '[1, {}]'")).toContain("labels in body is required")
  expect(api("silences -H 'Content-Type: application/json' -d '{'")).toContain("invalid JSON")
  expect(api("status -X DELETE")).toContain("method DELETE is not allowed")
})

test("a reload or a restart keeps silences and sends nothing twice @medium", () => {
  const id = amtool("silence add Kept -c x")
  amtool("alert add Once pod=a")
  expect(receivedAfter(10, "Once")).toHaveLength(1)
  inPod("kill -HUP 1")
  inPod("kill 1")
  laptop.run(15)
  expect(laptop.exec("kubectl get pod am", 1)).toMatch(/Running +1 /)
  expect(amtool("alert add Once pod=a")).toBe("[0]")
  expect(receivedAfter(11, "Once")).toHaveLength(1)
  expect(amtool("silence -q Kept")).toBe(id)
})

test("an invalid file leaves the configuration in place", () => {
  inPod("sed -i s/group_wait/wait/ /data/am.yml")
  inPod("kill -HUP 1")
  expect(logs()).toContain("field wait not found in type config.plain")
  amtool("alert add Still pod=a")
  expect(receivedAfter(10, "Still")).toEqual(["200 a:firing"])
})
