import { goQuote } from "../../../core/api/go-text.ts"
import { canonicalQuantity } from "../../../core/base/quantity.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import { printError, type Run } from "../../../machine/command-kit/effects.ts"
import { dryRunFlag, filenameFlags, outputFlag, type Call, type Command } from "../command.ts"
import { eachSubject, type Subject } from "../visitor.ts"
import { commandError, type Failure } from "../../../machine/command-kit/errors.ts"
import { createGenerated, omitEmpty, metadataFor, requireFlags } from "../generate.ts"
import { dryRunOf } from "../output.ts"

/** `kubectl autoscale`: creates a HorizontalPodAutoscaler for a scalable resource. */
export const autoscale: Command = {
  name: "autoscale",
  flags: [
    ...filenameFlags,
    outputFlag,
    dryRunFlag,
    { name: "min", type: "whole" },
    { name: "max", type: "whole" },
    { name: "cpu-percent", type: "whole" },
    { name: "cpu", type: "text" },
    { name: "memory", type: "text" },
    { name: "name", type: "text" },
    { name: "save-config", type: "bool" },
    { name: "field-manager", type: "text" },
  ],
  *run(call) {
    const { flags } = call
    if (flags.given("cpu-percent"))
      yield* printError(
        "Flag --cpu-percent has been deprecated, Use --cpu with percentage or resource quantity format (e.g., '70%' for utilization or '500m' for milliCPU).\n",
      )
    requireFlags(call, "max")
    const [min, max] = [flags.int("min", -1), flags.int("max", -1)]
    if (max < 1) throw commandError(`--max=MAXPODS is required and must be at least 1, max: ${max}`)
    if (max < min)
      throw commandError(`--max=MAXPODS must be larger or equal to --min=MINPODS, max: ${max}, min: ${min}`)
    if (flags.int("cpu-percent", -1) > 0 && flags.text("cpu") !== "")
      throw commandError("--cpu-percent and --cpu are mutually exclusive")
    const metrics = metricsOf(call)
    yield* eachSubject(call, call.args, (subject) => autoscaleOne(call, subject, metrics))
  },
}

function metricsOf({ flags }: Call): readonly JsonObject[] {
  const percent = flags.int("cpu-percent", -1)
  const [cpu, memory] = [flags.text("cpu"), flags.text("memory")]
  const metric = (name: string, target: JsonObject): JsonObject => ({ type: "Resource", resource: { name, target } })
  return [
    ...(percent > 0 ? [metric("cpu", { type: "Utilization", averageUtilization: percent })] : []),
    ...(cpu === "" ? [] : [metric("cpu", targetOf(cpu, "cpu"))]),
    ...(memory === "" ? [] : [metric("memory", targetOf(memory, "memory"))]),
  ]
}

/**
 * Parses an autoscaling target: a percentage of the container's resource request ("70%") or a quantity. A whole number
 * without a unit means millicores or mebibytes.
 */
function targetOf(text: string, resource: "cpu" | "memory"): JsonObject {
  if (text.endsWith("%")) {
    const digits = text.slice(0, -1)
    if (!/^[+-]?\d+$/.test(digits))
      throw commandError(
        `failed to parse ${resource} percentage: strconv.ParseInt: parsing ${goQuote(digits)}: invalid syntax`,
      )
    return { type: "Utilization", averageUtilization: Number(digits) }
  }
  const amount = canonicalQuantity(/^\d+$/.test(text) ? `${text}${resource === "cpu" ? "m" : "Mi"}` : text)
  if (amount === undefined)
    throw commandError(
      `invalid ${resource} resource limit: quantities must match the regular expression '^([+-]?[0-9.]+)([eEinumkKMGTP]*[-+]?[0-9]*)$'`,
    )
  return { type: "AverageValue", averageValue: amount }
}

function* autoscaleOne(call: Call, { kind, name }: Subject, metrics: readonly JsonObject[]): Run<Failure | undefined> {
  const { flags } = call
  if (!kind.subresources.includes("scale")) {
    return {
      type: "text",
      message: `cannot autoscale a ${kind.kind}: could not find scale subresource for ${kind.group}/${kind.version}, Resource=${kind.plural} in discovery information`,
    }
  }
  const min = flags.int("min", -1)
  const object = {
    kind: "HorizontalPodAutoscaler",
    apiVersion: "autoscaling/v2",
    metadata: metadataFor(call, flags.text("name") || name),
    spec: omitEmpty({
      scaleTargetRef: { kind: kind.kind, name, apiVersion: kind.apiVersion },
      minReplicas: min > 0 ? min : undefined,
      maxReplicas: flags.int("max", -1),
      metrics,
    }),
    status: { desiredReplicas: 0, currentMetrics: null },
  }
  yield* createGenerated(call, object, {
    done: dryRunOf(call) === "client" ? "created" : "autoscaled",
    manager: "kubectl-autoscale",
  })
  return undefined
}
