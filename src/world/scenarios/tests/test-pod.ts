import { builtinRegistry } from "../../../core/api/kinds/index.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import { seconds } from "../../../core/base/time.ts"
import { singleQuoted } from "../../../machine/shell/quote.ts"
import { kinds, leaseFacts, nodeFacts } from "../conditions/objects.ts"
import { textOf, type RunContext } from "../run-context.ts"
import type { TestPod } from "../script/test.ts"

/** A kubelet renews its Lease every 10 s. */
const heartbeatAgeMax = seconds(12)

/** The shell command that creates a test's Pod, and its namespace if that is missing. */
export function createPodCommand(ctx: RunContext, pod: TestPod, name: string, namespace: string): string {
  const create = `printf %s ${singleQuoted(JSON.stringify(manifestOf(ctx, pod, name, namespace)))} | kubectl create -f -`
  if (ctx.reader.store?.object(kinds.namespaces, namespace, "")) return create
  // The pause lets the controller manager create the default ServiceAccount.
  return `kubectl create namespace ${singleQuoted(namespace)} && sleep 1 && ${create}`
}

/** A Pod that admission, a broken scheduler or a lost node do not stop, because those are not what it tests. */
function manifestOf(ctx: RunContext, pod: TestPod, name: string, namespace: string): JsonObject {
  const nodeName = textOf(ctx, pod.node) || healthyNode(ctx)
  const amounts = { cpu: "10m", memory: "16Mi" }
  const needsResources = has(ctx, "resourcequotas", namespace) && !has(ctx, "limitranges", namespace)
  const labels = Object.fromEntries(pod.labels.map(([key, value]) => [key, textOf(ctx, value)]))
  return {
    apiVersion: "v1",
    kind: "Pod",
    metadata: { name, namespace, labels },
    spec: {
      ...(nodeName ? { nodeName } : {}),
      serviceAccountName: textOf(ctx, pod.serviceAccount),
      tolerations: [{ operator: "Exists" }],
      // It never becomes ready, so a Service that selects its labels sends it no traffic.
      readinessGates: [{ conditionType: "orrery.dev/never" }],
      securityContext: { runAsNonRoot: true, runAsUser: 65_534, seccompProfile: { type: "RuntimeDefault" } },
      containers: [
        {
          name: "test",
          image: textOf(ctx, pod.image),
          command: ["sleep", "3600"],
          securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: ["ALL"] } },
          ...(needsResources ? { resources: { requests: amounts, limits: amounts } } : {}),
        },
      ],
    },
  }
}

function has({ reader: { store } }: RunContext, plural: string, namespace: string): boolean {
  const kind = builtinRegistry.byName(plural)
  return kind !== undefined && store !== undefined && store.objects(kind, namespace).length > 0
}

/** A ready node that sends heartbeats, without taints if there is one. */
function healthyNode({ reader: { store, now, epochMicros } }: RunContext): string | undefined {
  const healthy = (store?.objects(kinds.nodes) ?? []).flatMap((node) => {
    const { name } = node.metadata
    const { ready, taints } = nodeFacts.of(node, 0)
    const lease = store?.object(kinds.leases, name, "kube-node-lease")
    const age = lease ? Number(leaseFacts.of(lease, epochMicros + now)["age"]) : Infinity
    return ready === "True" && age < heartbeatAgeMax
      ? [{ name, isTainted: Array.isArray(taints) && taints.length > 0 }]
      : []
  })
  return (healthy.find(({ isTainted }) => !isTainted) ?? healthy[0])?.name
}
