// The subjects below are compared with those stored in the corpus: their wording must not change.
import { listAt, numberAt, textAt } from "../../../src/core/base/json-path.ts"
import type { JsonObject } from "../../../src/core/base/json.ts"
import { changesAfter, etcdRevision } from "../../../src/world/cluster/observe.ts"
import type { Kernel } from "../../../src/core/sim/kernel.ts"

/** Generated values that a command can quote, by subject: `{"Pod default/web-5d-x2": "10.244.1.3"}`. */
export type Identifiers = Readonly<Record<string, string>>

/** The length of a container ID in the output of `crictl ps`. */
const containerIdLength = 13
/** How often a crash loop has restarted depends on timing, so only a subject's first values count. */
const valuesMax = 3

/** Collects the identifiers of every object version that etcd has held, including those of short-lived objects. */
export class IdentifierLog {
  readonly #values = new Map<string, Set<string>>()
  #revision = 0

  /** Reads the changes since the last call. */
  update(kernel: Kernel): void {
    // A restore from a snapshot sets the revision back.
    const { revision, changes } = changesAfter(kernel, Math.min(this.#revision, etcdRevision(kernel)))
    this.#revision = revision
    for (const [subject, value] of changes.flatMap(({ object }) => (object ? identifiersOf(object) : []))) {
      const values = this.#values.get(subject) ?? new Set()
      if (value !== "" && values.size < valuesMax) values.add(value)
      this.#values.set(subject, values)
    }
  }

  /** Each subject's values in order of appearance, or "exists" if only its name was generated. */
  get identifiers(): Identifiers {
    return Object.fromEntries(
      [...this.#values].map(([subject, values]) => [subject, [...values].join(" ") || "exists"]),
    )
  }
}

function identifiersOf(object: JsonObject): readonly (readonly [subject: string, value: string])[] {
  const kind = textAt(object, "kind")
  const name = [textAt(object, "metadata", "namespace"), textAt(object, "metadata", "name")].filter(Boolean).join("/")
  const subject = `${kind} ${name}`
  switch (kind) {
    case "Pod":
      return [
        [subject, textAt(object, "status", "podIP")],
        ...[...listAt(object, "status", "initContainerStatuses"), ...listAt(object, "status", "containerStatuses")]
          .map((status) => [`Container ${name}/${textAt(status, "name")}`, shortContainerId(status)] as const)
          .filter(([, id]) => id !== ""),
      ]
    case "Service":
      return [
        [subject, textAt(object, "spec", "clusterIP")],
        ...listAt(object, "spec", "ports")
          .filter((port) => numberAt(port, "nodePort") > 0)
          .map((port) => [`Node port ${name}:${numberAt(port, "port")}`, `${numberAt(port, "nodePort")}`] as const),
        ...loadBalancers(object, subject),
      ]
    case "Ingress":
      return loadBalancers(object, subject)
    case "Gateway":
      return listAt(object, "status", "addresses").map((address) => [subject, textAt(address, "value")])
    case "Node":
      return listAt(object, "status", "addresses")
        .filter((address) => textAt(address, "type") === "InternalIP")
        .map((address) => [subject, textAt(address, "address")])
    case "PersistentVolume":
      return [[subject, textAt(object, "spec", "csi", "volumeHandle")]]
    case "ControllerRevision":
    case "Job":
    case "ReplicaSet":
      return [[subject, ""]]
    default:
      return []
  }
}

const shortContainerId = (status: JsonObject): string =>
  textAt(status, "containerID")
    .replace(/^.*:\/\//, "")
    .slice(0, containerIdLength)

const loadBalancers = (object: JsonObject, subject: string): readonly (readonly [string, string])[] =>
  listAt(object, "status", "loadBalancer", "ingress").map((ingress) => [
    `Load balancer of ${subject}`,
    textAt(ingress, "ip") || textAt(ingress, "hostname"),
  ])
