import { readdirSync, readFileSync } from "node:fs"
import { describe, expect, it } from "vitest"
import { minutes, seconds } from "../core/base/time.ts"
import { swarm } from "../world/swarm/swarm.ts"
import type { Evidence } from "../core/sim/types.ts"
import { EventRecorder } from "../dev/testing/causes.ts"
import { Lab, nginx } from "../dev/testing/lab.ts"
import { en } from "./en.ts"
import { evidenceLines } from "./evidence.ts"
import { openCatalogue } from "./catalogue.ts"
import { formatLine } from "./format.ts"

openCatalogue()

/**
 * Exceptions to the search for keys in the source. `computedKeys` are built at run time, so the search misses them.
 * `steps` are node registration steps whose names only look like keys.
 */
const computedKeys = [
  "serviceaccount/missing",
  "root-ca-certificate-publisher/missing",
  "git/ci-succeeded",
  "git/ci-failed",
]
const steps = ["kubelet/csinode"]

const lines: Readonly<Record<string, string>> = en.line
const keyIn = ({ say, about = {} }: Pick<Evidence, "say" | "about">): string =>
  typeof about["context"] === "string" ? `${say}_${about["context"]}` : say

/**
 * Problems with the messages for these decisions: a missing message, or a placeholder that the decision does not
 * supply.
 */
function messageProblems(evidence: Iterable<Evidence>): readonly string[] {
  const found = new Set<string>()
  for (const { say, about = {} } of evidence) {
    const template = lines[keyIn({ say, about })] ?? lines[say]
    // A decision may have only variants of its key (`key_context`). Placeholders are checked only for `evidenceLines`,
    // because other decisions get their values from `linesOfDecision`.
    if (template === undefined && !Object.keys(lines).some((key) => key.startsWith(`${say}_`)))
      found.add(`${say} has no words`)
    if (template !== undefined && say in evidenceLines)
      for (const [, slot = ""] of template.matchAll(/{{(\w+)}}/g))
        if (!(slot in about)) found.add(`${say} does not say its ${slot}`)
  }
  return [...found].sort()
}

/** The contents of the non-test source files in a folder. */
const sources = (folder: string): readonly string[] =>
  readdirSync(folder, { withFileTypes: true }).flatMap((entry) =>
    entry.isDirectory()
      ? sources(`${folder}/${entry.name}`)
      : /(?<!\.test)\.ts$/.test(entry.name)
        ? [readFileSync(`${folder}/${entry.name}`, "utf8")]
        : [],
  )

