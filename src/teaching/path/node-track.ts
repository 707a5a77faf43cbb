import { conditionOf, textAt } from "../../core/base/json-path.ts"
import { runtimeUnits } from "../../machine/config/runtimes.ts"
import type { Reason } from "../why/contract.ts"
import { subjectOf } from "../diagnosis/blockers.ts"
import { rootCauses } from "../diagnosis/root-causes.ts"
import type { DiagnosisContext } from "../diagnosis/rule.ts"
import { missingHeartbeats, nodeNotReady, notRunningOn } from "../diagnosis/rules/node/node-not-ready.ts"
import { isForeignServer, publishedServer } from "../diagnosis/facts/server-address.ts"
import { gatesBySubject, type Evidence, type Gate, type Track } from "./contract.ts"
import { alone, fact, kubectl, pair, scopeCard, upToEnd, words, wordsOf } from "../diagnosis/evidence.ts"

type NodeGateName = (typeof gatesBySubject.node)[number]

const badCredentials = /Unauthorized|x509|certificate|forbidden/i

function gateOf({ say, about }: Reason): NodeGateName {
  const context = textAt(about, "context")
  if (say === "not/no-cni") return "networkPlugin"
  if (say === "not/api-balancer") return "apiServer"
  if (say === "cause/cri-disabled" || context.startsWith("runtime-")) return "runtime"
  if (say === "cause/kubelet-certificate") return "credentials"
  if (say !== "not/machine") return "ready"
  if (context === "down" || context === "hung") return "machine"
  if (context === "joining") return "registered"
  if (context === "cut") return "apiServer"
  if (context !== "kubelet-failing") return "kubelet"
  return badCredentials.test(textAt(about, "error")) ? "credentials" : "apiServer"
}

/** The address that a kubelet calls, if it is not the cluster's. */
function wrongServer(name: string, error: string, ctx: DiagnosisContext): Evidence | undefined {
  const [called, published] = [/"https:\/\/([^/"]+)/.exec(error)?.[1], publishedServer(ctx)]
  if (called === undefined || published === undefined || !isForeignServer(called, ctx)) return undefined
  const file = "/etc/kubernetes/kubelet.conf"
  return {
    cards: [{ kind: "kubeconfig", name: file }, scopeCard()],
    rows: [pair(fact("server", called), fact(words("api-server-at"), published), false)],
    command: `ssh ${name} grep server: ${file}`,
  }
}

/** What the machine or its Node shows of a cause. */
export function machineEvidence(name: string, cause: Reason, ctx: DiagnosisContext): Evidence | undefined {
  const gate = gateOf(cause)
  const machine = ctx.machines.find((each) => each.name === name)
  const units: readonly string[] = gate === "runtime" ? runtimeUnits : ["kubelet"]
  const process = machine?.processes.find((each) => units.includes(each.name))
  if (process && machine?.condition === "up" && !machine.cut && gate !== "networkPlugin" && gate !== "ready") {
    const error = process.error ?? textAt(cause.about, "error")
    return (
      wrongServer(name, error, ctx) ?? {
        cards: [{ kind: words("unit"), name: process.name }],
        rows: [
          alone(
            fact(words("state"), words("process", { context: process.condition })),
            process.condition !== "running",
          ),
          ...(error === "" ? [] : [alone(fact(words("last-log"), error), true)]),
        ],
        command: `ssh ${name} ${error === "" ? `systemctl status ${process.name}` : `journalctl -u ${process.name}`}`,
      }
    )
  }
  const ready = conditionOf(ctx.object(`nodes/${name}`), "Ready")
  const renewed = textAt(ctx.object(`leases/kube-node-lease/${name}`), "spec", "renewTime").slice(11, 19)
  if (!ready) return undefined
  const isNoticed = ready["status"] !== "True"
  return {
    cards: [{ kind: "Node", name }],
    rows: [
      alone(fact("Ready", textAt(ready, "status")), isNoticed),
      ...(isNoticed ? [alone(fact("message", textAt(ready, "message")), true)] : []),
      alone(fact(words("last-heartbeat"), renewed), ready["status"] !== "False"),
    ],
    command: kubectl(`describe node ${name}`),
  }
}

/** Undefined if there is neither such a Node nor such a machine. */
export function nodeTrack(name: string, ctx: DiagnosisContext): Track | undefined {
  const subject = subjectOf(`nodes/${name}`, ctx)
  const seesMachine = ctx.machines.some((each) => each.name === name)
  if (!subject && !seesMachine) return undefined
  const blockers = [
    ...(subject ? nodeNotReady.reasons(subject, ctx) : missingHeartbeats(ctx, name)),
    ...notRunningOn(ctx, name, "runtime"),
  ]
  const causes = blockers.flatMap((each) => rootCauses([each], [], ctx))
  // Without a view of the machine, nothing is known of the gates before the Node.
  const names: readonly NodeGateName[] = seesMachine ? gatesBySubject.node : ["registered", "ready"]
  const gates = names.map((gate): Gate => {
    const cause = causes.find((each) => gateOf(each) === gate || (gate === "ready" && !names.includes(gateOf(each))))
    if (!cause && gate === "registered" && !subject)
      return { name: gate, state: "waiting", sentences: [words("not-registered", { name })] }
    if (!cause) return { name: gate, state: "passed", sentences: [words("node-passed", { name, context: gate })] }
    const isStarting = /starting|joining/.test(textAt(cause.about, "context"))
    return {
      name: gate,
      state: isStarting ? "waiting" : "stopped",
      sentences: [wordsOf(cause)],
      evidence: machineEvidence(name, cause, ctx),
    }
  })
  return { id: `nodes/${name}`, subject: "node", label: `Node ${name}`, gates: upToEnd(gates) }
}
