// agnhost webhook: the admission webhooks that Kubernetes' own tests register, one for each path.
import { base64 } from "../../../../core/base/base64.ts"
import { textAt } from "../../../../core/base/json-path.ts"
import { isObject, type Json, type JsonObject } from "../../../../core/base/json.ts"
import { seconds } from "../../../../core/base/time.ts"
import type { WebResponse } from "../../../net/web.ts"
import { http, splitTarget, type Handler, type IncomingHttp } from "../servers/handler.ts"
import { reviewIn } from "../webhook-server.ts"
import { handshake, listen } from "./tls-server.ts"
import { flagsOf } from "./flags.ts"

/** The response to an AdmissionRequest; undefined if it never comes. */
type Review = (request: JsonObject, sidecarImage: string) => JsonObject | undefined

const testKey = "webhook-e2e-test"
const slowPath = "/always-allow-delay-5s"

const allowed = { allowed: true }
const denied = (status: JsonObject): JsonObject => ({ allowed: false, status })
const adding = (path: string, value: Json): JsonObject => ({
  ...allowed,
  patchType: "JSONPatch",
  patch: base64(JSON.stringify([{ op: "add", path, value }])),
})

const labelOf = (request: JsonObject, key: string): string => textAt(request, "object", "metadata", "labels", key)

const partOf = ({ object }: JsonObject, part: string, field: string): Json | undefined => {
  const fields = isObject(object) ? object[part] : undefined
  return isObject(fields) ? fields[field] : undefined
}

function containerNames(request: JsonObject, list: string): readonly string[] {
  const containers = partOf(request, "spec", list)
  return Array.isArray(containers) ? containers.filter(isObject).map((container) => textAt(container, "name")) : []
}

const addLabel: Review = (request) => {
  if (labelOf(request, "added-label") === "yes") return allowed
  return partOf(request, "metadata", "labels")
    ? adding("/metadata/labels/added-label", "yes")
    : adding("/metadata/labels", { "added-label": "yes" })
}

const validateData =
  (kind: string, unwanted: string): Review =>
  (request) => {
    const isDelete = request["operation"] === "DELETE"
    const value = textAt(request, isDelete ? "oldObject" : "object", "data", testKey)
    if (isDelete && value === "webhook-nondeletable")
      return denied({ reason: `the ${kind} cannot be deleted because it contains unwanted key and value` })
    return !isDelete && value === "webhook-disallow"
      ? denied({ reason: `the ${kind} contains unwanted ${unwanted}` })
      : allowed
  }

/** Each call adds one stage, which shows the order in which webhooks ran. */
const mutateData: Review = (request) => {
  const has = (key: string): boolean => textAt(request, "object", "data", key) === "yes"
  if (has("mutation-stage-1")) return adding("/data/mutation-stage-2", "yes")
  return has("mutation-start") ? adding("/data/mutation-stage-1", "yes") : allowed
}

const validatePod: Review = (request) => {
  if (labelOf(request, testKey) === "wait-forever") return undefined
  const problems = [
    ...(labelOf(request, testKey) === "webhook-disallow" ? ["label"] : []),
    ...containerNames(request, "containers").flatMap((name) =>
      name.includes("webhook-disallow") ? ["container name"] : [],
    ),
  ]
  const message = problems.map((problem) => `the pod contains unwanted ${problem};`).join(" ")
  return problems.length > 0 ? denied({ message }) : allowed
}

const validateAttach: Review = (request) => {
  const { object } = request
  const isRefused =
    request["name"] === "to-be-attached-pod" &&
    isObject(object) &&
    object["stdin"] === true &&
    object["container"] === "container1"
  return isRefused ? denied({ message: "attaching to pod 'to-be-attached-pod' is not allowed" }) : allowed
}

const addInitContainer: Review = (request) => {
  const name = "webhook-added-init-container"
  const isTarget = textAt(request, "object", "metadata", "name") === "webhook-to-be-mutated"
  return isTarget && !containerNames(request, "initContainers").includes(name)
    ? adding("/spec/initContainers", [{ image: "webhook-added-image", name, resources: {} }])
    : allowed
}

const addSidecar: Review = (request, image) => {
  const name = "webhook-added-sidecar"
  if (image === "")
    return denied({ status: "Failure", message: "No image specified by the sidecar-image parameter", code: 500 })
  return containerNames(request, "containers").includes(name)
    ? allowed
    : adding("/spec/containers/-", { image, name, resources: {} })
}

const reviews: Readonly<Record<string, Review>> = {
  [slowPath]: () => allowed,
  "/always-deny": () => denied({ message: "this webhook denies all requests" }),
  "/add-label": addLabel,
  "/pods": validatePod,
  "/pods/attach": validateAttach,
  "/mutating-pods": addInitContainer,
  "/mutating-pods-sidecar": addSidecar,
  "/configmaps": validateData("configmap", "key and value"),
  "/mutating-configmaps": mutateData,
  "/custom-resource": validateData("custom resource", "data"),
  "/mutating-custom-resource": mutateData,
  "/crd": (request) =>
    labelOf(request, testKey) === "webhook-disallow" ? denied({ message: "the crd contains unwanted label" }) : allowed,
}

interface Delayed {
  readonly request: IncomingHttp
  readonly response: WebResponse
}

export const agnhostWebhook: Handler<{ readonly delayed: number }, Delayed> = {
  start(server) {
    server.memory = { delayed: 0 }
    listen(server)
  },
  handshake,
  http(server, request) {
    const [path] = splitTarget(request.path)
    if (path === "/readyz") return server.respond(request, http(200, "ok"))
    const review = Object.hasOwn(reviews, path) ? reviews[path] : undefined
    if (!review) return server.respond(request, http(404, "404 page not found\n"))
    const admission = reviewIn(request)
    if (!admission) return server.respond(request, http(400, "Request could not be decoded\n"))
    const decision = review(admission, flagsOf("webhook", server.config).text("sidecar-image"))
    if (!decision) return
    const body = {
      kind: "AdmissionReview",
      apiVersion: "admission.k8s.io/v1",
      response: { uid: textAt(admission, "uid"), ...decision },
    }
    const response = http(200, JSON.stringify(body), { "content-type": "application/json" })
    if (path !== slowPath) return server.respond(request, response)
    server.tally({ delayed: server.memory.delayed + 1 })
    server.after(`review/${server.memory.delayed}`, seconds(5), { request, response })
  },
  timer: (server, { request, response }) => server.respond(request, response),
  terminate: (server) => server.exit(2),
}
