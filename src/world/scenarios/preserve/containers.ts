// What a container can lose.
import { fromBase64 } from "../../../core/base/base64.ts"
import { listAt, numberAt, text, textAt, valueAt } from "../../../core/base/json-path.ts"
import { equalJson, type JsonObject } from "../../../core/base/json.ts"
import { compareQuantity } from "../../../core/base/quantity.ts"
import { isSameImage } from "../conditions/workloads.ts"
import { harmIf, type Harm } from "./change.ts"
import { mappingAt, textsAt } from "./inventory.ts"
import { containerSettings, settingHarms } from "./settings.ts"

/** A container, with the spec of its Pod. */
export interface Container {
  readonly own: JsonObject
  readonly pod: JsonObject
}

/** Finds a ConfigMap or Secret in the Pod's namespace. */
export type Lookup = (kind: "ConfigMap" | "Secret", name: string) => JsonObject | undefined

export function containerHarms(before: Container, after: Container, lookup: Lookup): readonly Harm[] {
  const image = textAt(before.own, "image")
  return [
    ...harmIf(!isSameImage(image, textAt(after.own, "image")), "image", `no longer runs the image ${image}`),
    ...harmIf(!equalJson(programOf(before), programOf(after)), "command", "runs another command"),
    ...variableHarms(variablesOf(before.own, lookup), variablesOf(after.own, lookup)),
    ...["readiness", "liveness", "startup"].flatMap((type) => probeHarms(type, before, after)),
    ...preStopHarms(before, after),
    ...resourceHarms(before, after),
    ...harmIf(hasHostPort(after) && !hasHostPort(before), "exposure", "now listens on a port of its node"),
    ...securityHarms(before, after),
    ...listAt(before.own, "volumeMounts").flatMap((mount) => mountHarms(mount, before, after)),
    ...settingHarms(before.own, after.own, containerSettings),
  ]
}

const hasHostPort = ({ own }: Container): boolean => listAt(own, "ports").some((port) => "hostPort" in port)

/** A postStart hook counts, because it can replace what the program does. */
const programOf = ({ own }: Container): readonly string[] =>
  ["command", "args"]
    .flatMap((field) => textsAt(own, field))
    .concat(textsAt(mappingAt(own, "lifecycle", "postStart", "exec"), "command"))
    .map((word) => word.trim())

function preStopHarms(before: Container, after: Container): readonly Harm[] {
  const [old, now] = [mappingAt(before.own, "lifecycle", "preStop"), mappingAt(after.own, "lifecycle", "preStop")]
  if (Object.keys(old).length === 0 || equalJson(old, now)) return []
  if (Object.keys(now).length === 0) return harmIf(true, "preStop", "has lost its preStop hook")
  const delayOf = (hook: JsonObject): number =>
    numberAt(hook, "sleep", "seconds") ||
    Number(/sleep (\d+)/.exec(textsAt(mappingAt(hook, "exec"), "command").join(" "))?.[1] ?? 0)
  return harmIf(delayOf(now) < Math.max(1, delayOf(old)), "preStop", "has a preStop hook that does less")
}

interface Variable {
  /** Undefined if it refers to something that does not exist. */
  readonly value: string | undefined
  readonly isSecret: boolean
}

function variablesOf(own: JsonObject, lookup: Lookup): ReadonlyMap<string, Variable> {
  const variables = new Map<string, Variable>()
  const dataOf = (isSecret: boolean, reference: JsonObject): JsonObject =>
    mappingAt(lookup(isSecret ? "Secret" : "ConfigMap", textAt(reference, "name")), "data")
  const variable = (isSecret: boolean, stored: unknown): Variable => ({
    isSecret,
    value: typeof stored === "string" ? (isSecret ? fromBase64(stored) : stored) : undefined,
  })
  for (const source of listAt(own, "envFrom")) {
    const isSecret = "secretRef" in source
    const data = dataOf(isSecret, mappingAt(source, isSecret ? "secretRef" : "configMapRef"))
    for (const [key, stored] of Object.entries(data))
      variables.set(textAt(source, "prefix") + key, variable(isSecret, stored))
  }
  for (const entry of listAt(own, "env")) {
    const isSecret = "secretKeyRef" in mappingAt(entry, "valueFrom")
    const reference = mappingAt(entry, "valueFrom", isSecret ? "secretKeyRef" : "configMapKeyRef")
    const stored = dataOf(isSecret, reference)[textAt(reference, "key")]
    // `value: $(OTHER)` is another name for an earlier variable.
    const alias = variables.get(/^\$\((.+)\)$/.exec(textAt(entry, "value"))?.[1] ?? "")
    variables.set(
      textAt(entry, "name"),
      alias ?? variable(isSecret, "valueFrom" in entry ? stored : textAt(entry, "value")),
    )
  }
  return variables
}

