import { entryFor, isSameWriter, type Entry } from "../../../core/api/field-management/entries.ts"
import { difference, overlaps, setOfPaths, type FieldSet } from "../../../core/api/field-management/field-set.ts"
import type { Kind } from "../../../core/api/kind.ts"
import { scale } from "../../../core/api/kinds/subresources.ts"
import type { ApiObject } from "../../../core/api/meta.ts"

// The `scale` subresource shares the ownership of the replica count with its parent object.

const replicasInScale = setOfPaths(["spec", "replicas"]) as FieldSet
const replicasIn = (kind: Kind): FieldSet => setOfPaths((kind.scale?.replicas ?? "").split(".")) as FieldSet
const entriesOf = ({ metadata }: ApiObject): readonly Entry[] => (metadata.managedFields ?? []) as readonly Entry[]

const inScale = (entry: Entry): Entry => ({ ...entry, apiVersion: scale.apiVersion, fieldsV1: replicasInScale })

/** The owners of an object's replica count, as entries of its Scale. */
export function entriesOfScale(kind: Kind, parent: ApiObject): Entry[] {
  const replicas = replicasIn(kind)
  return entriesOf(parent)
    .filter(({ fieldsV1 }) => overlaps(fieldsV1, replicas))
    .map(inScale)
}

/** The parent's entries after a write to its Scale. */
export function entriesAfterScaling(kind: Kind, parent: ApiObject, written: ApiObject): Entry[] {
  const replicas = replicasIn(kind)
  let owners = entriesOf(written).filter(({ fieldsV1 }) => overlaps(fieldsV1, replicasInScale))
  const kept = entriesOf(parent).flatMap((entry) => {
    if (!overlaps(entry.fieldsV1, replicas)) return [entry]
    const owner = owners.find((each) => isSameWriter(each, inScale(entry)))
    owners = owners.filter((each) => each !== owner)
    const fieldsV1 = owner ? entry.fieldsV1 : difference(entry.fieldsV1, replicas)
    return fieldsV1 ? [{ ...entry, fieldsV1 }] : []
  })
  return [...kept, ...owners.map((owner) => entryFor({ ...owner, apiVersion: kind.apiVersion }, replicas, undefined))]
}
