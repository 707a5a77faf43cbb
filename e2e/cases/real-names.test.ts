// A real subcommand, kind or metric must work or say that it is not simulated. It must never look like a typo.
import { readFileSync } from "node:fs"
import { expect, it } from "vitest"
import { realKinds } from "../../src/commands/laptop/notices/real-kinds.ts"
import { groupBy } from "../../src/core/base/group.ts"
import { Session } from "../../src/dev/testing/case-runner.ts"
import { monitoredShop, prometheusIn } from "../../src/dev/testing/monitoring.ts"
import { metricNotes } from "../../src/kubernetes/monitoring/real-metrics/notes.ts"
import { defaultTopology, type Topology } from "../../src/world/cluster/topology.ts"

function terminal(changes: Partial<Topology> = {}): (text: string, machine?: string) => string {
  const session = new Session({ ...defaultTopology, nodes: 1, ...changes })
  return (text, machine) => session.execute({ machine, text, typed: [], edits: [] })
}

const commands = readFileSync(new URL("real-commands.txt", import.meta.url), "utf8")
  .split("\n")
  .filter((line) => /^\w/.test(line))
  .flatMap((line) => {
    const [group, names = ""] = line.split(": ")
    return names.split(" ").map((name) => `${group} ${name}`)
  })

const images: Readonly<Record<string, string>> = { promtool: "prom/prometheus", amtool: "prom/alertmanager" }
const refusedAsUnknown =
  /(unknown|unrecognized) command|command not found|No help topic|one of these phases|expected command|accepts no arguments|Unexpected args: \[\w/

it.each([...groupBy(commands, (command) => command.split(" ")[0] ?? "")])(
  "%s knows its subcommands @slow",
  (tool, lines) => {
    const run = terminal()
    const image = images[tool]
    if (image) run(`kubectl run tool --image=${image}; kubectl wait --for=condition=Ready pod/tool --timeout=2m`)
    const machine = /^(crictl|etcd|kubeadm)/.test(tool) ? "control-plane" : undefined
    const outputOf = (line: string): string => run(`${image ? "kubectl exec tool -- " : ""}${line} </dev/null`, machine)
    // These two give every other name the same answer.
    expect(outputOf(`${tool} frobnicate`)).toMatch(
      /^(promtool|crictl)$/.test(tool) ? /not simulated/ : refusedAsUnknown,
    )
    expect(lines.filter((line) => refusedAsUnknown.test(outputOf(line)))).toEqual([])
  },
)

it("every version of an add-on's kinds is served after its installation, or is not simulated @slow", () => {
  const run = terminal()
  const types = realKinds.flatMap(({ kind, names }) => [kind, ...names])
  expect(types.filter((name) => !run(`kubectl get ${name}`).includes("Orrery: "))).toEqual([])
  const paths = new Set(realKinds.flatMap(({ addon }) => addon.path ?? []))
  for (const path of paths) expect(run(`kubectl apply -f ${path}`)).toContain("[exit 0]")
  const silent = realKinds.flatMap(({ group, kind, names, versions }) =>
    [
      ...names.map((name) => `kubectl get ${name}`),
      ...versions.map(
        (version) =>
          `echo '{apiVersion: ${group}/${version}, kind: ${kind}, metadata: {name: a}}' | kubectl create --dry-run=client -f -`,
      ),
    ].filter((line) => !/\[exit 0\]|not simulated/.test(run(line))),
  )
  expect(silent).toEqual([])
})

it("an earlier profile names the version of the Gateway API that it serves @slow", () => {
  const route = "{apiVersion: gateway.networking.k8s.io/v1beta1, kind: HTTPRoute, metadata: {name: a}}"
  expect(
    terminal({ profile: 4 })(`kubectl apply -f /opt/addons/gateway.yaml; echo '${route}' | kubectl apply -f -`),
  ).toContain("v1beta1 of HTTPRoute is not simulated in this cluster. Use gateway.networking.k8s.io/v1")
})

it("no metric that the add-on collects, records or alerts on is listed as not simulated @slow", () => {
  const prometheus = prometheusIn(monitoredShop())
  const { postings, metadata } = prometheus.storage
  const rules = prometheus.rules().groups.flatMap((group) => group.rules.map(({ query }) => query))
  const queries = [...postings.keys(), ...metadata.keys(), ...rules]
  expect(queries).toContain("kube_job_status_failed")
  expect(queries.flatMap((query) => metricNotes(query, { groups: [] }))).toEqual([])
})
