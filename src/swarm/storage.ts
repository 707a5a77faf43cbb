// A workload with a disk for the random-fault runs, the faults that concern it, and its two invariants.
import { outOfServiceTaint, zoneLabel, type VolumeAttachment } from "../api/rules/csi.ts"
import { seconds, type Micros } from "../base/time.ts"
import { remoteMounts } from "../containers/files/remote-volumes.ts"
import type { Kernel } from "../sim/kernel.ts"
import type { ObjectChange } from "../cluster/observe.ts"
import { Dice } from "./dice.ts"
import type { Stroke } from "./stroke.ts"

const name = "ledger"
const labels = { app: name }
const script = 'while true; do echo "$HOSTNAME" >> /data/log; sync; sleep 15; done'

const objects = [
  {
    apiVersion: "v1",
    kind: "PersistentVolumeClaim",
    metadata: { name },
    spec: { accessModes: ["ReadWriteOnce"], resources: { requests: { storage: "1Gi" } } },
  },
  {
    apiVersion: "apps/v1",
    kind: "Deployment",
    metadata: { name },
    spec: {
      selector: { matchLabels: labels },
      template: {
        metadata: { labels },
        spec: {
          // node-1 is never removed, so this zone always keeps a node.
          nodeSelector: { [zoneLabel]: "zone-a" },
          terminationGracePeriodSeconds: 2,
          containers: [
            {
              name,
              image: "busybox:1.36",
              command: ["sh", "-c", script],
              volumeMounts: [{ name, mountPath: "/data" }],
            },
          ],
          volumes: [{ name, persistentVolumeClaim: { claimName: name } }],
        },
      },
    },
  },
]

const line = (at: number, words: string): Stroke => ({ at: at as Micros, type: "line", line: words })

/** Creates the workload, moves its Pod and disturbs the driver between `from` and `until`, and then undoes the faults. */
export function storageStrokes(
  seed: number,
  nodes: number,
  planes: readonly string[],
  from: Micros,
  until: Micros,
): readonly Stroke[] {
  const dice = new Dice(seed, "swarm/storage")
  const actions = Array.from({ length: 3 + dice.below(6) }, (): Stroke => {
    const at = (from + dice.below(until - from)) as Micros
    const node = `node-${1 + dice.below(nodes)}`
    const remove = `kubectl delete pod -l app=${name} --wait=false`
    const holder = `$(kubectl get pods -l app=${name} -o jsonpath='{.items[0].spec.nodeName}')`
    const word = dice.one(["process/kill", "process/hang"] as const)
    const choices: readonly Stroke[] = [
      line(at, `node=${holder}; kubectl cordon $node; ${remove}; sleep 1; kubectl uncordon $node`),
      line(at, `${remove} --force`),
      line(at, `kubectl taint node ${holder} ${outOfServiceTaint}=nodeshutdown:NoExecute --overwrite`),
      { at, type: "process", host: node, process: "csi-node", word },
      { at, type: "process", host: dice.one(planes), process: "csi-controller", word },
      { at, type: "process", host: "cloud", process: "cloud-api", word: "process/kill" },
    ]
    return dice.one(choices)
  })
  const resumed = planes.map((host): Stroke => ({
    at: until,
    type: "process",
    host,
    process: "csi-controller",
    word: "process/resume",
  }))
  const restore = `for node in $(kubectl get nodes -o jsonpath='{.items[*].metadata.name}'); do kubectl uncordon $node; kubectl taint node $node ${outOfServiceTaint}-; done`
  const stdin = objects.map((object) => JSON.stringify(object)).join("\n---\n")
  const create: Stroke = { at: seconds(20), type: "line", line: "kubectl apply -f -", stdin }
  return [create, ...actions, ...resumed, ...[90, 150].map((later) => line(until + seconds(later), restore))]
}

/** Checks that a disk is never attached to two nodes, and that what was synced to it is still there after a move. */
export class StorageInvariants {
  readonly problems = new Set<string>()
  /** How often the disk was seen on another node than before. */
  moves = 0
  readonly #attached = new Map<string, VolumeAttachment["spec"]>()
  #log = ""
  #holder: string | undefined

  check(kernel: Kernel, changes: readonly ObjectChange[]): void {
    for (const change of changes) this.#checkAttachments(change)
    const holders = kernel.hosts.flatMap(({ condition, incarnation, disk: { view }, spec }) =>
      remoteMounts({ entries: (from, below) => view.entries(from, below) })
        .filter(([, { boot, revoked }]) => condition === "up" && boot === incarnation && !revoked)
        .map(([directory]) => ({ node: spec.name, log: (view.get(`${directory}/log`) ?? "") as string })),
    )
    if (holders.length > 1)
      this.problems.add(`the disk is writable on ${holders.map(({ node }) => node).join(" and ")}`)
    for (const { node, log } of holders) {
      if (!log.startsWith(this.#log)) this.problems.add(`data synced on ${this.#holder} is missing on ${node}`)
      if (node !== (this.#holder ?? node)) this.moves++
      this.#log = log
      this.#holder = node
    }
  }

  #checkAttachments({ key, object, before }: ObjectChange): void {
    if ((object ?? before)?.["kind"] !== "VolumeAttachment") return
    const attachment = object as VolumeAttachment | undefined
    if (attachment?.status?.attached) this.#attached.set(key, attachment.spec)
    else this.#attached.delete(key)
    const nodes = [...this.#attached.values()].map(({ nodeName }) => nodeName)
    if (nodes.length > 1) this.problems.add(`the disk is attached to ${nodes.join(" and ")}`)
  }
}
