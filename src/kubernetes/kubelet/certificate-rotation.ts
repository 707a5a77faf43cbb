// A kubelet uses its client certificate to request the next one, after 70 to 90 percent of its lifetime.
// https://kubernetes.io/docs/tasks/tls/certificate-rotation/
import { newKey, readCertificate } from "../../core/api/x509/pki.ts"
import { bytesIn } from "../../core/base/base64.ts"
import { nameOf, textAt } from "../../core/base/json-path.ts"
import { isObject } from "../../core/base/json.ts"
import { minutes, plus, seconds, type Micros } from "../../core/base/time.ts"
import { sendRequest, switchToCertificate, type ApiReply } from "../client/api-client.ts"
import { structured } from "../../machine/config/klog.ts"
import { kubeletClientPath } from "../../machine/config/kubeadm/kubeconfigs.ts"
import type { Context } from "../../core/sim/types.ts"
import { log } from "./journal.ts"
import { okBody, type KubeletState } from "./kubelet-state.ts"
import { certificateCall, logFailure } from "./tls-bootstrap.ts"

export const rotationTag = "certificate-rotation"

const earliestShare = 0.7
const jitterPercent = 20
/** kubeadm's certificates last a year. They get no timer, because no cluster here runs that long. */
const horizon = minutes(90 * 24 * 60)
/** The real kubelet watches its request. This one polls. */
const pollPeriod = seconds(5)

const turnAt = (context: Context, at: Micros): void => context.timer("kubelet/rotate", at, { type: "kubelet/rotate" })

export function scheduleRotation({ config, client }: KubeletState, context: Context): void {
  const current = config.rotatesCertificate ? readCertificate(client.identity?.tls.certificate ?? "") : undefined
  if (!current) return
  const lifetime = current.notAfter - current.notBefore
  const earliest = current.notBefore - context.epochMicros + lifetime * earliestShare
  if (earliest - context.now > horizon) return
  const deadline = Math.floor(earliest + (lifetime * context.draw("rotation jitter", jitterPercent)) / 100)
  turnAt(context, Math.max(deadline, plus(context.now, pollPeriod)) as Micros)
}

/** Creates the CertificateSigningRequest, or reads it again. */
export function pollRotation(state: KubeletState, context: Context): void {
  state.rotation ??= Object.freeze({
    key: newKey(`${context.hostName}/${context.draw("client key", 2 ** 30)}`),
    request: "",
  })
  sendRequest(context, state.net, state.client, state.requester, certificateCall(context, state.rotation), rotationTag)
}

export function onRotationResponse(state: KubeletState, context: Context, event: ApiReply): void {
  const { rotation } = state
  if (!rotation) return
  const body = okBody(event)
  const request = isObject(body) ? body : undefined
  const certificate = bytesIn(textAt(request, "status", "certificate"))
  if (certificate === "") {
    const hasFailed = logFailure(context, request, event)
    state.rotation = Object.freeze({ ...rotation, request: hasFailed ? "" : nameOf(request) })
    return turnAt(context, plus(context.now, pollPeriod))
  }
  context.disk.write(kubeletClientPath, certificate + rotation.key)
  context.disk.sync({ type: "kubelet/rotated" })
  state.rotation = undefined
  const message = "Certificate rotation detected, shutting down client connections to start using new credentials"
  log(context, "I", structured("transport.go:147", message, {}))
  switchToCertificate(context, state.net, state.client, certificate)
  scheduleRotation(state, context)
}