describe("decision messages", () => {
  it("exist for exactly the keys that components emit", () => {
    const text = ["autoscaler", "controllers", "scheduler", "client", "apiserver", "kubelet", "operator"]
      .flatMap((folder) => sources(`src/kubernetes/${folder}`))
      .concat(["src/core/sim", "src/commands/argocd", "src/commands/git/server"].flatMap(sources))
      .join("\n")
      .replaceAll(/^ *(?:\/\*)?\*.*$|\/\/.*$/gm, "")
    const components = [
      ...new Set([...Object.keys(evidenceLines), "taint-eviction/x"].map((key) => key.slice(0, key.indexOf("/")))),
    ]
    const quoted = new Set([...text.matchAll(/"([a-z-]+\/[a-z-]+)"/g)].map(([, key = ""]) => key))
    const bodies = new Set(
      [...text.matchAll(/(?:type: |case |type === |\| )"([a-z-]+\/[a-z-]+)"/g)].map(([, key = ""]) => key),
    )
    const emitted = [...quoted, ...computedKeys].filter(
      (key) => components.includes(key.slice(0, key.indexOf("/"))) && !bodies.has(key) && !steps.includes(key),
    )
    const known = Object.keys(en.line).map((key) => key.replace(/_.*/, ""))
    expect(emitted.filter((key) => !known.includes(key))).toEqual([])
    expect(
      [...new Set(Object.keys(evidenceLines).map((key) => key.replace(/_.*/, "")))].filter(
        (key) => !emitted.includes(key),
      ),
    ).toEqual([])
  })

  it("have all their placeholders filled under random faults, from which the cluster recovers @long", () => {
    const evidence: Evidence[] = []
    // A swarm takes seconds, so these also count as the first seeds of swarm.property.test.ts.
    for (const seed of [1, 2, 3]) {
      const { problems } = swarm(seed, { explained: (_, each) => void evidence.push(each) })
      expect(problems, `to reproduce: npm run orrery -- swarm --from ${seed} --seeds 1`).toEqual([])
    }
    expect(new Set(evidence.map(({ say }) => say)).size).toBeGreaterThan(25)
    expect(messageProblems(evidence)).toEqual([])
  })

  it("match the expected wording @slow", () => {
    const lab = new Lab(1, { nodes: 2, profile: 1 })
    const witness = new EventRecorder(lab.world)
    lab.request("POST", "/apis/apps/v1/namespaces/default/deployments", nginx("nginx:1.27", 2))
    lab.run(seconds(30))
    lab.request("POST", "/api/v1/namespaces/default/pods", {
      apiVersion: "v1",
      kind: "Pod",
      metadata: { name: "typo" },
      spec: { containers: [{ name: "typo", image: "nginx:does-not-exist" }] },
    })
    lab.request("POST", "/api/v1/namespaces/default/pods", {
      apiVersion: "v1",
      kind: "Pod",
      metadata: { name: "loop" },
      spec: { containers: [{ name: "loop", image: "busybox", command: ["false"] }] },
    })
    lab.request("POST", "/api/v1/namespaces/default/pods", {
      apiVersion: "v1",
      kind: "Pod",
      metadata: { name: "huge" },
      spec: { containers: [{ name: "huge", image: "nginx", resources: { requests: { cpu: "100" } } }] },
    })
    lab.run(minutes(1))
    lab.fault(3, "host/crash")
    lab.run(minutes(7))
    expect(messageProblems(witness.evidence)).toEqual([])
    const first = new Map<string, string>()
    for (const { say, about = {} } of witness.evidence) {
      const key = keyIn({ say, about })
      if (say in evidenceLines && !first.has(key))
        first.set(key, formatLine({ say, about: about as Record<string, string | number> }).what)
    }
    expect([...first.values()].join("\n")).toMatchInlineSnapshot(`
      "The Deployment controller found no ReplicaSet for the Pod template of web, so it created web-nht5hfxd6d (revision 1, replicas: 2).
      The API server admitted Pod web-nht5hfxd6d- after these admission controllers modified it: ServiceAccount, Priority, DefaultTolerationSeconds.
      The Deployment controller updated the status of web: 0/2 ready, 0 up to date.
      The scheduler selected node-1 for default/web-nht5hfxd6d-87dzg on attempt 1. Nodes: 2 feasible, 1 filtered out.
      The Deployment controller is tracking the 600 s progress deadline of default/web: 0/2 ready, last progress at 12:00:20.
      The ReplicaSet controller updated the status of web-nht5hfxd6d: 2 current, 0 ready, 0 available.
      The startup probe for kube-controller-manager in kube-controller-manager-control-plane succeeded, so the container has started.
      The readiness probe for etcd in etcd-control-plane succeeded (1/1), so the container is ready.
      The kubelet on node-1 started container nginx in web-nht5hfxd6d-87dzg.
      The Deployment controller completed the rollout of web: all replicas (2) are up to date and available.
      The node lifecycle controller observed a heartbeat from control-plane and restarted its grace period.
      The scheduler could not schedule default/huge on attempt 1: 0/3 nodes are available: 1 node(s) had untolerated taint(s), 2 Insufficient cpu. no new claims to deallocate, preemption: 0/3 nodes are available: 3 Preemption is not helpful for scheduling.
      The kubelet on node-2 could not pull nginx:does-not-exist for typo: rpc error: code = NotFound desc = failed to pull and unpack image "docker.io/library/nginx:does-not-exist": failed to resolve reference "docker.io/library/nginx:does-not-exist": docker.io/library/nginx:does-not-exist: not found. It is backing off for 10 s.
      The kubelet on node-1 observed that container loop in loop exited with code 1.
      The kubelet on node-1 restarted container loop in loop (restart 1).
      The kubelet on node-1 is backing off for 10 s before restarting container loop in loop, which exited with code 1.
      The kubelet on node-2 is backing off for another 9 s before pulling nginx:does-not-exist for typo: rpc error: code = NotFound desc = failed to pull and unpack image "docker.io/library/nginx:does-not-exist": failed to resolve reference "docker.io/library/nginx:does-not-exist": docker.io/library/nginx:does-not-exist: not found
      The node lifecycle controller has seen no heartbeat from node-2 since its Lease renewal at 12:01:44, exceeding the 50 s grace period.
      The node lifecycle controller marked Pod web-nht5hfxd6d-cx5bk not ready because its node node-2 is not ready (NodeStatusUnknown).
      The node lifecycle controller tainted node-2 with node.kubernetes.io/unreachable:NoSchedule. Ready has been Unknown since 12:02:38 (NodeStatusUnknown).
      The node lifecycle controller rate-limits NoExecute taints in each zone, and is waiting to process @zone/region-1:zone-b.
      The Endpoints controller reconciled Service kube-dns. Addresses: 2. Changed: [coredns-nlrz2xdbm6-5mh9s].
      The EndpointSlice controller reconciled Service kube-dns because coredns-nlrz2xdbm6-5mh9s is not ready: 1/2 endpoints ready.
      The DaemonSet controller updated the status of kindnet: 2/3 ready.
      The taint eviction controller will evict default/typo from node-2 when its toleration expires for node.kubernetes.io/unreachable, added at 12:02:39.
      Pod typo has the DisruptionTarget condition, which is reset if the Pod is not deleted within two minutes."
    `)
  })
})
