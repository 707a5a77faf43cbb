import type { WebAddress } from "../../../worker/protocol/browser.ts"
import type { KindFacts } from "../../../worker/protocol/protocol.ts"

/** The fields of an object that determine which kubectl commands the page offers for it. */
export interface Commandable {
  readonly kind: string
  readonly apiVersion: string
  /** "" for a cluster-scoped kind. */
  readonly namespace: string
  readonly name: string
  /** The desired replicas, if the object has them. */
  readonly replicas?: number | undefined
  /** The object's current rollout revision, if its kind has revisions. */
  readonly revision?: number | undefined
  readonly webAddress?: WebAddress | undefined
  /** For a Node, whether it is cordoned. */
  readonly unschedulable?: boolean | undefined
}

/** An action on an object, with the equivalent kubectl command so that the user learns both. */
export interface ObjectCommand {
  readonly id: "edit" | "scale-up" | "scale-down" | "restart" | "undo" | "cordon" | "uncordon" | "delete"
  readonly line: string
  /** Whether it deletes something, and so needs confirmation. */
  readonly destructive: boolean
}

/** The actions available for an object. "edit" opens the page's editor; all others run their command. */
export function commandsOf(object: Commandable, kinds: readonly KindFacts[]): readonly ObjectCommand[] {
  const facts = factsOf(object, kinds)
  return [
    command("edit", `kubectl edit ${target(object)}`),
    ...(facts?.scalable && object.replicas !== undefined ? scaling(object, object.replicas) : []),
    ...(facts?.restartable && facts.simulated ? rollingOut(object) : []),
    ...(object.kind === "Node"
      ? [
          object.unschedulable
            ? command("uncordon", `kubectl uncordon ${object.name}`)
            : command("cordon", `kubectl cordon ${object.name}`),
        ]
      : []),
    { ...command("delete", `kubectl delete ${target(object)}`), destructive: true },
  ]
}

function scaling(object: Commandable, replicas: number): ObjectCommand[] {
  return [
    command("scale-up", scaleLine(object, replicas + 1)),
    ...(replicas > 0 ? [command("scale-down", scaleLine(object, replicas - 1))] : []),
  ]
}

/** The rollout commands. Rollback is offered only after the first revision. */
function rollingOut(object: Commandable): ObjectCommand[] {
  const restart = command("restart", `kubectl rollout restart ${target(object)}`)
  return (object.revision ?? 0) > 1 ? [restart, command("undo", `kubectl rollout undo ${target(object)}`)] : [restart]
}

const scaleLine = (object: Commandable, replicas: number): string =>
  `kubectl scale ${target(object)} --replicas=${replicas}`

/** Read-only commands, for the inspector and the editor. */
export const describeLine = (object: Commandable): string => `kubectl describe ${target(object)}`
export const getLine = (object: Commandable): string => `kubectl get ${target(object)} -o json`

const command = (id: ObjectCommand["id"], line: string): ObjectCommand => ({ id, line, destructive: false })

/**
 * Formats "deployment/web", with `-n` outside the default namespace. A kind whose name may be ambiguous gets its API
 * group.
 */
function target({ kind, apiVersion, namespace, name }: Commandable): string {
  const group = apiVersion.includes("/") ? apiVersion.slice(0, apiVersion.indexOf("/")) : ""
  const resource = isShared(kind, group) ? `${kind.toLowerCase()}.${group}` : kind.toLowerCase()
  return `${resource}/${name}${namespace === "" || namespace === "default" ? "" : ` -n ${namespace}`}`
}

/**
 * Whether a kind's name may be ambiguous: Event exists in two groups, and groups not reserved by Kubernetes can define
 * any kind.
 */
const isShared = (kind: string, group: string): boolean =>
  (kind === "Event" && group !== "") || (group.includes(".") && !group.endsWith(".k8s.io"))

/** Finds what the simulator reports about an object's kind, such as whether it can be scaled or restarted. */
function factsOf(
  { kind, apiVersion }: Pick<Commandable, "kind" | "apiVersion">,
  kinds: readonly KindFacts[],
): KindFacts | undefined {
  return kinds.find(
    (facts) =>
      facts.kind === kind && (facts.group === "" ? facts.version : `${facts.group}/${facts.version}`) === apiVersion,
  )
}
