import { beforeAll, expect, test } from "vitest"
import { seconds } from "../../core/base/time.ts"
import { openCatalogue } from "../../messages/catalogue.ts"
import { pathText } from "../../messages/path-text.ts"
import { contextOf } from "../../teaching/diagnosis/blockers.ts"
import { causeOnCard } from "../../teaching/diagnosis/card.ts"
import { cardSnapshot } from "../../teaching/diagnosis/facts/snapshot.ts"
import { boot, type HeadlessCluster } from "../../world/cluster/headless-cluster.ts"
import { defaultTopology } from "../../world/cluster/topology.ts"
import { outcomeOf, pathOfCommand } from "../fixtures/paths.ts"

openCatalogue()

const manifest = (kind: string, name: string, spec: string) =>
  `---\n{apiVersion: gateway.networking.k8s.io/v1, kind: ${kind}, metadata: {name: ${name}}, spec: {${spec}}}\n`
const rule = (match: string) => `{matches: [{${match}}], backendRefs: [{name: web, port: 80}]}`
const rules = [
  rule("path: {value: /a}, headers: [{name: version, value: two}]"),
  rule("path: {value: /b}, method: POST"),
  rule("path: {value: /c}, queryParams: [{name: beta, value: 'on'}]"),
  rule("path: {value: /d}, headers: [{name: x-api-key, value: two}]"),
]
const withoutCertificate = "{name: https, protocol: HTTPS, port: 443, tls: {certificateRefs: [{name: missing}]}}"

let cluster: HeadlessCluster
let address: string

beforeAll(() => {
  cluster = boot(defaultTopology)
  cluster.enter("kubectl apply -f /opt/addons/gateway.yaml; kubectl create deployment web --image=nginx:1.27")
  cluster.enter("kubectl expose deployment web --port=80")
  cluster.run(seconds(10))
  cluster.enter(
    "kubectl apply -f -",
    manifest("Gateway", "public", "gatewayClassName: orrery, listeners: [{name: http, protocol: HTTP, port: 80}]") +
      manifest("Gateway", "secure", `gatewayClassName: orrery, listeners: [${withoutCertificate}]`) +
      manifest("HTTPRoute", "web", `parentRefs: [{name: public}], rules: [${rules.join()}]`),
  )
  cluster.run(seconds(70))
  address = cluster.command("kubectl get gateway public -o jsonpath={.status.addresses[0].value}").output
})

function pathOf(request: string) {
  const copy = cluster.fork()
  return pathOfCommand(copy, () => copy.command(`curl -s ${request.replace("/", `http://${address}/`)}`))
}

test.each([
  ["/a", "rules[0].matches[0].headers[0]", "needs the header version: two"],
  ["/a -H 'version: one'", "rules[0].matches[0].headers[0]", "header version: one  ≠"],
  ["/b", "rules[1].matches[0].method", "needs the method POST"],
  ["/c?beta=off", "rules[2].matches[0].queryParams[0]", "needs the query parameter beta=on"],
  ["/d -H 'x-api-key: hunter2'", "rules[3].matches[0].headers[0]", "header x-api-key: another value  ≠"],
])("the request %s stops at the condition that it does not meet @medium", (request, field, text) => {
  const path = pathOf(request)
  expect(outcomeOf(path)).toBe(`stopped at route: HTTPRoute web, spec.${field}`)
  expect(path && pathText(path)).toContain(text)
})

test.each(["/a -H 'version: two'", "/b -X POST", "/c?beta=on"])(
  "the request %s passes its route @medium",
  (request) => {
    const [track] = pathOf(request)?.tracks ?? []
    expect(track?.gates.find(({ name }) => name === "route")?.state).toBe("passed")
  },
)

test("a Gateway's card has its listener's problem @medium", () => {
  const ctx = contextOf(cardSnapshot(cluster.kernel))
  const cardOf = (name: string) => {
    const key = `gateways.gateway.networking.k8s.io/default/${name}`
    return causeOnCard(key, ctx.blockersOf(key))?.card
  }
  expect([cardOf("public"), cardOf("secure")]).toEqual([undefined, expect.stringContaining("missing")])
})
