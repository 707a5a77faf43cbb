import { isAddress } from "../../../core/api/x509/certificates.ts"
import { listAt, textAt } from "../../../core/base/json-path.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import { objectsOf, type Informer } from "../../client/informer.ts"
import { serviceOf } from "../coredns/records.ts"
import type { EndpointSlice } from "../kube-proxy/services.ts"

/** The Service whose endpoints stand for the controller's Pods. */
const ownService = "ingress-nginx/ingress-nginx-controller"

const addressesOfService = (service: JsonObject | undefined): readonly string[] =>
  textAt(service, "spec", "type") === "LoadBalancer"
    ? listAt(service, "status", "loadBalancer", "ingress").map((each) => textAt(each, "ip") || textAt(each, "hostname"))
    : [textAt(service, "spec", "clusterIP")]

/** The addresses for the status of each Ingress: those that a flag names, or else those of the controller's nodes. */
export function publishedAddresses(
  flags: Readonly<Record<string, string>>,
  services: Informer,
  slices: Informer,
  addressOfNode: (name: string) => string,
): readonly JsonObject[] {
  const { "publish-service": service, "publish-status-address": given } = flags
  const ofNodes = (): readonly string[] =>
    objectsOf<EndpointSlice>(slices)
      .filter((slice) => serviceOf(slice) === ownService)
      .flatMap(({ endpoints = [] }) => endpoints.filter(({ conditions }) => conditions?.ready !== false))
      .flatMap(({ nodeName = "", addresses }) =>
        isAddress(addressOfNode(nodeName)) ? addressOfNode(nodeName) : addresses,
      )
  const addresses =
    given?.split(",") ??
    (service ? addressesOfService(services.cache.get(service) as JsonObject | undefined) : ofNodes())
  return [...new Set(addresses)]
    .filter(Boolean)
    .toSorted()
    .map((address) => (isAddress(address) ? { ip: address } : { hostname: address }))
}
