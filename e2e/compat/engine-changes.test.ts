// Makes the kinds of change that later releases will make, and opens saved work on the changed engine.
import { afterEach, assert, beforeAll, expect, test, vi } from "vitest"
import * as defaults from "../../src/core/api/kinds/core/pod/defaults.ts"
import type { JsonObject } from "../../src/core/base/json.ts"
import { seconds } from "../../src/core/base/time.ts"
import type { FakePage } from "../../src/worker/fixtures/page.ts"
import type { Saved } from "../../src/worker/protocol/time.ts"
import { hostsOf, registry } from "../../src/world/cluster/hosts.ts"
import { profileOf } from "../../src/world/cluster/profiles.ts"
import { readSaved } from "../../src/world/cluster/recording/read.ts"
import { defaultTopology } from "../../src/world/cluster/topology.ts"
import * as hashes from "../../src/kubernetes/controllers/template-hash.ts"
import { fixture } from "./fixtures.ts"
import { evaluate, open, openLink } from "./headless.ts"

vi.mock("../../src/core/api/kinds/core/pod/defaults.ts", { spy: true })
vi.mock("../../src/kubernetes/controllers/template-hash.ts", { spy: true })

const { podSpecDefaults } = await vi.importActual<typeof defaults>("../../src/core/api/kinds/core/pod/defaults.ts")
const profile = profileOf({ profile: 2 })
const podNames = (page: FakePage): Promise<unknown> => evaluate(page, "pods('app=web').map(p, p.name)")
const line = (text: string) => ({ to: "laptop/terminal", body: { type: "terminal/line", run: text, line: text } })

async function record(...actions: readonly JsonObject[]): Promise<FakePage> {
  const inputs = actions.map((action, i) => ({ at: seconds(20 + 10 * i), number: i + 1, ...action }))
  const recording = { version: 2, engine: "", seed: 1, epochMicros: 0, topology: { profile: 2 }, inputs }
  return open({ type: "saved", saved: { recording, now: seconds(20 + 10 * inputs.length) } })
}

let names: readonly string[]
let saved: Saved | undefined
let link = ""

beforeAll(async () => {
  const create = line("kubectl create deployment web --image=nginx:1.27 --replicas=3")
  names = (await podNames(await record(create))) as string[]
  const addNode = { to: "*", body: { type: "topology/add-node", zone: "zone-a" } }
  const page = await record(create, line(`kubectl delete pod ${names[0]}`), addNode, {
    to: "node-4",
    body: { type: "host/crash" },
  })
  page.send({ type: "save", id: 1 }, { type: "share", view: {} })
  while (!page.last("shared")) await page.advance()
  saved = page.last("saved")?.saved
  link = page.last("shared")?.link ?? ""
})
afterEach(() => void vi.resetAllMocks().restoreAllMocks())

// Recorded commands contain these names. If one changes, fix the engine and not the expected value.
async function expectReleasedNames(): Promise<void> {
  expect(await podNames(await openLink("link-delete-pod.txt"))).toEqual([
    "web-dtw4pnhjc6-8m6tr",
    "web-dtw4pnhjc6-mllzp",
    "web-dtw4pnhjc6-tjmf2",
  ])
}

test("generated names are fixed in profile 1 @slow", expectReleasedNames)

// The engine of the first release generated these. Each control plane node becomes the leader in one of the cases.
test.each([
  [1, "5mf8q q2k4g s56sv"],
  [4, "58vhf 6jg44 vvqcb"],
  [5, "gc2s9 rblcq sn67n"],
  [6, "24znk lx7tb m4wf2"],
])("generated names are fixed in profile 1 with three control planes and seed %i @slow", async (seed, suffixes) => {
  const inputs = [{ at: seconds(20), number: 1, ...line("kubectl create deployment web --image=nginx --replicas=3") }]
  const recording = { version: 2, engine: "", seed, epochMicros: 0, topology: { controlPlanes: 3 }, inputs }
  const page = await open({ type: "saved", saved: { recording, now: seconds(22) } })
  expect(await podNames(page)).toEqual(suffixes.split(" ").map((suffix) => `web-bhlg62przp-${suffix}`))
})

test("generated names are fixed in profile 2 @slow", () => {
  expect(names).toEqual(["web-dtw4pnhjc6-868vl", "web-dtw4pnhjc6-9jclz", "web-dtw4pnhjc6-gs9fc"])
})

test("profile 1 has the hosts that format 1 addresses by position @slow", () => {
  const hosts = hostsOf({ ...defaultTopology, profile: 1, controlPlanes: 2, nodes: 1 })
  expect(hosts.map(({ name }) => name).join(" ")).toBe(
    "control-plane-1 control-plane-2 load-balancer node-1 registry users laptop",
  )
})

test("format 2 stores host names and outcomes @slow", () => {
  expect(saved?.branches[0]?.inputs.map(({ to }) => to)).toEqual(["laptop/terminal", "laptop/terminal", "*", "node-4"])
  expect(saved?.outcomes).toMatchObject({
    actions: { 1: "exit code 0", 2: "exit code 0" },
    state: { "Deployment default/web": "3 ready", "Node node-1": "Ready=True" },
  })
})

test("reading keeps the order of an input's fields, which the history hash covers @slow", () => {
  const file = JSON.parse(fixture("recording-fork.json")) as Saved
  const read = readSaved(file)
  assert(read.ok)
  expect(JSON.stringify(read.value.branches)).toBe(JSON.stringify(file.branches))
})

function addHost(): void {
  const facts = { ...registry(defaultTopology).facts, address: "10.0.8.99" }
  const { extraHosts } = profile
  vi.spyOn(profile, "extraHosts").mockImplementation((topology) => [
    ...extraHosts(topology),
    { ...registry(defaultTopology), name: "extra", facts },
  ])
}

function addDaemonSet(): void {
  const labels = { app: "agent" }
  const template = { metadata: { labels }, spec: { containers: [{ name: "agent", image: "nginx:1.27" }] } }
  const agent = {
    apiVersion: "apps/v1",
    kind: "DaemonSet",
    metadata: { name: "agent", namespace: "kube-system" },
    spec: { selector: { matchLabels: labels }, template },
  }
  const { addons } = profile
  vi.spyOn(profile, "addons").mockImplementation((...given) => [...addons(...given), agent])
}

function addDefault(): void {
  vi.mocked(defaults.podSpecDefaults).mockImplementation((spec) => {
    podSpecDefaults(spec)
    spec.enableServiceLinks ??= true
  })
}

test.each([
  ["host", addHost],
  ["DaemonSet", addDaemonSet],
  ["template default", addDefault],
])("links of both formats survive one more %s @slow", async (_, change) => {
  change()
  await expectReleasedNames()
  const page = await open({ type: "link", link })
  expect(page.last("opened")).toMatchObject({ same: false, differences: [] })
  const { hosts } = await page.frame()
  expect(hosts.filter(({ condition }) => condition === "down").map(({ name }) => name)).toEqual(["node-4"])
})

test("an action that turns out differently is reported @slow", async () => {
  vi.mocked(hashes.templateHash).mockReturnValue("changed")
  expect((await open({ type: "link", link })).last("opened")?.differences).toEqual([
    {
      subject: `Action 2 (kubectl delete pod ${names[0]})`,
      recorded: "exit code 0",
      replayed: "exit code 1 with errors",
    },
  ])
})
