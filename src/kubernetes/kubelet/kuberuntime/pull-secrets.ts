// The credentials with which the kubelet pulls a Pod's images. Upstream: getPullSecretsForPod and pkg/kubelet/images.
import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import { fromBase64 } from "../../../core/base/base64.ts"
import { textAt } from "../../../core/base/json-path.ts"
import type { Json, JsonObject } from "../../../core/base/json.ts"
import { referenceOf } from "../../../machine/containers/images/index.ts"
import {
  credentialsFor,
  hashOfCredentials,
  parseDockerConfig,
  type Credentials,
} from "../../../machine/containers/registry/credentials.ts"
import type { StoredImage } from "../../../machine/containers/runtime/records.ts"
import type { Context } from "../../../core/sim/types.ts"
import type { KubeletState } from "../kubelet-state.ts"
import { objectOf } from "../volumes/objects.ts"
import { nodeAuths } from "./node-credentials.ts"

const namesOf = ({ spec }: Pod): readonly string[] => (spec.imagePullSecrets ?? []).flatMap(({ name }) => name || [])

function secretNamed(state: KubeletState, pod: Pod, name: string): JsonObject | undefined {
  const found = objectOf(state, pod.metadata.namespace ?? "", "secrets", name)
  return found.ok ? (found.value as JsonObject | undefined) : undefined
}

/** Secrets of any other type are ignored without a message. */
function authsOf(secret: JsonObject | undefined): Json | undefined {
  const parsed = (key: string): JsonObject => parseDockerConfig(fromBase64(textAt(secret, "data", key)))
  const type = textAt(secret, "type")
  if (type === "kubernetes.io/dockerconfigjson") return parsed(".dockerconfigjson")["auths"]
  return type === "kubernetes.io/dockercfg" ? parsed(".dockercfg") : undefined
}

export const missingPullSecrets = (state: KubeletState, pod: Pod): readonly string[] =>
  namesOf(pod).filter((name) => !secretNamed(state, pod, name))

/** Those of the Pod's Secrets, followed by the node's. */
export function pullCredentials(
  state: KubeletState,
  context: Context,
  pod: Pod,
  image: string,
): readonly Credentials[] {
  const reference = referenceOf(image)
  const sources = [...namesOf(pod).map((name) => authsOf(secretNamed(state, pod, name))), nodeAuths(state, context)]
  return reference ? sources.flatMap((auths) => credentialsFor(auths, reference)) : []
}

/**
 * A private image that is on the node is present only for Pods with credentials that have pulled it. Others must pull
 * it again. Upstream: the KubeletEnsureSecretPulledImages feature.
 */
export const mayUseImage = (
  state: KubeletState,
  context: Context,
  pod: Pod,
  image: string,
  { pulledWith }: StoredImage,
): boolean =>
  !pulledWith ||
  pullCredentials(state, context, pod, image).some((each) => pulledWith.includes(hashOfCredentials(each)))
