import { equalJson, isObject, type Json, type JsonObject } from "../../core/base/json.ts"
import type { ControllerRevision } from "../../core/api/kinds/apps/controller-revision.ts"
import type { PodTemplate } from "../../core/api/kinds/core/pod/types.ts"
import type { ApiObject } from "../../core/api/meta.ts"
import { collectionPath, objectPath } from "../../core/api/path.ts"
import { sources, type Write } from "./runtime/contract.ts"
import { controllerRefTo, type ControllerKind } from "./ownership.ts"
import { templateHash } from "./template-hash.ts"

/** A workload whose templates are stored as ControllerRevisions. */
type Templated = ApiObject & {
  readonly spec?: { readonly template?: PodTemplate }
  readonly status?: { readonly collisionCount?: number }
}

/** The strategic merge patch that restores a workload's current template. */
const dataOf = ({ spec }: Templated): JsonObject => ({
  spec: { template: { ...(spec?.template as JsonObject), $patch: "replace" } },
})

/** Go writes a map's keys in order, and its clients compare a revision's data byte by byte. */
function withSortedKeys(value: Json): Json {
  if (Array.isArray(value)) return value.map(withSortedKeys)
  if (!isObject(value)) return value
  return Object.fromEntries(
    Object.keys(value)
      .toSorted()
      .map((key) => [key, withSortedKeys(value[key] as Json)]),
  )
}

/** The revisions with the workload's current template, newest first. */
export const revisionsOf = <T extends Templated>(
  owner: T,
  revisions: readonly ControllerRevision[],
): readonly ControllerRevision[] => {
  const desired = dataOf(owner)
  return revisions.filter(({ data }) => equalJson(data, desired)).toSorted((a, b) => b.revision - a.revision)
}

export function templateIn({ data }: ControllerRevision): PodTemplate {
  const { $patch: _, ...template } = ((data as JsonObject)["spec"] as JsonObject)["template"] as JsonObject
  return template
}

export const newest = (revisions: readonly ControllerRevision[]): number =>
  revisions.reduce((most, { revision }) => Math.max(most, revision), 0)

/**
 * The request that creates a ControllerRevision for the current template, with its hash in the label `hashLabel`.
 * Returns "collision" if the name is taken.
 */
export function snapshot(
  owner: Templated,
  of: ControllerKind,
  hashLabel: string,
  old: readonly ControllerRevision[],
  isTaken: (name: string) => boolean,
): Write | "collision" {
  const { namespace = "", name, annotations } = owner.metadata
  const hash = templateHash(owner.spec?.template, owner.status?.collisionCount)
  if (isTaken(`${name}-${hash}`)) return "collision"
  const labels = { ...owner.spec?.template?.metadata?.labels, [hashLabel]: hash }
  const metadata = {
    name: `${name}-${hash}`,
    namespace,
    labels,
    ...(annotations ? { annotations } : {}),
    ownerReferences: [{ ...controllerRefTo(of, owner) }],
  }
  const body: JsonObject = {
    apiVersion: "apps/v1",
    kind: "ControllerRevision",
    metadata,
    data: withSortedKeys(dataOf(owner)),
    revision: newest(old) + 1,
  }
  return {
    method: "POST",
    path: collectionPath(sources.controllerRevisions, namespace),
    body,
    sees: { source: "controllerRevisions" },
  }
}

/** Gives a reused revision a new number. */
export const renumber = (revision: ControllerRevision, number: number): Write => ({
  method: "PUT",
  path: objectPath(sources.controllerRevisions, revision.metadata.namespace, revision.metadata.name),
  body: { ...revision, revision: number },
  sees: { source: "controllerRevisions" },
})

export const removeRevision = ({ metadata: { namespace, name } }: ControllerRevision): Write => ({
  method: "DELETE",
  path: objectPath(sources.controllerRevisions, namespace, name),
  sees: { source: "controllerRevisions", key: `${namespace}/${name}` },
})
