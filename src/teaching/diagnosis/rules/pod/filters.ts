// What the rejections of the scheduler's filters mean.
import { textAt } from "../../../../core/base/json-path.ts"
import { defineError, type KnownError } from "../../errors.ts"
import { fact, fieldOf } from "../../evidence.ts"
import { nodeLabels, room, taints, volumeZone } from "./node-fit.ts"
import { antiAffinity, hostPort, podAffinity, spread } from "./other-pods.ts"
import { namesOf, quoted, type Compare } from "./rejections.ts"

export interface Filter {
  readonly error: KnownError<unknown>
  /** What the Pod asks for, beside what the rejected nodes have. */
  readonly compare: Compare
  /** Set if its sentence cannot name several nodes. */
  readonly isPerNode?: true
}

export const nodeSelectorMismatch = defineError("cause/node-selector", {
  pattern: /node affinity\/selector/,
  text: "The Pod's node selector or node affinity does not match the labels of {{node}}.",
  names: { field: "nodeSelector" },
})

/** The first that matches applies. */
export const filters: readonly Filter[] = [
  {
    error: defineError("cause/no-room", {
      pattern: /Insufficient (?<resource>[\w./-]+)/,
      text: "The Pod requests more {{resource}} than is unreserved on {{node}}.",
      names: { field: "resources.requests" },
    }),
    compare: (it, { cause, nodes }) => room(it, textAt(cause.about, "resource"), nodes, false),
  },
  {
    error: defineError("cause/too-many-pods", {
      pattern: /Too many pods/,
      text: "{{node}} has reached its limit of Pods, the kubelet's maxPods.",
    }),
    compare: quoted,
    isPerNode: true,
  },
  {
    error: defineError("cause/cordoned", {
      pattern: /unschedulable/,
      text: "{{node}} is cordoned, so the scheduler places no Pod there.",
    }),
    compare: (_, { nodes }) => ({
      row: { right: fact(namesOf(nodes), "unschedulable: true"), isWrong: true },
      field: nodes[0] && fieldOf(nodes[0], "spec.unschedulable"),
    }),
    isPerNode: true,
  },
  {
    error: defineError("cause/taint", {
      pattern: /taint/,
      text: "The Pod does not tolerate at least one of the taints of {{node}}: {{taints}}.",
      names: { field: "tolerations" },
    }),
    compare: taints,
  },
  {
    error: defineError("cause/volume-zone", {
      pattern: /volume node affinity|PersistentVolume's node affinity|volume zone/,
      text: "The Pod's volume is in another zone, or on another node, than {{node}}.",
    }),
    compare: volumeZone,
  },
  { error: nodeSelectorMismatch, compare: (it, rejection) => nodeLabels(it, rejection) },
  {
    error: defineError("cause/anti-affinity", {
      pattern: /anti-affinity/,
      text: "A Pod anti-affinity rule keeps the Pod off {{node}}.",
    }),
    compare: antiAffinity,
  },
  {
    error: defineError("cause/pod-affinity", {
      pattern: /pod affinity/,
      text: "The Pod must run beside other Pods, and none of them is near {{node}}.",
    }),
    compare: podAffinity,
  },
  {
    error: defineError("cause/spread", {
      pattern: /topology spread/,
      text: "A topology spread constraint keeps the Pod off {{node}}.",
    }),
    compare: spread,
  },
  {
    error: defineError("cause/host-port", {
      pattern: /free ports/,
      text: "Another Pod on {{node}} already has the Pod's hostPort.",
    }),
    compare: hostPort,
  },
]
