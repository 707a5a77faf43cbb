import { evaluateAdmission, type Variables } from "../../../core/api/cel/admission.ts"
import { jsonPatchOf } from "../../../core/api/cel/mutation.ts"
import { base64 } from "../../../core/base/base64.ts"
import { textAt } from "../../../core/base/json-path.ts"
import { isObject, type Json, type JsonObject } from "../../../core/base/json.ts"
import { millis, plus, seconds, type Micros } from "../../../core/base/time.ts"
import { fromJson } from "../../../core/cel/json.ts"
import type { WebRequest, WebResponse } from "../../net/web.ts"
import type { Context, Program } from "../../../core/sim/types.ts"
import {
  respondToRequest,
  exitWith,
  isProcessRequest,
  bindPort,
  writeOutput,
  type ProcessRequest,
  type ProcessConfig,
} from "./contract.ts"
import { newBacklog, type Backlog } from "../resources/backlog.ts"
import { mayServe } from "./request-backlog.ts"
import { goListenError } from "./servers/handler.ts"

/** See the help text in images/webhook.ts. */
export type WebhookSettings = {
  readonly port: number
  readonly validate: string
  readonly message: string
  readonly warning: string
  readonly patch: string
  readonly latencyMillis: number
  readonly hangSeconds: number
}

interface WebhookState {
  readonly config: ProcessConfig & { readonly settings: WebhookSettings }
  readonly startedAt: Micros
  readonly backlog: Backlog
  reviews: number
  /** Set by the faults that make probes fail. */
  failing: boolean
}

interface Reviewed {
  readonly type: "webhook/reviewed"
  readonly ask: ProcessRequest
  readonly response: WebResponse
}

declare module "../../../core/sim/types.ts" {
  interface Messages {
    webhookServer: Reviewed | { readonly type: "webhook/exit" }
  }
}

const cpuMicrosPerRequest = 1_000

/** Answers AdmissionReviews, and logs each decision. */
export const webhookServer: Program<WebhookState, WebhookState["config"]> = {
  name: "webhook-server",
  graceful: true,
  start(context, config) {
    const { port } = config.settings
    const isFree = bindPort(context, config, port)
    writeOutput(context, config, isFree ? `listening on :${port}\n` : goListenError(config, port))
    if (!isFree) context.timer("exit", plus(context.now, 1 as Micros), { type: "webhook/exit" })
    return { config, startedAt: context.now, backlog: newBacklog(config.container), reviews: 0, failing: false }
  },
  handle(state, body, context) {
    if (body.type === "webhook/exit") exitWith(context, state.config, 1)
    else if (body.type === "signal/term") exitWith(context, state.config, 0)
    else if (body.type === "process/impaired") state.failing = body.failing
    else if (body.type === "webhook/reviewed") respondToRequest(context, body.ask, body.response)
    else if (isProcessRequest(body) && mayServe(state.backlog, context, body, cpuMicrosPerRequest))
      answer(state, context, body)
  },
}

const json = (status: number, body: Json): WebResponse => ({
  type: "http",
  status,
  body: JSON.stringify(body),
  headers: { "content-type": "application/json" },
})

function answer(state: WebhookState, context: Context, call: ProcessRequest): void {
  const { config } = state
  if (call.type === "container/exec")
    return respondToRequest(context, call, { type: "missing", file: call.argv[0] ?? "" })
  if (call.type === "container/connect") return respondToRequest(context, call, { type: "connected" })
  if (call.type === "container/health") return respondToRequest(context, call, { type: "unimplemented" })
  if (call.type !== "container/get") return
  const [path] = call.path.split("?")
  if (state.failing) return respondToRequest(context, call, json(503, "unavailable"))
  if (path === "/healthz") return respondToRequest(context, call, json(200, "ok"))
  if (path !== "/validate" && path !== "/mutate") return respondToRequest(context, call, json(404, "not found"))
  const request = reviewIn(call)
  if (!request) return respondToRequest(context, call, json(400, "expected a POST with an AdmissionReview"))

  const { hangSeconds, latencyMillis, warning } = config.settings
  const name = textAt(request, "name") || textAt(request, "object", "metadata", "generateName")
  const target = [textAt(request, "namespace"), name].filter(Boolean).join("/")
  const subject = `${textAt(request, "operation")} ${textAt(request, "kind", "kind")} ${target}`
  if (hangSeconds > 0 && context.now >= state.startedAt + seconds(hangSeconds))
    return writeOutput(context, config, `${subject}: waiting for a free worker\n`)
  const decision = (path === "/mutate" ? mutate : validate)(config.settings, variablesOf(request))
  writeOutput(
    context,
    config,
    `${subject}: ${decision["allowed"] ? (decision["patch"] ? "patched" : "allowed") : "denied"}\n`,
  )
  const response = reviewResponse(request, { ...decision, ...(warning ? { warnings: [warning] } : {}) })
  if (latencyMillis === 0) return respondToRequest(context, call, response)
  const reviewed: Reviewed = { type: "webhook/reviewed", ask: call, response }
  context.timer(`review/${++state.reviews}`, plus(context.now, millis(latencyMillis)), reviewed)
}

/** The AdmissionReview that answers a request with a decision. */
export const reviewResponse = (request: JsonObject, decision: JsonObject): WebResponse =>
  json(200, {
    kind: "AdmissionReview",
    apiVersion: "admission.k8s.io/v1",
    response: { uid: textAt(request, "uid"), ...decision },
  })

export const conversionResponse = (request: JsonObject, outcome: JsonObject): WebResponse =>
  json(200, {
    kind: "ConversionReview",
    apiVersion: "apiextensions.k8s.io/v1",
    response: { uid: textAt(request, "uid"), ...outcome },
  })

/** The request of the AdmissionReview or ConversionReview in a body. */
export function reviewIn({ body = "" }: WebRequest): JsonObject | undefined {
  try {
    const review = JSON.parse(body) as Json
    return isObject(review) && isObject(review["request"]) ? review["request"] : undefined
  } catch {
    return undefined
  }
}

const variablesOf =
  (request: JsonObject): Variables =>
  (name) => {
    if (name === "request") return fromJson(request, "dyn")
    return name === "object" || name === "oldObject" ? fromJson(request[name] ?? null, "dyn") : undefined
  }

const denied = (message: string): JsonObject => ({
  allowed: false,
  status: { code: 403, reason: "Forbidden", message },
})

function validate(settings: WebhookSettings, variables: Variables): JsonObject {
  const result = evaluateAdmission(settings.validate, variables)
  if ("error" in result) return denied(`VALIDATE failed: ${result.error}`)
  return result.value === true ? { allowed: true } : denied(settings.message)
}

function mutate(settings: WebhookSettings, variables: Variables): JsonObject {
  const patch = jsonPatchOf(settings.patch, variables)
  if (!patch.ok) return denied(`PATCH failed: ${patch.error}`)
  if (patch.value.length === 0) return { allowed: true }
  return { allowed: true, patchType: "JSONPatch", patch: base64(JSON.stringify(patch.value)) }
}
