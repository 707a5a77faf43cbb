// Compares the ingress controller with a real nginx. e2e/reference/nginx/README.md describes the table.
import { readFileSync } from "node:fs"
import { beforeAll, expect, it } from "vitest"
import type { JsonObject } from "../../core/base/json.ts"
import { Laptop } from "../../dev/testing/laptop.ts"

const table = readFileSync(new URL("../../../e2e/reference/nginx/failures.tsv", import.meta.url), "utf8")
const wordsOf = (cell: string, separator: string): readonly string[] => (cell === "-" ? [] : cell.split(separator))

const rows = table
  .trim()
  .split("\n")
  .slice(1)
  .map((line, index) => {
    const [endpoints = "", method = "", annotations = "", status, seconds, tried = "", statuses = "", errors = ""] =
      line.split("\t")
    const asReset = errors.replaceAll(
      "upstream prematurely closed connection",
      "recv() failed (104: Connection reset by peer)",
    )
    return {
      title: `${method} to ${endpoints} with ${annotations}`,
      name: `row-${index}`,
      kinds: wordsOf(endpoints, " "),
      method,
      annotations: wordsOf(annotations, ",").map((each) => each.split("=")),
      seconds: Number(seconds),
      expected: {
        status,
        tried: wordsOf(tried, " ").map(Number),
        statuses: wordsOf(statuses, " "),
        errors: wordsOf(asReset, "; "),
      },
    }
  })
type Row = (typeof rows)[number]

/** One Pod plays every endpoint. The last digit of a port selects the behaviour, and the one before it the order. */
const kinds = ["ok", "500", "reset", "closed", "slow", "refused", "dropped", "unreachable"]
const places = [0, 1, 2, 3, 4]
const portOf = (kind: string, place: number): number => 8_000 + 10 * place + kinds.indexOf(kind)
const portsOf = (kind: string): readonly number[] => places.map((place) => portOf(kind, place))

const server = Object.entries({
  ok: "response.end()",
  500: "response.writeHead(500).end()",
  reset: "response.destroy()",
  closed: "response.destroy()",
  slow: "{}",
}).map(
  ([kind, action]) =>
    `for (const port of [${portsOf(kind).join()}]) require("http").createServer((_, response) => ${action}).listen(port)`,
)

const allowedPorts = kinds.filter((kind) => kind !== "dropped").flatMap(portsOf)
const backend: readonly JsonObject[] = [
  {
    apiVersion: "v1",
    kind: "Pod",
    metadata: { name: "backend" },
    spec: {
      nodeName: "node-2",
      containers: [{ name: "backend", image: "node:22-slim", command: ["node", "-e", server.join("\n")] }],
    },
  },
  {
    apiVersion: "networking.k8s.io/v1",
    kind: "NetworkPolicy",
    metadata: { name: "backend" },
    spec: { podSelector: {}, ingress: [{ ports: allowedPorts.map((port) => ({ port })) }] },
  },
]

/** The controller sorts the endpoints, and its first turn goes to the second of them. */
const endpointsOf = (row: Row, address: string): readonly { readonly address: string; readonly port: number }[] =>
  row.kinds.map((kind, index) => ({
    address: kind === "unreachable" ? address.replace(/\d+$/, "99") : address,
    port: portOf(kind, (index + 1) % row.kinds.length),
  }))

function objectsOf(row: Row, podAddress: string): readonly JsonObject[] {
  const { name } = row
  const annotations = row.annotations.map(([key, value]) => [`nginx.ingress.kubernetes.io/${key}`, value])
  const path = { path: "/", pathType: "Prefix", backend: { service: { name, port: { number: 80 } } } }
  return [
    { apiVersion: "v1", kind: "Service", metadata: { name }, spec: { clusterIP: "None", ports: [{ port: 80 }] } },
    ...endpointsOf(row, podAddress).map(({ address, port }) => ({
      apiVersion: "discovery.k8s.io/v1",
      kind: "EndpointSlice",
      metadata: { name: `${name}-${port}`, labels: { "kubernetes.io/service-name": name } },
      addressType: "IPv4",
      endpoints: [{ addresses: [address] }],
      ports: [{ port }],
    })),
    {
      apiVersion: "networking.k8s.io/v1",
      kind: "Ingress",
      metadata: { name, annotations: Object.fromEntries(annotations) },
      spec: { ingressClassName: "nginx", rules: [{ host: name, http: { paths: [path] } }] },
    },
  ]
}

let podAddress = ""
let responses = ""
let log: readonly string[] = []

beforeAll(() => {
  const laptop = new Laptop({ nodes: 2 })
  const create = (items: readonly JsonObject[]): string =>
    laptop.exec("kubectl create -f - > /dev/null", 60, JSON.stringify({ apiVersion: "v1", kind: "List", items }))
  laptop.exec("kubectl apply -f /opt/addons/ingress-nginx.yaml")
  expect(create(backend)).toBe("[0]")
  podAddress = laptop.exec("kubectl get pod backend -o jsonpath={.status.podIP}").replace("[0]", "")
  expect(create(rows.flatMap((row) => objectsOf(row, podAddress)))).toMatch(/\[0\]$/)
  const requests = rows.map(({ name, method }) => {
    const report = `-w '${name} %{http_code} %{time_total}\\n'`
    const verb = method === "HEAD" ? "-I" : `-X ${method}`
    return `curl -s -m 200 -o /dev/null ${report} ${verb} -H 'Host: ${name}' node-1/${name} & sleep 0.5`
  })
  responses = laptop.exec(`${requests.join("; ")}; wait`, 300)
  const pod = "$(kubectl get pods -n ingress-nginx -o name --field-selector spec.nodeName=node-1)"
  log = laptop.exec(`kubectl logs -n ingress-nginx ${pod}`).split("\n")
}, 120_000)

it.each(rows)("$title @slow", (row) => {
  const [, status, seconds] = new RegExp(`^${row.name} (\\d+) (\\S+)$`, "m").exec(responses) ?? []
  const lines = log.filter((line) => line.includes(` /${row.name} HTTP`))
  const [, addresses = "", statuses = ""] = /\] \[\] (-|.*?[^,]) (.*)$/.exec(lines.at(-1) ?? "") ?? []
  const endpoints = endpointsOf(row, podAddress).map(({ address, port }) => `${address}:${port}`)
  expect({
    status,
    tried: wordsOf(addresses, ", ").map((each) => endpoints.indexOf(each) + 1),
    statuses: wordsOf(statuses, ", "),
    errors: lines.flatMap((line) => /\[error\] \S+ \*\d+ (.*?), client:/.exec(line)?.[1] ?? []),
  }).toEqual(row.expected)
  expect(Math.abs(Number(seconds) - row.seconds)).toBeLessThan(0.3)
})
