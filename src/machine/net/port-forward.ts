import type { PortPayload, PortResult } from "./exchange.ts"

/** A client's message on a `portforward` stream: one request to a port of the Pod. The client chooses `id`. */
export interface Forward {
  readonly type: "forward"
  readonly id: number
  readonly port: number
  readonly request: PortPayload
}

/** The kubelet's reply: the container's response, or why the port could not be reached. */
export type Forwarded =
  | { readonly type: "forwarded"; readonly id: number; readonly result: PortResult }
  | { readonly type: "forward failed"; readonly id: number; readonly message: string }
