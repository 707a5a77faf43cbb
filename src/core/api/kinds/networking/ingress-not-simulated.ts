import { listAt, textAt } from "../../../base/json-path.ts"
import type { ApiObject } from "../../meta.ts"

const prefix = "nginx.ingress.kubernetes.io/"
const obeyed: readonly string[] = [
  "rewrite-target",
  "use-regex",
  "ssl-redirect",
  "force-ssl-redirect",
  "proxy-body-size",
  "proxy-read-timeout",
  "affinity",
  "session-cookie-name",
  "session-cookie-path",
  "session-cookie-max-age",
  "session-cookie-expires",
  "session-cookie-secure",
  "session-cookie-samesite",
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

/** The annotations and paths of an Ingress that the simulated ingress-nginx ignores. */
export function ingressNotSimulated(ingress: ApiObject): readonly Gap[] {
  const { annotations = {} } = ingress.metadata
  const ignored = Object.keys(annotations)
    .filter((name) => isSetting(name) && !obeyed.includes(name))
    .map((name) => ({ path: `metadata.annotations[${name}]`, why: "the ingress controller ignores this annotation" }))
  return [...ignored, ...pcrePaths(ingress)]
}
