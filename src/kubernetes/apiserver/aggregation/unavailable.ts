// The effects of an APIService that is not available: its requests get a 503, and its discovery is stale.
import type { ApiObject } from "../../../core/api/meta.ts"
import { listAt, textAt } from "../../../core/base/json-path.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import type { ServedArgs } from "../exchange.ts"

export type Availability = {
  readonly status: string
  readonly reason: string
  readonly message: string
  readonly lastTransitionTime?: string
}

export type ApiService = ApiObject & {
  readonly spec?: {
    readonly group?: string
    readonly version?: string
    readonly service?: { readonly namespace?: string; readonly name?: string; readonly port?: number }
  }
  readonly status?: { readonly conditions?: readonly (Availability & { readonly type: string })[] }
}

export const localAvailability: Availability = {
  status: "True",
  reason: "Local",
  message: "Local APIServices are always available",
}

export const notSimulatedReason = "NotSimulated"

export const availabilityOf = ({ status }: ApiService): Availability | undefined =>
  status?.conditions?.find(({ type }) => type === "Available")

interface GroupVersion {
  readonly group: string
  readonly version: string
}

function unavailableVersions({ access }: ServedArgs): readonly GroupVersion[] {
  return (access.apiServices as readonly ApiService[])
    .filter((apiService) => availabilityOf(apiService)?.status === "False")
    .map(({ spec }) => ({ group: spec?.group ?? "", version: spec?.version ?? "" }))
    .filter(({ group }) => group !== "apiregistration.k8s.io")
}

export const isUnavailable = (served: ServedArgs): boolean =>
  served.access.apiServices.length > 0 &&
  unavailableVersions(served).some(({ group, version }) =>
    `${served.info.path}/`.startsWith(`/apis/${group}/${version}/`),
  )

/** Adds the unavailable versions to the response for `/apis`, in its legacy or aggregated form. */
export function withUnavailable(served: ServedArgs, document: JsonObject): JsonObject {
  return unavailableVersions(served).reduce("items" in document ? markStale : listVersion, document)
}

function markStale(document: JsonObject, { group, version }: GroupVersion): JsonObject {
  const items = listAt(document, "items")
  const known = items.find((item) => textAt(item, "metadata", "name") === group)
  const versions = [
    ...listAt(known, "versions").filter((each) => each["version"] !== version),
    { version, freshness: "Stale" },
  ]
  return { ...document, items: [...items.filter((item) => item !== known), { metadata: { name: group }, versions }] }
}

function listVersion(document: JsonObject, { group, version }: GroupVersion): JsonObject {
  const groups = listAt(document, "groups")
  const known = groups.find(({ name }) => name === group)
  const own = { groupVersion: `${group}/${version}`, version }
  const versions = [...listAt(known, "versions").filter((each) => each["version"] !== version), own]
  return {
    ...document,
    groups: [
      ...groups.filter((each) => each !== known),
      { name: group, versions, preferredVersion: versions[0] ?? own },
    ],
  }
}
