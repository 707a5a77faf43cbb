import { draftOf } from "../draft.ts"
import { formatTime, type Instant } from "../../base/instant.ts"
import type { Kind } from "../kind.ts"
import type { ApiObject } from "../meta.ts"
import type { Registry } from "../registry.ts"
import type { Definition } from "./definition.ts"
import { kindsOf } from "./kinds.ts"
import { withCondition } from "./names.ts"
import { schemasOfCustom } from "./open-api.ts"
import { byVersionPriority } from "./version-order.ts"

/** The finalizer that a CRD keeps until its custom objects are deleted. */
export const cleanupFinalizer = "customresourcecleanup.apiextensions.k8s.io"

/** The effects of CustomResourceDefinitions on the API server. */
export const crdLifecycle = {
  /** Returns the registry extended with the kinds of these CRDs. */
  extend(registry: Registry, definitions: readonly ApiObject[]): Registry {
    const added: Kind[] = []
    for (const kind of definitions.flatMap((definition) => kindsOf(definition as Definition))) {
      // Skip a kind whose names are taken. The names in `status.acceptedNames` are normally unique, but a client can
      // write any status.
      const isTaken =
        (registry.byResource(kind.group, kind.version, kind.plural) ?? registry.byKind(kind.apiVersion, kind.kind)) ||
        added.some(
          (each) => each.apiVersion === kind.apiVersion && (each.kind === kind.kind || each.plural === kind.plural),
        )
      if (!isTaken) added.push(kind)
    }
    return registry.with(added.toSorted((a, b) => byVersionPriority(a.version, b.version)))
  },
  /** The OpenAPI schemas of custom kinds and their lists, given the built-in schemas. */
  schemas: schemasOfCustom,
  /** Marks a CRD for deletion. It is removed after its custom objects. */
  close(object: ApiObject, now: Instant): ApiObject {
    const draft = draftOf(object) as Definition
    const { metadata } = draft
    metadata.deletionTimestamp = formatTime(now)
    metadata.finalizers = [
      ...(metadata.finalizers ?? []).filter((finalizer) => finalizer !== cleanupFinalizer),
      cleanupFinalizer,
    ]
    return withCondition(
      draft,
      {
        type: "Terminating",
        status: "True",
        reason: "InstanceDeletionPending",
        message: "CustomResourceDefinition marked for deletion; CustomResource deletion will begin soon",
      },
      now,
    )
  },
}
