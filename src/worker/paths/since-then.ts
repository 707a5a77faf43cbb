// A request's gates are explained from the present cluster. These functions allow for what has happened since it was sent.
import type { Pod } from "../../core/api/kinds/core/pod/types.ts"
import { builtinRegistry } from "../../core/api/kinds/index.ts"
import { listAt, textAt } from "../../core/base/json-path.ts"
import type { Micros } from "../../core/base/time.ts"
import type { ClusterSnapshot } from "../../teaching/diagnosis/facts/snapshot.ts"
import { words } from "../../teaching/diagnosis/phrases.ts"
import { sinceOf } from "../../teaching/diagnosis/rule.ts"
import type { Gate } from "../../teaching/path/contract.ts"

/** The cluster with a request's client as it was then. That of `kubectl run --rm` is gone before its path is opened. */
export function withClient(snapshot: ClusterSnapshot, client: Pod | undefined): ClusterSnapshot {
  if (!client) return snapshot
  const isReplaced = ({ metadata, status }: Pod): boolean =>
    metadata.uid === client.metadata.uid || status.podIP === client.status.podIP
  return {
    ...snapshot,
    list(plural, namespace = "") {
      const objects = snapshot.list(plural, namespace)
      if (plural !== "pods" || !["", client.metadata.namespace].includes(namespace)) return objects
      return [...(objects as readonly Pod[]).filter((pod) => !isReplaced(pod)), client]
    },
  }
}

/** Says so if the object that a stop blames has been edited after the request, which it then may not have caused. */
export function withNoteOfChange(gate: Gate, sentAt: Micros, snapshot: ClusterSnapshot): Gate {
  const field = gate.state === "stopped" ? gate.evidence?.field : undefined
  const plural = field && builtinRegistry.byName(field.kind.toLowerCase())?.plural
  const object = plural && snapshot.object([plural, field.namespace, field.name].filter(Boolean).join("/"))
  const isEdited =
    object &&
    listAt(object, "metadata", "managedFields").some(
      (entry) => entry["subresource"] !== "status" && (sinceOf(snapshot, textAt(entry, "time")) ?? 0) > sentAt,
    )
  return field && isEdited
    ? { ...gate, sentences: [...gate.sentences, words("edited-since", { kind: field.kind, name: field.name })] }
    : gate
}
