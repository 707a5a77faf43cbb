import type { RE2JS } from "re2js"
import { loadRe2 } from "../../../core/base/re2.on-demand.ts"
import { compiled } from "../../../machine/shell/commands/patterns.ts"
import { goesToCanary, isCanary, type Visit } from "./canary.ts"
import { annotationOf, isSameLocation, rulesOf, type Backend, type Ingress, type Rule } from "./ingress.ts"

/** The target of a request: a Service port (number or name) and the path to request from it. */
export interface Route {
  readonly ingress: Ingress
  /** The host of the rule, or "" if it has none. */
  readonly host: string
  readonly service: string
  readonly port: number | string
  readonly path: string
}

/** A route, and the rule that gave it, in words. */
interface Chosen {
  readonly route: Route
  readonly rule: string
  /** The Ingress whose annotations apply, if it is not that of the route. */
  readonly settings?: Ingress
}

/**
 * Routes a request as ingress-nginx does. An exact host beats a wildcard host, which beats a rule without a host. Then
 * an exact path beats the longest prefix, and the older Ingress wins a tie. If no path matches, an Ingress's default
 * backend is used. A canary Ingress only takes a share of another's requests. Returns undefined if none applies.
 */
export function chooseRoute(
  ingresses: readonly Ingress[],
  host: string,
  url: string,
  visit: Visit & { readonly hasEndpoints: (route: Route) => boolean },
): Chosen | undefined {
  const [path = "/"] = url.split(/[?#]/)
  const ageKey = ({ metadata }: Ingress): string =>
    `${metadata.creationTimestamp} ${metadata.namespace}/${metadata.name}`
  const all = ingresses.toSorted((a, b) => (ageKey(a) < ageKey(b) ? -1 : 1))
  const inOrder = all.filter((ingress) => !isCanary(ingress))
  const rules = inOrder.flatMap(rulesOf)
  const hosts = inOrder.flatMap(({ spec }) => spec?.rules ?? []).map((rule) => rule.host ?? "")
  // If a host has its own rules, even without paths, less specific rules do not apply to it.
  const level = (
    [
      (own) => own === host,
      (own) => own.startsWith("*.") && host.endsWith(own.slice(1)) && !host.slice(0, 1 - own.length).includes("."),
      (own) => own === "",
    ] satisfies ((own: string) => boolean)[]
  ).find((fits) => hosts.some(fits))
  const fitting = rules.filter((rule) => level?.(rule.host) && fitsPath(rule, path))
  const [best] = fitting.toSorted((a, b) => weightOf(b) - weightOf(a))
  if (best) {
    const target = rewritten(best, url)
    const main = routeTo(best, best.path.backend, target, ruleText(best))
    const rule = all
      .filter(isCanary)
      .flatMap(rulesOf)
      .find((each) => isSameLocation(each, best))
    const canary = rule && routeTo(rule, rule.path.backend, target, `canary for ${ruleText(best)}`)
    if (!main || !canary) return main
    // The balancer of the main backend makes the decision, and a backend without endpoints has no balancer.
    const canChoose = visit.hasEndpoints(main.route) && visit.hasEndpoints(canary.route)
    // A canary has the settings of the main Ingress.
    return canChoose && goesToCanary(canary.route.ingress, visit) ? { ...canary, settings: best.ingress } : main
  }
  const defaultValue = inOrder.find(
    ({ spec }) => spec?.defaultBackend && (!spec.rules?.length || spec.rules.some((rule) => level?.(rule.host ?? ""))),
  )
  return (
    defaultValue?.spec?.defaultBackend &&
    routeTo({ ingress: defaultValue, host: "" }, defaultValue.spec.defaultBackend, url, "defaultBackend")
  )
}

const ruleText = ({ host, path: { path = "/", pathType } }: Rule): string =>
  `host: ${host || "*"}, path: ${path}${pathType ? ` (${pathType})` : ""}`

function routeTo(
  { ingress, host }: Pick<Rule, "ingress" | "host">,
  { service }: Backend,
  path: string,
  rule: string,
): Chosen | undefined {
  const { metadata } = ingress
  const port = service?.port?.number ?? service?.port?.name
  return service && port !== undefined
    ? {
        route: { ingress, host, service: `${metadata.namespace}/${service.name}`, port, path },
        rule: `${rule} → Service ${service.name}:${port}`,
      }
    : undefined
}

/**
 * The rule's path as a regular expression, which is how nginx treats it with `rewrite-target` or `use-regex`. Returns
 * undefined if it has neither or the expression is invalid, and the path is then matched literally.
 */
const patternOf = ({ ingress, path }: Rule): RE2JS | undefined =>
  annotationOf(ingress, "rewrite-target") || annotationOf(ingress, "use-regex") === "true"
    ? compiled(`^${path.path ?? "/"}`, loadRe2().CASE_INSENSITIVE)
    : undefined

function fitsPath(found: Rule, path: string): boolean {
  const { path: own = "/", pathType } = found.path
  if (pathType === "Exact") return path === own
  const pattern = patternOf(found)
  if (pattern) return pattern.test(path)
  const begin = own.replace(/\/$/, "")
  return pathType === "Prefix" ? path === begin || path.startsWith(`${begin}/`) : path.startsWith(own)
}

const weightOf = ({ path: { path = "/", pathType } }: Rule): number => (pathType === "Exact" ? 1_000_000 : path.length)

/** The path to request from the Pod. The query and fragment are unchanged. */
function rewritten(found: Rule, url: string): string {
  const target = annotationOf(found.ingress, "rewrite-target")
  const [path = ""] = url.split(/[?#]/)
  const match = target === undefined ? undefined : patternOf(found)?.exec(path)
  return target !== undefined && match
    ? target.replace(/\$(\d)/g, (_, group: string) => match[Number(group)] ?? "") + url.slice(path.length)
    : url
}
