// The kubelet's serving certificate: one that it is given, one that it requests from the cluster, or its own.
// https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-certs/#kubelet-serving-certs
import { issue, keyPairError, newAuthority, newKey, readCertificate, yearMicros } from "../../../core/api/x509/pki.ts"
import { bytesIn } from "../../../core/base/base64.ts"
import { instant } from "../../../core/base/instant.ts"
import { nameOf, textAt } from "../../../core/base/json-path.ts"
import { isObject } from "../../../core/base/json.ts"
import { plus, seconds } from "../../../core/base/time.ts"
import { sendRequest, type ApiReply } from "../../client/api-client.ts"
import { serveTls } from "../../../machine/net/sockets.ts"
import type { Context } from "../../../core/sim/types.ts"
import { okBody, type KubeletState } from "../kubelet-state.ts"
import { certificateCall, logFailure } from "../tls-bootstrap.ts"
import { kubeletPort } from "./state.ts"

declare module "../../../core/sim/types.ts" {
  interface Messages {
    servingCertificate: { readonly type: `kubelet/${typeof servingTag}` }
  }
}

export const servingTag = "serving-certificate"

const selfSigned = { certificate: "/var/lib/kubelet/pki/kubelet.crt", key: "/var/lib/kubelet/pki/kubelet.key" }
const issuedPath = "/var/lib/kubelet/pki/kubelet-server-current.pem"
/** The real kubelet watches its request. This one polls. */
const pollPeriod = seconds(5)

const serve = ({ net }: KubeletState, certificate: string): void => serveTls(net, kubeletPort, { certificate })

function textOf({ disk }: Context, path: string): string {
  const entry = disk.read(path)
  return typeof entry === "string" ? entry : ""
}

const pollLater = (context: Context): void =>
  context.timer(`kubelet/${servingTag}`, plus(context.now, pollPeriod), { type: `kubelet/${servingTag}` })

/** Until a requested certificate has been issued, every handshake fails. */
export function loadServingCertificate(state: KubeletState, context: Context): void {
  const settings = state.config.serving
  if (!settings) return
  if (settings.given) return serve(state, settings.given.certificate)
  if (!settings.requestsCertificate) return serve(state, ownCertificate(context))
  const stored = textOf(context, issuedPath)
  if ((readCertificate(stored)?.notAfter ?? 0) > context.epochMicros + context.now) return serve(state, stored)
  serve(state, "")
  const key = newKey(`${context.hostName}/serving/${context.now}`)
  state.server.pendingCertificate = Object.freeze({ key, request: "" })
  pollLater(context)
}

/** Signed by a CA that is made up for it and then forgotten. Upstream: GenerateSelfSignedCertKey. */
function ownCertificate(context: Context): string {
  const stored = { certificate: textOf(context, selfSigned.certificate), key: textOf(context, selfSigned.key) }
  if (stored.certificate !== "" && keyPairError(stored) === undefined) return stored.certificate
  const { hostName, disk } = context
  const unixTime = Math.floor((context.epochMicros + context.now) / seconds(1))
  const issuance = { now: instant(seconds(unixTime)), validityMicros: yearMicros }
  const authority = newAuthority(`${hostName}-ca@${unixTime}`, { ...issuance, seed: `${hostName}-ca@${unixTime}` })
  const commonName = `${hostName}@${unixTime}`
  const profile = { commonName, usages: ["server auth"], altNames: [hostName] } as const
  const { certificate, key } = issue(profile, authority, { ...issuance, seed: commonName })
  const chain = certificate + authority.certificate
  disk.write(selfSigned.certificate, chain)
  disk.write(selfSigned.key, key)
  return chain
}

/** Creates the CertificateSigningRequest, or reads it again. No built-in controller approves it. */
export function pollServingCertificate(state: KubeletState, context: Context): void {
  const pending = state.server.pendingCertificate
  if (!pending) return
  if (state.bootstrap) return pollLater(context)
  const call = certificateCall(context, pending, [context.hostName, state.config.address])
  sendRequest(context, state.net, state.client, state.requester, call, servingTag)
}

export function onServingResponse(state: KubeletState, context: Context, event: ApiReply): void {
  const pending = state.server.pendingCertificate
  if (!pending) return
  const body = okBody(event)
  const request = isObject(body) ? body : undefined
  const certificate = bytesIn(textAt(request, "status", "certificate"))
  if (certificate === "") {
    const hasFailed = logFailure(context, request, event)
    state.server.pendingCertificate = Object.freeze({ ...pending, request: hasFailed ? "" : nameOf(request) })
    return pollLater(context)
  }
  context.disk.write(issuedPath, certificate + pending.key)
  context.disk.sync({ type: "kubelet/rotated" })
  state.server.pendingCertificate = undefined
  serve(state, certificate)
}
