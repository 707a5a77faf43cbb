// The method and body of users' requests. The page loads this file, so it imports nothing from the engine.

export const methods = ["GET", "HEAD", "POST", "PUT", "PATCH", "DELETE"] as const
export type Method = (typeof methods)[number]

export const bodyLengthMax = 2_000

export interface RequestContent {
  /** Default: GET, or POST with a body, as with `curl -d`. */
  readonly method?: Method
  /** At most {@link bodyLengthMax} characters, and only for a method that {@link takesBody}. */
  readonly body?: string
}

export const methodOf = ({ method, body }: RequestContent): Method => method ?? (body === undefined ? "GET" : "POST")

export const takesBody = (method: string): boolean => method === "POST" || method === "PUT" || method === "PATCH"

/** A flow's target as it is named to the learner: "web", or "POST vote". */
export function targetWithMethod(flow: RequestContent & { readonly target: string }): string {
  const method = methodOf(flow)
  return method === "GET" ? flow.target : `${method} ${flow.target}`
}