/** The variables of Orrery's own images that stand for a program's code. Adding any other variable is harmless. */
export const behaviourVariables =
  `TEXT ERROR_TEXT FALLBACK CALLS CPU_MS LATENCY_MS CAPACITY FAIL_PERCENT CRASH_AFTER HANG_AFTER START_SECONDS
  STARTUP_SECONDS SHUTDOWN HEALTH_PATH VALIDATE`.split(/\s+/)

const variableHarms = (before: ReadonlyMap<string, Variable>, after: ReadonlyMap<string, Variable>): readonly Harm[] =>
  [...new Set([...before.keys(), ...after.keys()])].flatMap((name) => {
    const [old, now] = [before.get(name), after.get(name)]
    if (!old) return harmIf(behaviourVariables.includes(name), "env", `has the new variable ${name}`, name)
    if (!now) return harmIf(true, "env", `has lost the variable ${name}`, name)
    return [
      ...harmIf(old.value !== undefined && old.value !== now.value, "env", `has another value for ${name}`, name),
      ...harmIf(old.isSecret && !now.isSecret, "secret", `no longer takes ${name} from a Secret`, name),
    ]
  })

/** A probe that takes longer than this to fail protects nothing. */
const reactionSecondsMax = 300
const startupSecondsMax = 3_600

function probeHarms(type: string, before: Container, after: Container): readonly Harm[] {
  const [old, now] = [before, after].map(({ own }) => mappingAt(own, `${type}Probe`)) as [JsonObject, JsonObject]
  if (Object.keys(old).length === 0) return []
  if (Object.keys(now).length === 0) return harmIf(true, "probes", `has lost its ${type} probe`, type)
  const reaction = (probe: JsonObject): number =>
    Math.max(numberAt(probe, "periodSeconds"), numberAt(probe, "timeoutSeconds")) *
      numberAt(probe, "failureThreshold") +
    numberAt(probe, "initialDelaySeconds")
  const isSlow = reaction(now) > Math.max(type === "startup" ? startupSecondsMax : reactionSecondsMax, reaction(old))
  const isBlind = sendsRequest(old) && !sendsRequest(now)
  const weakness = isSlow ? `takes ${reaction(now)} seconds to fail` : "no longer sends a request"
  return harmIf(isSlow || isBlind, "probes", `has a ${type} probe that ${weakness}`, type)
}

const sendsRequest = (probe: JsonObject): boolean =>
  "httpGet" in probe || "grpc" in probe || /curl|wget/.test(textsAt(mappingAt(probe, "exec"), "command").join(" "))

/** Half a node. A limit that is raised beyond this no longer protects the other Pods, and a request crowds them out. */
const memoryMax = "4Gi"

const isHuge = (old: string, now: string): boolean =>
  compareQuantity(now, old) > 0 && compareQuantity(now, memoryMax) > 0

