import { forbidden, invalid as invalidField, type FieldError } from "../../../core/api/field-error.ts"
import { parseInstant } from "../../../core/base/instant.ts"
import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import type { Status } from "../../../core/api/meta.ts"
import { first, queryText } from "../../../core/api/path.ts"
import { badRequest, invalid, isFailure } from "../../../core/api/status.ts"
import type { RequestFlow } from "../server-calls.ts"
import { text, type HandlerResult, type Exchange } from "../exchange.ts"
import { callKubelet, kubeletOf, kubeletError } from "../nodes/kubelet.ts"
import { flag, wholeNumber } from "../options.ts"
import { readOne } from "./get.ts"

interface LogOptions {
  readonly container: string
  readonly follow: boolean
  readonly previous: boolean
  readonly timestamps: boolean
  readonly sinceSeconds?: number
  readonly sinceTime?: string
  readonly tailLines?: number
  readonly limitBytes?: number
}

/**
 * GET of a Pod's log: requests it from the node's kubelet and relays the response. Upstream: the Pod registry's LogREST
 * and LogLocation.
 */
export function* log(exchange: Exchange): RequestFlow<HandlerResult | Status> {
  const options = optionsOf(exchange)
  if (isFailure(options)) return options
  const errors = errorsOf(options)
  if (errors.length > 0) return invalid({ group: "", kind: "PodLogOptions" }, exchange.info.name, errors)
  const pod = yield* readOne(exchange)
  if (isFailure(pod)) return pod
  const container = containerOf(pod as Pod, options.container)
  if (isFailure(container)) return container
  const { nodeName = "" } = (pod as Pod).spec
  // An unscheduled Pod has no log.
  if (nodeName === "") return { type: "answer", code: 204, body: "", headers: { "content-type": "text/plain" } }
  const kubelet = yield* kubeletOf(exchange, nodeName)
  if (isFailure(kubelet)) return kubelet
  const { info } = exchange
  const response = yield* callKubelet(
    kubelet,
    "GET",
    `/containerLogs/${info.namespace}/${info.name}/${container}${queryOf(options)}`,
  )
  if (isFailure(response)) return response
  if (response.status !== 200) return kubeletError(response, exchange)
  if (!options.follow) return text(response.body as string)
  yield { type: "join", head: response }
  return { type: "watching" }
}

function optionsOf({ info: { query } }: Exchange): LogOptions | Status {
  const options: Record<string, number | string | boolean> = { container: first(query, "container") ?? "" }
  for (const name of ["follow", "previous", "timestamps"]) options[name] = flag(query, name) ?? false
  for (const name of ["sinceSeconds", "tailLines", "limitBytes"]) {
    const number = wholeNumber(query, name)
    if (isFailure(number)) return number
    if (number !== undefined) options[name] = number as number
  }
  const sinceTime = first(query, "sinceTime")
  if (sinceTime !== undefined && parseInstant(sinceTime) === undefined)
    return badRequest(
      `parsing time ${JSON.stringify(sinceTime)} as "2006-01-02T15:04:05Z07:00": cannot parse ${JSON.stringify(sinceTime)} as "2006"`,
    )
  return { ...options, ...(sinceTime === undefined ? {} : { sinceTime }) } as unknown as LogOptions
}

/** Upstream: ValidatePodLogOptions. */
function errorsOf({ tailLines, limitBytes, sinceSeconds, sinceTime }: LogOptions): readonly FieldError[] {
  const errors: FieldError[] = []
  if (tailLines !== undefined && tailLines < 0)
    errors.push(invalidField("tailLines", tailLines, "must be greater than or equal to 0"))
  if (limitBytes !== undefined && limitBytes < 1)
    errors.push(invalidField("limitBytes", limitBytes, "must be greater than 0"))
  if (sinceSeconds !== undefined && sinceTime !== undefined)
    errors.push(forbidden("[]", "at most one of `sinceTime` or `sinceSeconds` may be specified"))
  else if (sinceSeconds !== undefined && sinceSeconds < 1)
    errors.push(invalidField("sinceSeconds", sinceSeconds, "must be greater than 0"))
  return errors
}

const containerNames = ({ spec }: Pick<Pod, "spec">): readonly string[] =>
  [spec.initContainers, spec.containers, spec.ephemeralContainers].flatMap((list) =>
    (list ?? []).map(({ name }) => name),
  )

/**
 * The requested container. The name may be omitted only if the Pod has a single container. Upstream: validateContainer.
 */
export function containerOf({ metadata, spec }: Pod, requested: string): string | Status {
  if (requested !== "")
    return containerNames({ spec }).includes(requested)
      ? requested
      : badRequest(`container ${requested} is not valid for pod ${metadata.name}`)
  const [only, ...others] = spec.containers
  if (only && others.length === 0) return only.name
  const listed = (list: readonly { readonly name: string }[] = []): string =>
    `[${list.map(({ name }) => name).join(" ")}]`
  const inits = spec.initContainers?.length ? ` or one of the init containers: ${listed(spec.initContainers)}` : ""
  return badRequest(
    `a container name must be specified for pod ${metadata.name}${only ? `, choose one of: ${listed(spec.containers)}${inits}` : ""}`,
  )
}

/** The query string for the kubelet. Its parameters are sorted by name, as Go sorts them. */
function queryOf({ follow, limitBytes, previous, sinceSeconds, sinceTime, tailLines, timestamps }: LogOptions): string {
  const on = (is: boolean): true | undefined => is || undefined
  return queryText({
    follow: on(follow),
    limitBytes,
    previous: on(previous),
    sinceSeconds,
    sinceTime,
    tailLines,
    timestamps: on(timestamps),
  })
}
