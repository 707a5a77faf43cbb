import { duplicate, invalid, malformed, required, requiredFormat, type FieldError } from "../../../field-error.ts"
import { isLabel, isSubdomain } from "../../../names.ts"
import type { Pod } from "./types.ts"

type Claims = NonNullable<Pod["status"]["extendedResourceClaimStatus"]>

/** Validates `status.extendedResourceClaimStatus`. Upstream: validatePodExtendedResourceClaimStatus. */
export function extendedClaimErrors(
  { requestMappings = [], resourceClaimName }: Partial<Claims>,
  spec: Pod["spec"],
  at: string,
): FieldError[] {
  const containers = [...(spec.initContainers ?? []), ...(spec.containers ?? [])]
  const keys = requestMappings.map(({ containerName, resourceName, requestName }) =>
    JSON.stringify([containerName, resourceName, requestName]),
  )
  const errors = requestMappings.flatMap((mapping, i) => {
    const path = `${at}.requestMappings[${i}]`
    const container = containers.find(({ name }) => name === mapping.containerName)
    const isRequested = container?.resources?.requests?.[mapping.resourceName] !== undefined
    return [
      ...(container
        ? []
        : [
            invalid(
              `${path}.containerName`,
              mapping.containerName,
              "must match the name of an entry in spec.initContainers.name or spec.containers.name",
            ),
          ]),
      ...(!container || isRequested
        ? []
        : [
            invalid(
              `${path}.resourceName`,
              mapping.resourceName,
              "must match the extended resource name of an entry in spec.initContainers.resources.requests or spec.containers.resources.requests",
            ),
          ]),
      ...malformed(`${at}.requestName`, mapping.requestName ?? "", isLabel),
      ...(keys.indexOf(keys[i] as string) < i
        ? (["containerName", "resourceName", "requestName"] as const).map((field) =>
            duplicate(`${path}.${field}`, mapping[field]),
          )
        : []),
    ]
  })
  return [
    ...(requestMappings.length ? [] : [required(`${at}.requestMappings`, "at least one request mapping is required")]),
    ...errors,
    ...requiredFormat(`${at}.resourceClaimName`, resourceClaimName, isSubdomain),
  ]
}
