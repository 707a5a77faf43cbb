import type { EndpointView } from "../../../worker/protocol/protocol.ts"

/** Terminating Pods do not count, because one on a dead machine can stay forever. */
export function countEndpoints(endpoints: readonly EndpointView[]): { readonly ready: number; readonly all: number } {
  const staying = endpoints.filter(({ terminating }) => !terminating)
  return { ready: staying.filter(({ ready }) => ready).length, all: staying.length }
}
