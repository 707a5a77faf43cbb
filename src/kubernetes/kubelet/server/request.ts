import { first, type Query } from "../../../core/api/path.ts"
import type { HttpResponse } from "../../../machine/net/http.ts"
import type { KubeletState } from "../kubelet-state.ts"
import type { Worker } from "../pod-workers/state.ts"

/** A request about a container: the segments of its path, and its query. */
export interface ContainerRequest {
  readonly namespace: string
  readonly pod: string
  readonly container: string
  readonly query: Query
}

/** The worker of the requested Pod, unless the Pod has been deleted. */
export const podOf = ({ pods }: KubeletState, { namespace, pod: name }: ContainerRequest): Worker | undefined =>
  pods.workers
    .values()
    .find(({ pod: { metadata }, deleted }) => !deleted && metadata.name === name && metadata.namespace === namespace)

export const isSet = ({ query }: ContainerRequest, name: string): boolean => first(query, name) === "true"

export const plainText = (status: number, body: string): HttpResponse =>
  Object.freeze({ status, headers: Object.freeze({ "content-type": "text/plain" }), body })

/** The response that opens a bidirectional stream. */
export const switchingProtocols: HttpResponse = Object.freeze({ status: 101, headers: Object.freeze({}), body: "" })
