// A kubelet without a kubeconfig trades its bootstrap credentials for a client certificate, before it does anything else.
// https://kubernetes.io/docs/reference/access-authn-authz/kubelet-tls-bootstrapping/
import { encodeRequest } from "../../core/api/x509/certificates.ts"
import { newKey, readKey } from "../../core/api/x509/pki.ts"
import { base64, bytesIn } from "../../core/base/base64.ts"
import { listAt, nameOf, textAt } from "../../core/base/json-path.ts"
import { isObject, type JsonObject } from "../../core/base/json.ts"
import { millis, plus, seconds, type Micros } from "../../core/base/time.ts"
import { sendRequest, requester, switchToCertificate, type ApiReply } from "../client/api-client.ts"
import { structured } from "../../machine/config/klog.ts"
import { kubeletCredentialFiles } from "../../machine/config/kubeadm/kubeconfigs.ts"
import type { Context } from "../../core/sim/types.ts"
import { log } from "./journal.ts"
import { okBody, type KubeletState, type PendingCertificate, type TlsBootstrap } from "./kubelet-state.ts"
import type { KubeletConfig } from "./node-status/node-status.ts"

export const bootstrapTag = "tls-bootstrap"

const requestsPath = "/apis/certificates.k8s.io/v1/certificatesigningrequests"
/** The real kubelet watches its request. This one polls, less and less often. */
const pollFirst = millis(100)
const pollMax = seconds(8)

/**
 * The settings from the bootstrap kubeconfig; undefined if there is none, or if the kubelet already has its own
 * kubeconfig.
 */
export function pendingBootstrap(
  context: Context,
  { bootstraps, credentials }: KubeletConfig,
): TlsBootstrap | undefined {
  if (!bootstraps || !credentials) return undefined
  return {
    server: credentials.url,
    authority: credentials.tls.authority ?? "",
    token: credentials.token ?? "",
    key: newKey(`${context.hostName}/${context.draw("client key", 2 ** 30)}`),
    request: "",
    polls: 0,
  }
}

/** Creates the CertificateSigningRequest, or reads it again. */
export function pollBootstrap(state: KubeletState, context: Context, bootstrap: TlsBootstrap): void {
  const { token } = bootstrap
  const own = requester({
    name: "kubelet-bootstrap",
    program: "kubelet",
    // Without a token, the kubelet is the user of the bootstrap kubeconfig's certificate.
    ...(token === "" ? { user: state.requester.user } : { user: { name: "", groups: [] }, token }),
    qps: 5,
    burst: 10,
  })
  sendRequest(context, state.net, state.client, own, certificateCall(context, bootstrap), bootstrapTag)
}

/** With `altNames`, the request is for a serving certificate. */
export const certificateCall = (
  { hostName }: Context,
  { key, request }: PendingCertificate,
  altNames: readonly string[] = [],
) =>
  request === ""
    ? ({ method: "POST", path: requestsPath, body: signingRequest(hostName, key, altNames) } as const)
    : ({ method: "GET", path: `${requestsPath}/${request}` } as const)

function signingRequest(node: string, key: string, altNames: readonly string[]): JsonObject {
  const isServing = altNames.length > 0
  const subject = [
    ["O", "system:nodes"],
    ["CN", `system:node:${node}`],
  ] as const
  return {
    apiVersion: "certificates.k8s.io/v1",
    kind: "CertificateSigningRequest",
    metadata: { generateName: "csr-" },
    spec: {
      request: base64(encodeRequest({ subject, publicKey: readKey(key) ?? "", altNames })),
      signerName: isServing ? "kubernetes.io/kubelet-serving" : "kubernetes.io/kube-apiserver-client-kubelet",
      usages: ["digital signature", isServing ? "server auth" : "client auth"],
    },
  }
}

/**
 * Handles a response about the CertificateSigningRequest. The `kubelet/begin` timer then continues startup or retries.
 */
export function onBootstrapResponse(
  state: KubeletState,
  context: Context,
  bootstrap: TlsBootstrap,
  event: ApiReply,
): void {
  const body = okBody(event)
  const request = isObject(body) ? body : undefined
  const certificate = bytesIn(textAt(request, "status", "certificate"))
  if (certificate !== "") {
    const files = kubeletCredentialFiles(bootstrap.server, bootstrap.authority, { certificate, key: bootstrap.key })
    for (const [path, text] of Object.entries(files)) context.disk.write(path, text)
    state.bootstrap = undefined
    switchToCertificate(context, state.net, state.client, certificate)
    return context.disk.sync({ type: "kubelet/begin" })
  }
  const hasFailed = logFailure(context, request, event)
  state.bootstrap = Object.freeze({
    ...bootstrap,
    request: hasFailed ? "" : nameOf(request),
    polls: bootstrap.polls + 1,
  })
  const wait = Math.min(pollMax, pollFirst * (1 << Math.min(bootstrap.polls, 10))) as Micros
  context.timer("kubelet/begin", plus(context.now, wait), { type: "kubelet/begin" })
}

/** Logs a request that was refused or could not be made, and returns whether a new one is needed. */
export function logFailure(context: Context, request: JsonObject | undefined, event: ApiReply): boolean {
  const refusal = listAt(request, "status", "conditions").find(({ type }) => type === "Denied" || type === "Failed")
  if (request && !refusal) return false
  const err = refusal
    ? `certificate signing request is ${textAt(refusal, "type").toLowerCase()}, reason: ${textAt(refusal, "reason")}, message: ${textAt(refusal, "message")}`
    : `cannot create certificate signing request: ${errorOf(event)}`
  const message = "Failed while requesting a signed certificate from the control plane"
  log(context, "E", structured("certificate_manager.go:596", message, { err }))
  return true
}

function errorOf(event: ApiReply): string {
  if (event.type === "failed") return event.error.message
  return event.type === "answer" && isObject(event.response.body) ? textAt(event.response.body, "message") : ""
}
