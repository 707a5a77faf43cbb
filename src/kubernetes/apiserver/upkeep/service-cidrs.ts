// The life cycle of ServiceCIDRs. Upstream this is kube-controller-manager's service-cidr-controller. Here the API server
// does it, so it also works while the controller manager is down.
import type { ServiceCIDR } from "../../../core/api/kinds/networking/service-cidr.ts"
import type { ApiObject } from "../../../core/api/meta.ts"
import { networkOf, parseAddress, parseCidr, sizeOf, type Cidr } from "../../../core/base/cidr.ts"
import { formatTime, parseInstant, type Instant } from "../../../core/base/instant.ts"
import type { Json } from "../../../core/base/json.ts"
import { seconds } from "../../../core/base/time.ts"
import type { LoopbackRequest } from "../origin.ts"

export const serviceCidrsPrefix = "/registry/servicecidrs/"
export const serviceCidrsPath = "/apis/networking.k8s.io/v1/servicecidrs"
export const serviceCidrFinalizer = "networking.k8s.io/service-cidr-finalizer"
/** Time for every API server to see the deletion and stop allocating from the range. */
const deletionGracePeriod = seconds(10)

const ready = { status: "True", reason: "", message: "Kubernetes Service CIDR is ready" }
const terminating = {
  status: "False",
  reason: "Terminating",
  message: "There are still IPAddresses referencing the ServiceCIDR, please remove them or create a new ServiceCIDR",
}

/** Protects each range with a finalizer, which stays while a Service has an address that no other range covers. */
export function serviceCidrRepairs(
  ranges: readonly ServiceCIDR[],
  addresses: readonly ApiObject[],
  now: Instant,
): readonly LoopbackRequest[] {
  const remaining = ranges.filter(({ metadata }) => metadata.deletionTimestamp === undefined)
  return ranges.flatMap((range) => {
    const { finalizers = [], deletionTimestamp } = range.metadata
    const isProtected = finalizers.includes(serviceCidrFinalizer)
    if (deletionTimestamp === undefined)
      return [
        ...(isProtected ? [] : [setFinalizers(range, [...finalizers, serviceCidrFinalizer])]),
        ...markReady(range, now),
      ]
    if (!isProtected) return []
    const isNeeded = addresses.some(
      ({ metadata: { name } }) => holds(range, name) && !remaining.some((other) => holds(other, name)),
    )
    if (isNeeded) return setCondition(range, terminating, now)
    const isDue = now - (parseInstant(deletionTimestamp) ?? 0) >= deletionGracePeriod
    return isDue
      ? [
          setFinalizers(
            range,
            finalizers.filter((each) => each !== serviceCidrFinalizer),
          ),
        ]
      : []
  })
}

export const markReady = (range: ServiceCIDR, now: Instant): readonly LoopbackRequest[] =>
  range.metadata.deletionTimestamp === undefined ? setCondition(range, ready, now) : []

function holds({ spec }: ServiceCIDR, ip: string): boolean {
  const address = parseAddress(ip)
  const isInside = (cidr: Cidr | undefined): boolean => {
    if (!cidr || address?.family !== cidr.family) return false
    const offset = address.value - networkOf(cidr).address
    return offset >= 0n && offset < sizeOf(cidr)
  }
  return (spec?.cidrs ?? []).some((text) => isInside(parseCidr(text)))
}

const patch = ({ metadata }: ServiceCIDR, subresource: string, body: Json): LoopbackRequest => ({
  method: "PATCH",
  path: `${serviceCidrsPath}/${metadata.name}${subresource}`,
  headers: { "content-type": "application/merge-patch+json" },
  body,
})

const setFinalizers = (range: ServiceCIDR, finalizers: readonly string[]): LoopbackRequest =>
  patch(range, "", { metadata: { finalizers, resourceVersion: range.metadata.resourceVersion ?? "" } })

function setCondition(range: ServiceCIDR, condition: typeof ready, now: Instant): readonly LoopbackRequest[] {
  if (range.status?.conditions?.some(({ type, status }) => type === "Ready" && status === condition.status)) return []
  return [
    patch(range, "/status", {
      status: { conditions: [{ type: "Ready", ...condition, lastTransitionTime: formatTime(now) }] },
    }),
  ]
}
