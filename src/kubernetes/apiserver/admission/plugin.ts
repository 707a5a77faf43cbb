import type { Instant } from "../../../core/base/instant.ts"
import type { ApiObject, Status } from "../../../core/api/meta.ts"
import type { PodSecurityConfiguration } from "../../../core/api/pod-security/configuration.ts"
import { forbidden } from "../../../core/api/status.ts"
import type { User } from "../../../machine/net/http.ts"
import type { AccessSnapshot } from "../access/snapshot.ts"
import { recordStep, runStep, type RequestFlow, type MaybeFlow } from "../server-calls.ts"
import type { Resource, Resources } from "../resources.ts"

/** A write request as admission plugins see it. */
export interface Attributes {
  readonly operation: "CREATE" | "UPDATE" | "DELETE" | "CONNECT"
  readonly resource: Resource
  readonly subresource: string
  readonly namespace: string
  /** Empty if the name has yet to be generated. */
  readonly name: string
  readonly user: User
  /** The object to write, which mutating plugins change in place. For a deletion, the old object. */
  readonly object: ApiObject
  readonly old: ApiObject | undefined
  readonly now: Instant
  readonly dryRun: boolean
  readonly access: AccessSnapshot
  readonly podSecurity: PodSecurityConfiguration
  readonly resources: Resources
  readonly reinvocation: Reinvocation
  /** Plugins add the warnings for the client here. */
  readonly warnings: string[]
}

/** Tracks the second pass of the mutating plugins, which is needed after a webhook or policy has changed the object. */
export interface Reinvocation {
  isNeeded: boolean
  isSecondPass: boolean
  /**
   * For each webhook or policy with `reinvocationPolicy: IfNeeded`, the serialized object as it was after that one ran.
   */
  readonly outputs: Map<string, string>
}

/**
 * An admission plugin. `mutate` runs before the kind's PrepareForCreate or PrepareForUpdate step and validation, and
 * `validate` after them. Either rejects the write by returning a Status. Both may be generators (flows, see
 * `core/sim/flows.ts`) that yield calls to the API server for any other data they need.
 */
export interface AdmissionPlugin {
  readonly name: string
  /** Whether `mutate` changed the object. If absent, every handled write counts as changed. */
  changed?(attributes: Attributes): boolean
  /** Whether the plugin applies to this write. Other writes skip it at no cost. */
  handles(attributes: Attributes): boolean
  mutate?(attributes: Attributes): MaybeFlow<Status | undefined>
  validate?(attributes: Attributes): MaybeFlow<Status | undefined>
}

/**
 * Runs one phase of all plugins in order, until one rejects the write. The mutating phase runs a second time if a
 * plugin asked for reinvocation.
 */
export function* admit(
  plugins: readonly AdmissionPlugin[],
  phase: "mutate" | "validate",
  attributes: Attributes,
): RequestFlow<Status | undefined> {
  for (const plugin of plugins) {
    if (!plugin[phase] || !plugin.handles(attributes)) continue
    const refused = yield* runStep(plugin[phase](attributes))
    const stage = phase === "mutate" ? "mutating-admission" : "validating-admission"
    if (refused) {
      yield* recordStep({ stage, by: plugin.name, outcome: "refused", detail: "" })
      return refused
    }
  }
  const { reinvocation } = attributes
  if (phase === "validate" || !reinvocation.isNeeded || reinvocation.isSecondPass) return undefined
  reinvocation.isSecondPass = true
  return yield* admit(plugins, phase, attributes)
}

/** The names of the plugins that mutated a write. */
export const mutatedBy = (plugins: readonly AdmissionPlugin[], attributes: Attributes): readonly string[] =>
  plugins.flatMap((plugin) =>
    plugin.mutate && plugin.handles(attributes) && (plugin.changed?.(attributes) ?? true) ? [plugin.name] : [],
  )

/** Runs mutating and then validating admission, for requests that need no object validation in between. */
export function* admitBothPhases(
  plugins: readonly AdmissionPlugin[],
  attributes: Attributes,
): RequestFlow<Status | undefined> {
  return (yield* admit(plugins, "mutate", attributes)) ?? (yield* admit(plugins, "validate", attributes))
}

/**
 * The 403 Forbidden with which a plugin rejects a write. An object without a name is identified by its `generateName`
 * (upstream's admission.NewForbidden).
 */
export const refuse = ({ resource, name, object }: Attributes, why: string): Status =>
  forbidden(resource.name, name || object.metadata.name || object.metadata.generateName || "Unknown", why)

/** Whether a write targets the Pod subresource named `part`, or the Pod itself if `part` is empty. */
export const isPodWrite = ({ resource: { kind }, subresource }: Attributes, part = ""): boolean =>
  kind.kind === "Pod" && kind.group === "" && subresource === part
