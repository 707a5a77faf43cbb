import { listAt, textAt } from "../../../base/json-path.ts"
import type { ApiObject } from "../../meta.ts"
import type { ConfigMap } from "../core/config-map.ts"

const prefix = "nginx.ingress.kubernetes.io/"
const obeyed: readonly string[] = [
  "rewrite-target",
  "use-regex",
  "ssl-redirect",
  "force-ssl-redirect",
  "proxy-body-size",
  "proxy-connect-timeout",
  "proxy-read-timeout",
  "proxy-next-upstream",
  "proxy-next-upstream-timeout",
  "proxy-next-upstream-tries",
  "affinity",
  "session-cookie-name",
  "session-cookie-path",
  "session-cookie-max-age",
  "session-cookie-expires",
  "session-cookie-secure",
  "session-cookie-samesite",
  "session-cookie-change-on-failure",
  "canary",
  "canary-by-header",
  "canary-by-header-value",
  "canary-by-header-pattern",
  "canary-by-cookie",
  "canary-weight",
  "canary-weight-total",
].map((name) => prefix + name)

/** Annotations that configure an ingress controller or cert-manager. Others are informational. */
const isSetting = (name: string): boolean =>
  /(^|\.)ingress\.kubernetes\.io\/|^(nginx\.org|cert-manager\.io|haproxy\.org|konghq\.com)\/|^kubernetes\.io\/tls-acme$/.test(
    name,
  )

interface Gap {
  readonly path: string
  readonly why: string
}

/** Lookaround, atomic groups, backreferences and possessive quantifiers: nginx's PCRE has them, and RE2 does not. */
const needsPcre = (path: string): boolean =>
  /\(\?(<?[=!]|>)|\\[1-9]|[*+?}]\+/.test(path.replaceAll(/\\[pP]\{[^}]*\}|\\[^1-9]|\[[^\]]*\]/g, "x"))

function pcrePaths(ingress: ApiObject): readonly Gap[] {
  const { annotations = {} } = ingress.metadata
  if (!annotations[`${prefix}rewrite-target`] && annotations[`${prefix}use-regex`] !== "true") return []
  const why = "paths are RE2 expressions here, without lookaround or backreferences, so this one matches no request"
  return listAt(ingress, "spec", "rules").flatMap((rule, i) =>
    listAt(rule, "http", "paths").flatMap((each, j) =>
      needsPcre(textAt(each, "path")) ? { path: `spec.rules[${i}].http.paths[${j}].path`, why } : [],
    ),
  )
}

/** nginx can retry without a limit, which would flood the simulation if every endpoint refuses at once. */
export const upstreamTriesMax = 20

function unlimitedTries({ metadata }: ApiObject): readonly Gap[] {
  const name = `${prefix}proxy-next-upstream-tries`
  const tries = Number.parseInt(metadata.annotations?.[name] ?? "", 10)
  const why = `a request gets at most ${upstreamTriesMax} tries`
  return tries === 0 || tries > upstreamTriesMax ? [{ path: `metadata.annotations[${name}]`, why }] : []
}

/** The annotations and paths of an Ingress that the simulated ingress-nginx ignores. */
export function ingressNotSimulated(ingress: ApiObject): readonly Gap[] {
  const { annotations = {} } = ingress.metadata
  const ignored = Object.keys(annotations)
    .filter((name) => isSetting(name) && !obeyed.includes(name))
    .map((name) => ({ path: `metadata.annotations[${name}]`, why: "the ingress controller ignores this annotation" }))
  return [...ignored, ...unlimitedTries(ingress), ...pcrePaths(ingress)]
}

/** The name of the controller's ConfigMap in its published manifests, its chart and minikube's add-on. */
const controllerName = /(ingress-nginx|nginx-ingress)-controller$/
/** The controller's other ConfigMaps have names that a user might also choose. */
const commonNames: readonly string[] = ["nginx-configuration", "tcp-services", "udp-services"]

function belongsToController({ name, namespace, labels }: ConfigMap["metadata"]): boolean {
  if (labels?.["app.kubernetes.io/name"] === "ingress-nginx" || controllerName.test(name)) return true
  return namespace === "ingress-nginx" && commonNames.includes(name)
}

/** The keys of the ingress controller's ConfigMap, none of which has an effect. Other ConfigMaps have no such keys. */
export function ingressSettingsNotSimulated({ metadata, data }: ConfigMap): readonly Gap[] {
  if (!belongsToController(metadata)) return []
  return Object.keys(data ?? {}).map((key) => {
    const instead = obeyed.includes(prefix + key) ? `, so give each Ingress the annotation ${prefix}${key}` : ""
    return { path: `data[${key}]`, why: `the ingress controller does not read its ConfigMap${instead}` }
  })
}
