import { generatedName, suffixes } from "../../../core/api/generated-name.ts"
import type { ServiceAccount } from "../../../core/api/kinds/core/service-account.ts"
import type { Container, Pod, PodSpec, Volume } from "../../../core/api/kinds/core/pod/types.ts"
import type { Status } from "../../../core/api/meta.ts"
import { secretsOf } from "../../../core/api/rules/pod-references.ts"
import { isFailure } from "../../../core/api/status.ts"
import { millis, plus, type Micros } from "../../../core/base/time.ts"
import { cached, type RequestFlow } from "../server-calls.ts"
import { readStored } from "../lookup.ts"
import { registryRoot } from "../resources.ts"
import { isPodWrite, refuse, type AdmissionPlugin } from "./plugin.ts"

const defaultAccount = "default"
const volumePrefix = "kube-api-access-"
const mountPath = "/var/run/secrets/kubernetes.io/serviceaccount"
const mirrorAnnotation = "kubernetes.io/config.mirror"
/**
 * The lifetime of the injected token: an hour and seven seconds. Kubernetes uses this odd value to distinguish injected
 * tokens from explicitly requested ones.
 */
const tokenSeconds = 3_607

/**
 * Assigns each new Pod, except a mirror Pod, a ServiceAccount of its namespace, which must exist. Adds a token volume
 * unless automounting is disabled, and the account's pull secrets if the Pod has none. An account's list of mountable
 * secrets, deprecated since 1.32, is not enforced.
 * https://kubernetes.io/docs/reference/access-authn-authz/service-accounts-admin/#serviceaccount-admission-controller
 */
export const serviceAccount: AdmissionPlugin = {
  name: "ServiceAccount",
  handles: (attributes) => attributes.operation === "CREATE" && isPodWrite(attributes),
  *mutate(attributes) {
    const pod = attributes.object as Pod
    if (pod.metadata.annotations?.[mirrorAnnotation] !== undefined) {
      const why = mirrorPodError(pod.spec)
      return why === undefined ? undefined : refuse(attributes, why)
    }
    const name = (pod.spec.serviceAccountName ||= defaultAccount)
    pod.spec.serviceAccount = name
    const account = yield* findAccount(attributes.namespace, name)
    if (isFailure(account)) return account
    if (!account)
      return refuse(
        attributes,
        `error looking up service account ${attributes.namespace}/${name}: serviceaccount "${name}" not found`,
      )
    if (pod.spec.automountServiceAccountToken ?? account.automountServiceAccountToken ?? true)
      yield* mountToken(pod.spec)
    if (!pod.spec.imagePullSecrets?.length && account.imagePullSecrets?.length)
      pod.spec.imagePullSecrets = account.imagePullSecrets.map(({ name: secret }) => ({ name: secret ?? "" }))
    return undefined
  },
}

/**
 * Maximum attempts to read the `default` ServiceAccount. In a new namespace, the ServiceAccount controller may not have
 * created it yet.
 */
const attemptsMax = 10
const pauseMin = millis(100)

function* findAccount(namespace: string, name: string): RequestFlow<ServiceAccount | Status | undefined> {
  const key = `${registryRoot}serviceaccounts/${namespace}/${name}`
  const known = yield* cached(key)
  if (known) return known as ServiceAccount
  let pause: Micros | undefined
  for (let attempts = 1; ; attempts++) {
    const found = yield* readStored(key)
    if (found || name !== defaultAccount || attempts === attemptsMax)
      return found as ServiceAccount | Status | undefined
    pause ??= plus(pauseMin, (yield { type: "draw", purpose: "service account", below: pauseMin }) as Micros)
    yield { type: "sleep", micros: pause }
  }
}

/** Mounts the token volume in each container that has no mount at the token path. */
function* mountToken(spec: PodSpec): RequestFlow<void> {
  const own = spec.volumes?.find(({ name }) => name.startsWith(volumePrefix))?.name
  const without = [...(spec.initContainers ?? []), ...(spec.containers ?? [])].filter(
    (container) => !container.volumeMounts?.some((mount) => mount.mountPath === mountPath),
  )
  if (without.length === 0) return
  const name =
    own ?? generatedName(volumePrefix, (yield { type: "draw", purpose: "token volume", below: suffixes }) as number)
  for (const container of without as Container[])
    container.volumeMounts = [...(container.volumeMounts ?? []), { name, readOnly: true, mountPath }]
  if (own === undefined) spec.volumes = [...(spec.volumes ?? []), tokenVolume(name)]
}

const tokenVolume = (name: string): Volume => ({
  name,
  projected: {
    sources: [
      { serviceAccountToken: { expirationSeconds: tokenSeconds, path: "token" } },
      { configMap: { name: "kube-root-ca.crt", items: [{ key: "ca.crt", path: "ca.crt" }] } },
      {
        downwardAPI: {
          items: [{ path: "namespace", fieldRef: { apiVersion: "v1", fieldPath: "metadata.namespace" } }],
        },
      },
    ],
    defaultMode: 0o644,
  },
})

/**
 * Why a mirror Pod is invalid, or undefined if it is valid. It only represents a static Pod, so it may not reference
 * ServiceAccounts, Secrets or tokens.
 */
function mirrorPodError(spec: PodSpec): string | undefined {
  if (spec.serviceAccountName) return "a mirror pod may not reference service accounts"
  if (secretsOf(spec).length > 0) return "a mirror pod may not reference secrets"
  const tokens = spec.volumes?.some(({ projected }) =>
    projected?.sources?.some(({ serviceAccountToken }) => serviceAccountToken),
  )
  return tokens ? "a mirror pod may not use ServiceAccountToken volume projections" : undefined
}
