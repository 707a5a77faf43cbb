// Requests that did not reach the API server or that it did not allow, as client-go logs them.
import { goQuote } from "../../core/api/go-text.ts"
import { textAt } from "../../core/base/json-path.ts"
import { isObject } from "../../core/base/json.ts"
import { structured } from "../../machine/config/klog.ts"
import type { HttpRequest, HttpResponse } from "../../machine/net/http.ts"

export interface RequestFailure {
  /** The name of the requester. */
  readonly requester: string
  readonly method: HttpRequest["method"]
  /** The network's error, or the server's message. */
  readonly message: string
  /** For a network error: the request URL. */
  readonly url?: string
}

/** The message of a 401, or of a 403 from an authorizer. A 403 from admission is about the object, not the client. */
export function denialIn({ status, body }: HttpResponse): string | undefined {
  if (status === 401) return "Unauthorized"
  const message = status === 403 && isObject(body) ? textAt(body, "message") : ""
  return message.includes('" cannot ') ? message : undefined
}

export const failureText = ({ method, message, url }: RequestFailure): string =>
  url === undefined ? message : `${method.charAt(0)}${method.slice(1).toLowerCase()} ${goQuote(url)}: ${message}`

export function failureLine(failure: RequestFailure): string {
  const err = failureText(failure)
  const isRead = failure.method === "GET"
  if (failure.requester === "leader-election")
    return structured("leaderelection.go:452", isRead ? "Error retrieving lease lock" : "Failed to update lease", {
      err,
    })
  return isRead
    ? structured("reflector.go:227", "Failed to watch", { err })
    : structured("runtime.go:221", "Unhandled Error", { err })
}
