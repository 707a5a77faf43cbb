import { podSpecDefaults } from "../../core/api/kinds/core/pod/defaults.ts"
import type { PodSpec } from "../../core/api/kinds/core/pod/types.ts"
import { equalJson, isObject, type Json } from "../../core/base/json.ts"

/** The fields that the sample below had in the first release, once defaulted. Never add to this list. */
const hashedFields: ReadonlySet<string> = new Set(
  `spec containers initContainers ports livenessProbe readinessProbe startupProbe httpGet dnsPolicy restartPolicy
  securityContext terminationGracePeriodSeconds schedulerName imagePullPolicy terminationMessagePath
  terminationMessagePolicy resources protocol timeoutSeconds periodSeconds successThreshold failureThreshold path
  scheme`.split(/\s+/),
)

/** A template that holds nothing but today's defaults. */
function defaultedSample(): Json {
  const probe = { httpGet: {} }
  const container = () => ({ ports: [{}], livenessProbe: probe, readinessProbe: probe, startupProbe: probe })
  const spec = { containers: [container()], initContainers: [container()] }
  podSpecDefaults(spec as unknown as PodSpec)
  return { spec }
}

function strip(value: Json, sample: Json | undefined): Json {
  if (Array.isArray(value) && Array.isArray(sample)) return value.map((item: Json) => strip(item, sample[0] as Json))
  if (!isObject(value) || !isObject(sample)) return value
  const kept = Object.entries(value).filter(
    ([name, field]) => hashedFields.has(name) || sample[name] === undefined || !equalJson(field, sample[name]),
  )
  return Object.fromEntries(kept.map(([name, field]) => [name, strip(field, sample[name])]))
}

/**
 * A Pod template without the defaults added since the first release. Its hash is part of Pod names, which recorded
 * commands mention, so a new default must not change it.
 */
export const withoutAddedDefaults = (template: Json): Json => strip(template, defaultedSample())
