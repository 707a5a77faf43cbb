import type { Micros } from "../../core/base/time.ts"
import type { RequestInfo } from "../../core/api/path.ts"
import type { Handle } from "../../machine/net/rpc.ts"
import type { HttpRequest, User } from "../../machine/net/http.ts"
import type { EventId } from "../../core/sim/types.ts"
import type { RequestStep } from "./access/steps.ts"
import type { AuditRule } from "./audit-log/policy.ts"

/** What is known of an audited request from the start. */
interface Audited {
  readonly rule: AuditRule
  readonly id: string
  /** The authenticated user, before impersonation. Null if authentication failed. */
  readonly caller: User | null
  readonly sourceIp: string
}

/** The source of a request, and the data for its audit entry. */
export interface Origin {
  /** The client's stream. Null for a loopback request, which the server sends to itself. */
  readonly stream: Handle | null
  /** The background task that sent a loopback request. */
  readonly task: string
  readonly at: Micros
  readonly request: HttpRequest
  readonly info: RequestInfo
  readonly limit: "reading" | "writing" | "none"
  readonly revisions: readonly number[]
  readonly steps: readonly RequestStep[]
  /** The simulation event that delivered the request, or that triggered a loopback request. */
  readonly cause: EventId
  /** Set if the audit policy selects the request. */
  readonly audited?: Audited
}

/** The name prefix of tasks that reconcile a CustomResourceDefinition. */
export const definitionTask = "definition/"

/** A request that the server sends to itself. */
export type LoopbackRequest = Pick<HttpRequest, "method" | "path" | "body"> & Partial<Pick<HttpRequest, "headers">>
