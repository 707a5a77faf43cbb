// Statements about probes and streams of requests.
import { nameOf, numberAt, textAt, valueAt } from "../../../core/base/json-path.ts"
import { isObject } from "../../../core/base/json.ts"
import type { EvalContext } from "../conditions/eval-context.ts"
import { kinds } from "../conditions/objects.ts"
import { findSourcePod, responseTo, targetOf } from "../conditions/sampled.ts"
import type { Lead, Part, Statement } from "./contract.ts"
import { missingObject } from "./near-misses.ts"
import { policiesBetween } from "./policies.ts"
import { sourceText, stringArguments, titleOf } from "./places.ts"
import { code, counted, inNamespace, labelsText } from "./wording.ts"
import type { FlowCounters } from "../conditions/cluster-reader.ts"

/** What came back from a call of `http` or `reaches`. */
export function requestOutcome(ctx: EvalContext, call: Part): Statement & { readonly isOk: boolean } {
  const [source = "", url = "", scope = "default", hostHeader = ""] = stringArguments(call)
  const response = isObject(call.json) ? call.json : responseTo(ctx, source, url, scope)
  const { host, port } = targetOf(url)
  const pod = findSourcePod(ctx, source, scope)
  const namespace = textAt(pod, "metadata", "namespace")
  const labels = labelsText(valueAt(pod ?? null, ["metadata", "labels"]))
  const from =
    source === "new"
      ? `a new Pod${labels === "empty" ? "" : ` labelled ${labels}`}${inNamespace(namespace)}`
      : sourceText(source)
  const target = `${code(url)}${addressee(ctx, host)}${hostHeader && ` for the host ${code(hostHeader)}`}`
  const isOk = response["ok"] === true
  const outcome = outcomeText(isOk, numberAt(response, "status"), textAt(response, "error"))
  const lead: Lead = {
    type: "request",
    from: pod ? `pods/${namespace}/${nameOf(pod)}` : "",
    namespace,
    host,
    port,
    hostHeader,
  }
  const body = pageText(textAt(response, "body"))
  return {
    found: `A request from ${from} to ${target} ${outcome}`,
    details:
      isOk || outcome === "timed out"
        ? policiesBetween(ctx, pod, host, isOk)
        : [
            ...(body === "" ? [] : [`The response says ${code(body)}.`]),
            ...missingService(ctx, host, namespace, outcome),
          ],
    isSymptom: true,
    isOk,
    leads: isOk ? [] : [lead],
  }
}

/** What a browser would show of a page. */
export const pageText = (body: string): string =>
  body
    .slice(0, 20_000)
    .replaceAll(/<(head|style|script)\b[^]*?<\/\1>|<[^<>]*>/g, " ")
    .replaceAll(/\s+/g, " ")
    .trim()

const unresolved = "failed, because the name could not be resolved"

function outcomeText(isOk: boolean, status: number, error: string): string {
  if (status > 0) return `got the status ${status}`
  if (isOk) return "got through"
  if (/resolv|bad address/i.test(error)) return unresolved
  if (/timed out|timeout/i.test(error)) return "timed out"
  if (/refused/i.test(error)) return "was refused"
  return error === "" || error.startsWith("Failed to connect") ? "could not connect" : `failed with ${code(error)}`
}

/** Says whose address it is. */
function addressee({ reader: { store } }: EvalContext, address: string): string {
  const owner =
    store?.objects(kinds.services).find((service) => textAt(service, "spec", "clusterIP") === address) ??
    store
      ?.objects(kinds.pods)
      .find((pod) => textAt(pod, "status", "podIP") === address && textAt(pod, "status", "hostIP") !== address)
  return owner ? ` (${titleOf(owner)})` : ""
}

function missingService(ctx: EvalContext, host: string, ownNamespace: string, outcome: string): readonly string[] {
  const { store } = ctx.reader
  const [name = "", namespace = ownNamespace] = host.split(".")
  const isServiceName = outcome === unresolved && ownNamespace !== "" && store?.object(kinds.namespaces, namespace, "")
  if (!isServiceName || store?.object(kinds.services, name, namespace)) return []
  const { found, details = [] } = missingObject(ctx, "Service", name, namespace)
  return [`${found}.`, ...details]
}

/** How the requests that a call of `traffic` counts have fared. */
export function trafficOutcome({ reader }: EvalContext, call: Part): Statement {
  const [count, succeeded] = [numberAt(call.json, "failed"), numberAt(call.json, "succeeded")]
  // Any other number is a stand-in for a stream without requests.
  const failed = Number.isFinite(count) ? count : 0
  const target = reader.traffic?.[stringArguments(call)[0] ?? ""]?.target
  const host = target?.type === "address" ? target.address : (target?.name ?? "")
  const to = host && ` to ${code(host.replace(/(\.default)?\.svc\..*/, ""))}`
  const ended = counted(failed + succeeded, call.operands.length > 1 ? "recent request" : "request")
  return {
    found:
      failed + succeeded === 0 ? `No request${to} has been answered` : `${failed || "None"} of ${ended}${to} failed`,
    isSymptom: true,
    leads: target && failed > 0 ? targetLeads(target, host) : [],
  }
}

const targetLeads = (target: FlowCounters["target"], host: string): readonly Lead[] =>
  target.type === "entrance"
    ? target.objects.map((key) => ({ type: "object", key }))
    : [{ type: "request", from: "", namespace: "default", host, port: target.port }]
