import { isObject } from "../../../core/base/json.ts"
import { refusal, success, type Result } from "../../../core/base/result.ts"
import { seconds, type Micros } from "../../../core/base/time.ts"
import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import { sendRequest, type ApiReply } from "../../client/api-client.ts"
import type { Context } from "../../../core/sim/types.ts"
import { okBody, type KubeletState } from "../kubelet-state.ts"
import type { TokenSource } from "./contents.ts"
import { numberAt } from "../../../core/base/json-path.ts"

interface TokenTag {
  readonly token: string
  readonly flow: number
  readonly lifeSeconds: number
}

const defaultExpirationSeconds = 3_600
const renewMax = seconds(86_400)

export const isTokenTag = (tag: unknown): tag is TokenTag => typeof tag === "object" && tag !== null && "token" in tag

const keyOf = (
  { metadata }: Pod,
  { audience = "", expirationSeconds = defaultExpirationSeconds }: TokenSource,
): string => `${metadata.uid ?? ""}/${audience}/${expirationSeconds}`

const sourcesOf = ({ spec }: Pod): readonly TokenSource[] =>
  (spec.volumes ?? []).flatMap(({ projected }) =>
    (projected?.sources ?? []).flatMap(({ serviceAccountToken }) => (serviceAccountToken ? [serviceAccountToken] : [])),
  )

/** The cached token for a projected volume source. */
export function tokenOf({ pods }: KubeletState, pod: Pod, source: TokenSource): Result<string> {
  const known = pods.tokens.get(keyOf(pod, source))
  return known
    ? success(known.text)
    : refusal(`failed to fetch token: ${pods.tokenErrors.get(keyOf(pod, source)) ?? "not asked for yet"}`)
}

/**
 * Requests the Pod's first missing or expiring token. The Pod's sync (`flow`, see `core/sim/flows.ts`) resumes when the
 * response arrives. Returns false if no token is needed. Upstream: pkg/kubelet/token.
 */
export function fetchTokens(state: KubeletState, context: Context, flow: number, pod: Pod): boolean {
  const source = sourcesOf(pod).find(
    (each) =>
      (state.pods.tokens.get(keyOf(pod, each))?.renewAt ?? 0) <= context.now &&
      !state.pods.tokenErrors.has(keyOf(pod, each)),
  )
  if (!source) {
    for (const each of sourcesOf(pod)) state.pods.tokenErrors.delete(keyOf(pod, each))
    return false
  }
  const { audience, expirationSeconds = defaultExpirationSeconds } = source
  const { name, namespace = "", uid = "" } = pod.metadata
  const body = {
    apiVersion: "authentication.k8s.io/v1",
    kind: "TokenRequest",
    metadata: { creationTimestamp: null },
    spec: {
      audiences: audience ? [audience] : null,
      expirationSeconds,
      boundObjectRef: { kind: "Pod", apiVersion: "v1", name, uid },
    },
    status: { token: "", expirationTimestamp: null },
  }
  const tag: TokenTag = Object.freeze({ token: keyOf(pod, source), flow, lifeSeconds: expirationSeconds })
  sendRequest(
    context,
    state.net,
    state.client,
    state.requester,
    {
      method: "POST",
      path: `/api/v1/namespaces/${namespace}/serviceaccounts/${pod.spec.serviceAccountName ?? "default"}/token`,
      body,
    },
    tag,
  )
  return true
}

/** Handles the response to a TokenRequest, and returns the flow that waits for it. */
export function onTokenResponse(
  { pods }: KubeletState,
  context: Context,
  event: ApiReply,
  { token, flow, lifeSeconds }: TokenTag,
): number {
  const body = okBody(event)
  const status = isObject(body) && isObject(body["status"]) ? body["status"] : undefined
  // The server may have shortened the lifetime.
  const granted = (isObject(body) && numberAt(body, "spec", "expirationSeconds")) || lifeSeconds
  if (typeof status?.["token"] === "string")
    pods.tokens.set(
      token,
      Object.freeze({
        text: status["token"],
        renewAt: (context.now + Math.min(renewMax, seconds(granted * 0.8))) as Micros,
      }),
    )
  else pods.tokenErrors.set(token, errorMessageOf(event))
  return flow
}

function errorMessageOf(event: ApiReply): string {
  if (event.type === "failed") return event.error.message
  const message = event.type === "answer" && isObject(event.response.body) ? event.response.body["message"] : undefined
  return typeof message === "string" ? message : "the server has not answered"
}

/** The earliest time at which one of the Pod's tokens is due for renewal; undefined if it has none. */
export function tokensDue({ pods }: KubeletState, pod: Pod): Micros | undefined {
  const due = sourcesOf(pod).flatMap((source) => pods.tokens.get(keyOf(pod, source))?.renewAt ?? [])
  return due.length === 0 ? undefined : (Math.min(...due) as Micros)
}

export function forgetTokens({ pods }: KubeletState, uid: string): void {
  for (const table of [pods.tokens, pods.tokenErrors])
    for (const key of table.keys(`${uid}/`, `${uid}0`)) table.delete(key)
}
