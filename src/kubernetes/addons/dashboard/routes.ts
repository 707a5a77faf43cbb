// What the dashboard does for each request: the API calls that it needs, and the page that their results make.
import { textAt } from "../../../core/base/json-path.ts"
import type { RequestOptions } from "../../client/api-client.ts"
import { http, parameterOf, splitTarget } from "../../../machine/containers/programs/servers/handler.ts"
import { statusLine, type WebRequest, type WebResponse } from "../../../machine/net/web.ts"
import { failurePage, messageOf, overviewPage, signInPage, type ApiResult } from "./pages.ts"
import { deployments, sections } from "./sections.ts"
import { styleSheet } from "./style.ts"

export interface ApiCalls {
  readonly token: string
  readonly requests: readonly RequestOptions[]
  readonly respond: (results: readonly ApiResult[]) => WebResponse
}

/** The cookie's value after "Skip". The dashboard's own token never leaves its Pod. */
const skipped = "skip"

const whoAmI: RequestOptions = {
  method: "POST",
  path: "/apis/authentication.k8s.io/v1/selfsubjectreviews",
  body: { apiVersion: "authentication.k8s.io/v1", kind: "SelfSubjectReview" },
}

export const userIn = ({ body }: ApiResult): string => textAt(body, "status", "userInfo", "username")

const html = (status: number, body: string): WebResponse =>
  http(status, body, { "content-type": "text/html; charset=utf-8", "cache-control": "no-store" })

/** The cookie has no Path, so it applies to whichever prefix a proxy serves the dashboard under. */
const withSession = (session: string): WebResponse =>
  http(303, "", {
    location: "/",
    "set-cookie": `session=${session}; HttpOnly; SameSite=Strict${session ? "" : "; Max-Age=0"}`,
  })

const isName = (text: string): boolean => /^[a-z\d]([a-z\d.-]{0,251}[a-z\d])?$/.test(text)
const isToken = (text: string): boolean => /^[\w.~+/=-]{1,4000}$/.test(text)

/** `ownToken` is set only if users may skip the sign-in. */
export function route(request: WebRequest, ownToken: string | undefined): WebResponse | ApiCalls {
  const [path, query] = splitTarget(request.path)
  const action = `${request.method ?? "GET"} ${path}`
  const field = (name: string): string => parameterOf(request.body ?? query, name).trim()
  const signIn = (status: number, error = ""): WebResponse => html(status, signInPage(error, ownToken !== undefined))
  const refusal = (result: ApiResult): WebResponse =>
    result.status === 401
      ? signIn(
          401,
          "The API server does not accept this token. It may be incomplete or expired, or its ServiceAccount is gone.",
        )
      : signIn(502, `The API server could not be asked: ${messageOf(result)}`)

  if (action === "GET /healthz") return http(200, "ok\n")
  if (action === "GET /style.css")
    return http(200, styleSheet, { "content-type": "text/css", "cache-control": "max-age=3600" })
  if (action === "POST /sign-out") return withSession("")
  if (action === "POST /skip" && ownToken !== undefined) return withSession(skipped)
  if (action === "POST /sign-in") {
    const token = field("token").replaceAll(/\s/g, "")
    if (!isToken(token)) return signIn(400, "That is not a bearer token.")
    return {
      token,
      requests: [whoAmI],
      respond: ([review = noResult]) => (userIn(review) ? withSession(token) : refusal(review)),
    }
  }
  if (action !== "GET /" && action !== "POST /scale") return html(404, failurePage("Not found", action, ""))

  const session = /(?:^|; *)session=([^;]+)/.exec(request.headers?.["cookie"] ?? "")?.[1]
  const token = session === skipped ? ownToken : session
  if (!token) return signIn(action === "GET /" ? 200 : 401)
  const namespace = field("namespace") || "default"
  if (!isName(namespace))
    return html(400, failurePage("Invalid namespace", `"${namespace}" cannot be a namespace's name.`, ""))
  if (action === "POST /scale") return scale(token, namespace, field("name"), field("replicas"))
  const paths = ["/api/v1/namespaces", ...sections.map((section) => section.path(namespace))]
  return {
    token,
    requests: [whoAmI, ...paths.map((each) => ({ method: "GET", path: each }) as const)],
    respond: ([review = noResult, namespaces = noResult, ...lists]) =>
      userIn(review)
        ? html(200, overviewPage({ user: userIn(review), namespace, namespaces, lists }))
        : refusal(review),
  }
}

const noResult: ApiResult = { status: 0, body: {} }

function scale(token: string, namespace: string, name: string, replicas: string): WebResponse | ApiCalls {
  if (!isName(name) || !/^\d{1,6}$/.test(replicas))
    return html(400, failurePage("Not scaled", "Give a Deployment's name and a number of replicas.", namespace))
  const path = `${deployments.path(namespace)}/${name}/scale`
  const body = { spec: { replicas: Number(replicas) } }
  return {
    token,
    requests: [{ method: "PATCH", path, body, contentType: "application/merge-patch+json" }],
    respond([result = noResult]) {
      if (result.status === 200) return http(303, "", { location: `/?namespace=${namespace}` })
      const status = result.status || 502
      return html(status, failurePage(`Not scaled: ${statusLine(status)}`, messageOf(result), namespace))
    },
  }
}
