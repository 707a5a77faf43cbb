import { formatMicroTime, instant } from "../../../core/base/instant.ts"
import { draftOf } from "../../../core/api/draft.ts"
import { fieldsOf } from "../../../core/api/meta.ts"
import { hashString } from "../../../core/base/hash.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import { millis, plus, seconds, type Micros } from "../../../core/base/time.ts"
import type { Context } from "../../../core/sim/types.ts"
import type { ApiDriver } from "../driver.ts"
import type { ApiServerState } from "../state.ts"
import { submitLoopback } from "../submit.ts"

// Each API server reports that it is alive through its own Lease (KEP-1965). The Lease is valid for an hour and renewed
// every 10 s, plus up to 4 % jitter.

const renewEvery = seconds(10)
const jitterMicros = Math.floor(renewEvery / 25)
const backoffFirst = millis(200)
const backoffMax = seconds(7)
const leaseSeconds = 3_600
const collection = "/apis/coordination.k8s.io/v1/namespaces/kube-system/leases"

export const identityTask = "identity"
const identityTimer = "identity"

/**
 * The name of a server's identity Lease: "apiserver-" and 26 characters hashed from the host name. Upstream derives
 * them from the host name's SHA-256.
 */
export function identityOf(hostName: string): string {
  const letters = "abcdefghijklmnopqrstuvwxyz234567"
  let text = ""
  for (let i = 0; i < 26; i++) text += letters[hashString(`${i}/${hostName}`) & 31]
  return `apiserver-${text}`
}

/** Takes the next step: delete the Lease of a previous process, create a new one, then keep renewing it. */
export function nextIdentityStep(driver: ApiDriver, state: ApiServerState, context: Context): void {
  const { upkeep } = state
  const own = `${collection}/${upkeep.identity}`
  if (upkeep.step === "none") upkeep.step = "release"
  if (upkeep.step === "release")
    return submitLoopback(driver, state, context, identityTask, { method: "DELETE", path: own })
  const old = state.caches["/registry/leases/"]?.objects.get(`/registry/leases/kube-system/${upkeep.identity}`)
  if (upkeep.step === "renew" && old) {
    const lease = draftOf(old)
    const fields = fieldsOf(lease)
    fields["spec"] = { ...(fields["spec"] as JsonObject), ...spec(state, context) }
    return submitLoopback(driver, state, context, identityTask, {
      method: "PUT",
      path: own,
      body: lease,
    })
  }
  upkeep.step = "create"
  submitLoopback(driver, state, context, identityTask, {
    method: "POST",
    path: collection,
    body: newLease(state, context),
  })
}

export function onIdentityResponse(driver: ApiDriver, state: ApiServerState, context: Context, code: number): void {
  const { upkeep } = state
  if (upkeep.step === "release") {
    upkeep.step = "create"
    return nextIdentityStep(driver, state, context)
  }
  const done = code < 300 || code === 409
  upkeep.failures = done ? 0 : upkeep.failures + 1
  const wait =
    done || upkeep.step === "renew"
      ? renewEvery + context.draw("identity", jitterMicros)
      : Math.min(backoffMax, backoffFirst * (1 << Math.min(upkeep.failures - 1, 10)))
  if (done) upkeep.step = "renew"
  context.backgroundTimer(identityTimer, plus(context.now, wait as Micros), { type: "apiserver/identity" })
}

const spec = ({ upkeep }: ApiServerState, context: Context): JsonObject => ({
  holderIdentity: upkeep.holder,
  leaseDurationSeconds: leaseSeconds,
  renewTime: formatMicroTime(instant(context.epochMicros + context.now)),
})

function newLease(state: ApiServerState, context: Context): JsonObject {
  return {
    apiVersion: "coordination.k8s.io/v1",
    kind: "Lease",
    metadata: {
      name: state.upkeep.identity,
      namespace: "kube-system",
      labels: { "apiserver.kubernetes.io/identity": "kube-apiserver", "kubernetes.io/hostname": context.hostName },
      annotations: { "kubernetes.io/peer-advertise-address": state.config.advertiseAddress },
    },
    spec: spec(state, context),
  }
}
