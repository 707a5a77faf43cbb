import type { Text } from "../../../messages/format.ts"
import type { EndpointView, ResourceView } from "../../../worker/protocol/protocol.ts"

/** Its endpoints are the API servers, which are not Pods. */
const apiServerService = "services/default/kubernetes"

/** A Service's endpoints in words. */
export function endpointText(t: Text, { key, endpoints = [], nonPodAddresses = [] }: ResourceView): string {
  const { ready, all } = countEndpoints(endpoints)
  if (all > 0) return t("service>ready", { ready, all })
  if (nonPodAddresses.length === 0) return t("service>noEndpoints")
  return t(key === apiServerService ? "service>apiServer" : "service>address", { address: nonPodAddresses.join(", ") })
}

/** Terminating Pods do not count, because one on a dead machine can stay forever. */
export function countEndpoints(endpoints: readonly EndpointView[]): { readonly ready: number; readonly all: number } {
  const staying = endpoints.filter(({ terminating }) => !terminating)
  return { ready: staying.filter(({ ready }) => ready).length, all: staying.length }
}
