import { conditionOf, textAt } from "../../../../core/base/json-path.ts"
import { runtimeUnits } from "../../../../machine/config/runtimes.ts"
import { alone, fact, kubectl, pair, scopeCard, type Evidence } from "../../evidence.ts"
import { isForeignServer, publishedServer } from "../../facts/server-address.ts"
import type { ClusterSnapshot } from "../../facts/snapshot.ts"
import type { GateName } from "../../gates.ts"
import { words } from "../../phrases.ts"

/** The address that a kubelet calls, if it is not the cluster's. */
function wrongServer(name: string, error: string, ctx: ClusterSnapshot): Evidence | undefined {
  const [called, published] = [/"https:\/\/([^/"]+)/.exec(error)?.[1], publishedServer(ctx)]
  if (called === undefined || published === undefined || !isForeignServer(called, ctx)) return undefined
  const file = "/etc/kubernetes/kubelet.conf"
  return {
    cards: [{ kind: "kubeconfig", name: file }, scopeCard()],
    rows: [pair(fact("server", called), fact(words("api-server-at"), published), false)],
    command: `ssh ${name} grep server: ${file}`,
  }
}

/** What the machine or its Node shows of a stop at this gate. */
export function machineEvidence(name: string, gate: GateName, ctx: ClusterSnapshot): Evidence | undefined {
  const machine = ctx.machines.find((each) => each.name === name)
  const units: readonly string[] = gate === "runtime" ? runtimeUnits : ["kubelet"]
  const process = machine?.processes.find((each) => units.includes(each.name))
  if (process && machine?.condition === "up" && !machine.cut && gate !== "networkPlugin" && gate !== "ready") {
    const error = process.error ?? ""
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
