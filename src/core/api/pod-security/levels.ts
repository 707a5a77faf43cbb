// The Pod Security levels that a namespace's labels select. https://kubernetes.io/docs/concepts/security/pod-security-admission/
import { invalid, type FieldError } from "../field-error.ts"
import type { Labels } from "../selectors.ts"
import { baselineChecks } from "./baseline.ts"
import type { CheckedPod, Violation } from "./check.ts"
import { restrictedChecks, type RestrictedCheck } from "./restricted.ts"

/** From the most permissive to the strictest. */
const levels = ["privileged", "baseline", "restricted"] as const

export interface Standard {
  readonly level: (typeof levels)[number]
  /** The minor version of Kubernetes whose definition applies; Infinity for "latest". */
  readonly minor: number
}

type Mode = "enforce" | "audit" | "warn"

export type NamespacePolicy = Readonly<Record<Mode, Standard>> & { readonly errors: readonly FieldError[] }

/** "baseline:latest" */
export const standardText = ({ level, minor }: Standard): string =>
  `${level}:${minor === Infinity ? "latest" : `v1.${minor}`}`

export const isStricter = (a: Standard, b: Standard): boolean => levels.indexOf(a.level) > levels.indexOf(b.level)

export function parseVersion(text: string): number | undefined {
  if (text === "latest") return Infinity
  return /^v1\.(0|[1-9]\d*)$/.test(text) ? Number(text.slice("v1.".length)) : undefined
}

export const labelPrefix = "pod-security.kubernetes.io/"

const labelOf = (mode: Mode): string => labelPrefix + mode

export function namespacePolicy(labels: Labels = {}, defaults: Labels = {}): NamespacePolicy {
  const errors: FieldError[] = []
  const read = (mode: Mode): Standard => {
    const levelLabel = labelOf(mode)
    const versionLabel = `${levelLabel}-version`
    const { [levelLabel]: levelText = "privileged", [versionLabel]: versionText = "latest" } = {
      ...defaults,
      ...labels,
    }
    const level = levels.find((each) => each === levelText)
    const minor = parseVersion(versionText)
    if (!level) errors.push(invalid(`metadata.labels[${levelLabel}]`, levelText, `must be one of ${levels.join(", ")}`))
    if (minor === undefined)
      errors.push(invalid(`metadata.labels[${versionLabel}]`, versionText, 'must be "latest" or "v1.x"'))
    // An invalid level fails closed for enforcement and open for the other modes.
    return { level: level ?? (mode === "enforce" ? "restricted" : "privileged"), minor: minor ?? Infinity }
  }
  const [enforce, audit, warn] = [read("enforce"), read("audit"), read("warn")]
  if (labelOf("warn") in labels || labels[labelOf("enforce")] !== enforce.level) return { enforce, audit, warn, errors }
  // Without a warn label, workloads get warnings for the level that their Pods must meet.
  const minor = `${labelOf("warn")}-version` in labels ? warn.minor : enforce.minor
  return { enforce, audit, warn: isStricter(enforce, warn) ? { level: enforce.level, minor } : warn, errors }
}

export function violationsOf(pod: CheckedPod, { level, minor }: Standard): readonly Violation[] {
  if (level === "privileged") return []
  const restricted: readonly RestrictedCheck[] =
    level === "restricted" ? Object.values(restrictedChecks).filter(({ since }) => minor >= since) : []
  const baseline = Object.values(baselineChecks).filter(
    (check) => !restricted.some(({ replaces }) => replaces === check),
  )
  return [...baseline, ...restricted.map(({ check }) => check)].flatMap((check) => check(pod, minor) ?? [])
}

/** `PodSecurity "baseline:latest": privileged (container "a" must not …)`; undefined if the Pod meets the standard. */
export function violationText(pod: CheckedPod, standard: Standard): string | undefined {
  const violations = violationsOf(pod, standard).map(({ reason, detail }) => `${reason} (${detail})`)
  return violations.length > 0 ? `PodSecurity "${standardText(standard)}": ${violations.join(", ")}` : undefined
}

/** "enforce=baseline:latest, warn=restricted:latest": the modes that a namespace's own labels restrict. */
export function labelledModesText(labels: Labels = {}, defaults: Labels): string {
  const policy = namespacePolicy(labels, defaults)
  return (["enforce", "audit", "warn"] as const)
    .filter(
      (mode) =>
        policy[mode].level !== "privileged" && (labelOf(mode) in labels || `${labelOf(mode)}-version` in labels),
    )
    .map((mode) => `${mode}=${standardText(policy[mode])}`)
    .join(", ")
}