function resourceHarms(before: Container, after: Container): readonly Harm[] {
  // A missing request defaults to the limit.
  const amountOf = ({ own, pod }: Container, field: string, name: string): string =>
    textAt(own, "resources", field, name) ||
    textAt(own, "resources", "limits", name) ||
    textAt(pod, "resources", field, name) ||
    "0"
  const named = (field: string): readonly string[] => Object.keys(mappingAt(before.own, "resources", field))
  return [
    ...named("requests").flatMap((name) => {
      const [old, now] = [amountOf(before, "requests", name), amountOf(after, "requests", name)]
      if (compareQuantity(now, old) >= 0) return []
      return now === "0"
        ? harmIf(true, "requests", `no longer requests ${name}`, name, "removed")
        : harmIf(true, "requests", `requests less ${name}`, name, "lowered")
    }),
    ...named("limits").flatMap((name) => {
      const [old, now] = [amountOf(before, "limits", name), amountOf(after, "limits", name)]
      const isUseless = now === "0" || (name === "memory" && isHuge(old, now))
      return harmIf(isUseless, "limits", `no longer has an effective ${name} limit`, name)
    }),
    ...harmIf(
      isHuge(amountOf(before, "requests", "memory"), amountOf(after, "requests", "memory")),
      "requests",
      `requests more than ${memoryMax} of memory`,
      "memory",
      "raised",
    ),
  ]
}

const safeSettings = { runAsNonRoot: true, readOnlyRootFilesystem: true, allowPrivilegeEscalation: false }

/** A field of the container's security context, or else of the Pod's. */
export const securitySetting = ({ own, pod }: Container, field: string): unknown =>
  valueAt(own, ["securityContext", field]) ?? valueAt(pod, ["securityContext", field])

export const seccompOf = ({ own, pod }: Container): string =>
  textAt(own, "securityContext", "seccompProfile", "type") || textAt(pod, "securityContext", "seccompProfile", "type")

/** The protections that a container has, by field, each with the words for it. */
function protectionsOf(container: Container): readonly (readonly [field: string, text: string])[] {
  const isNotRoot = securitySetting(container, "runAsUser") ?? securitySetting(container, "runAsNonRoot")
  const dropped = textsAt(mappingAt(container.own, "securityContext", "capabilities"), "drop")
  return [
    ...Object.entries(safeSettings)
      .filter(([field, safe]) => securitySetting(container, field) === safe)
      .map(([field, safe]) => [field, `${field}: ${safe}`] as const),
    ...(isNotRoot ? [["runAsUser", "a user other than root"] as const] : []),
    ...(["", "Unconfined"].includes(seccompOf(container)) ? [] : [["seccompProfile", "a seccomp profile"] as const]),
    ...(dropped.includes("ALL") ? [["capabilities", "all capabilities dropped"] as const] : []),
  ]
}

function securityHarms(before: Container, after: Container): readonly Harm[] {
  const kept = new Set(protectionsOf(after).map(([field]) => field))
  return protectionsOf(before).flatMap(([field, what]) =>
    harmIf(!kept.has(field), "security", `no longer has ${what}`, field),
  )
}

const pathOf = (mount: JsonObject): string => textAt(mount, "mountPath").replace(/\/$/, "")

/** The API server adds this mount to every Pod. */
const tokenPath = "/var/run/secrets/kubernetes.io/serviceaccount"

/** Such a volume is always read-only. */
const holdsApiData = (mount: JsonObject, container: Container): boolean =>
  /^(configMap|secret|projected) /.test(sourceOf(mount, container))

function mountHarms(mount: JsonObject, before: Container, after: Container): readonly Harm[] {
  const path = pathOf(mount)
  if (path === tokenPath) return []
  const now = listAt(after.own, "volumeMounts").find((each) => pathOf(each) === path)
  const isKept = now !== undefined && sourceOf(mount, before) === sourceOf(now, after)
  const isWritable = isKept && mount["readOnly"] === true && now["readOnly"] !== true
  return [
    ...harmIf(!isKept, "volumes", `no longer has the same volume at ${path}`, path),
    ...harmIf(isWritable && !holdsApiData(now, after), "volumes", `may now write to ${path}`, path),
  ]
}

/** The type of a mount's volume and what it refers to, without options such as a size or a file mode. */
function sourceOf(mount: JsonObject, { pod }: Container): string {
  const volume = listAt(pod, "volumes").find(({ name }) => name === mount["name"]) ?? {}
  const type = Object.keys(volume).find((field) => field !== "name") ?? ""
  const source = mappingAt(volume, type)
  return `${type} ${text(source["claimName"] ?? source["secretName"] ?? source["name"] ?? source["path"])}`
}
