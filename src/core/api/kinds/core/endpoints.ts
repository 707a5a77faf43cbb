import type { IEndpoints } from "kubernetes-models/v1"
import { equalJson } from "../../../base/json.ts"
import { derived } from "../../../base/memo.ts"
import type { FieldError } from "../../field-error.ts"
import { invalid, malformed, oneOf, required } from "../../field-error.ts"
import { defineKind } from "../../kind.ts"
import type { Served } from "../../meta.ts"
import { isLabel, isPortNumber, isQualifiedName, isSubdomain } from "../../names.ts"
import { validateAddress } from "../../rules/addresses.ts"
import { endpointAddress } from "../../rules/endpoints.ts"
import { ageColumn, nameColumn } from "../columns.ts"

export type Endpoints = Served<IEndpoints>
type Subset = NonNullable<IEndpoints["subsets"]>[number]
type Address = NonNullable<Subset["addresses"]>[number]

export const endpoints = defineKind<Endpoints>({
  kind: "Endpoints",
  version: "v1",
  plural: "endpoints",
  listKind: "EndpointsList",
  singular: "endpoints",
  shortNames: ["ep"],
  allowCreateOnUpdate: true,
  deprecated: "v1 Endpoints is deprecated in v1.33+; use discovery.k8s.io/v1 EndpointSlice",
  columns: [nameColumn, { name: "Endpoints", of: endpointsCell }, ageColumn],
  defaults({ subsets }) {
    for (const port of (subsets ?? []).flatMap(({ ports }) => ports ?? [])) port.protocol ||= "TCP"
  },
  validate({ subsets = [] }, old) {
    const errors = subsets.flatMap((subset, i) => subsetErrors(subset, `subsets[${i}]`))
    // An update that leaves the subsets unchanged is accepted even if they are invalid, because an older server may
    // have allowed them.
    return old && equalJson(subsets, old.subsets ?? []) ? [] : errors
  },
})

function subsetErrors({ addresses = [], notReadyAddresses = [], ports = [] }: Subset, path: string): FieldError[] {
  const errors =
    addresses.length || notReadyAddresses.length
      ? []
      : [required(path, "must specify `addresses` or `notReadyAddresses`")]
  for (const [field, list] of [
    ["addresses", addresses],
    ["notReadyAddresses", notReadyAddresses],
  ] as const) {
    list.forEach((address, i) => {
      if (!isValid(address)) errors.push(...addressErrors(address, `${path}.${field}[${i}]`))
    })
  }
  ports.forEach(({ name, port, protocol, appProtocol }, i) => {
    const at = `${path}.ports[${i}]`
    if (name) errors.push(...malformed(`${at}.name`, name, isLabel))
    else if (ports.length > 1) errors.push(required(`${at}.name`))
    errors.push(
      ...isPortNumber(port).map((why) => invalid(`${at}.port`, port, why)),
      ...oneOf(`${at}.protocol`, protocol ?? "", ["SCTP", "TCP", "UDP"]),
    )
    if (appProtocol !== undefined) errors.push(...malformed(`${at}.appProtocol`, appProtocol, isQualifiedName))
  })
  return errors
}

function addressErrors({ ip = "", hostname, nodeName }: Partial<Address>, at: string): FieldError[] {
  return [
    ...validateAddress(`${at}.ip`, ip),
    ...(hostname ? malformed(`${at}.hostname`, hostname, isLabel) : []),
    ...(nodeName === undefined ? [] : malformed(`${at}.nodeName`, nodeName, isSubdomain)),
    ...endpointAddress(`${at}.ip`, ip),
  ]
}

/**
 * Whether an address is valid. The result is cached by reference: versions of an Endpoints object share their unchanged
 * addresses, so each is validated once.
 */
const isValid = derived((address: Address): boolean => addressErrors(address, "").length === 0)

function endpointsCell({ subsets = [] }: Endpoints): string {
  if (!subsets.length) return "<none>"
  const host = (ip: string): string => (ip.includes(":") ? `[${ip}]` : ip)
  const all = subsets.flatMap(({ addresses = [], ports = [] }) =>
    ports.length
      ? ports.flatMap(({ port }) => addresses.map(({ ip }) => `${host(ip)}:${port}`))
      : addresses.map(({ ip }) => ip),
  )
  return all.length > 3 ? `${all.slice(0, 3).join(",")} + ${all.length - 3} more...` : all.join(",")
}
