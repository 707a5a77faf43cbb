// https://kubernetes.github.io/ingress-nginx/user-guide/tls/
import type { ApiObject } from "../../../core/api/meta.ts"
import { certificateIn, isValidFor, serverCertificate } from "../../../core/api/x509/server-certificates.ts"
import { refusal, success, type Result } from "../../../core/base/result.ts"
import { annotationOf, type Ingress } from "./ingress.ts"

type Secrets = (key: string) => ApiObject | undefined

/** The certificate for hosts that have no usable one of their own, unless --default-ssl-certificate names a Secret. */
export const fakeCertificate = (now: number): string =>
  serverCertificate(
    [
      ["O", "Acme Co"],
      ["CN", "Kubernetes Ingress Controller Fake Certificate"],
    ],
    ["ingress.local"],
    now,
  )

const covers = (name: string, host: string): boolean => name === host || name === host.replace(/^[^.]+/, "*")

/**
 * The certificate of a host, or the warning that the controller logs before it uses the default one.
 * Undefined unless an Ingress has both a rule and a `tls` section for the host.
 */
export function certificateFor(
  ingresses: readonly Ingress[],
  host: string,
  secrets: Secrets,
): Result<string> | undefined {
  const ingress = ingresses.find(
    ({ spec }) => spec?.tls?.length && spec.rules?.some((rule) => covers(rule.host ?? "", host)),
  )
  const entries = (ingress?.spec?.tls ?? []).map(({ hosts = [], secretName }) => {
    const key = `${ingress?.metadata.namespace}/${secretName}`
    const secret = secrets(key)
    return { hosts, secretName, key, loaded: secret && certificateIn(secret) }
  })
  if (!ingress) return undefined
  const entry =
    entries.find(({ hosts }) => hosts.some((name) => covers(name, host))) ??
    entries.find(({ loaded }) => loaded?.ok && isValidFor(loaded.value, host))
  if (entry?.secretName === undefined)
    return refusal(`Host "${host}" is listed in the TLS section but secretName is empty. Using default certificate`)
  const { key, loaded } = entry
  if (!loaded?.ok)
    return refusal(
      `Error getting SSL certificate "${key}": ${loaded?.error ?? `local SSL certificate ${key} was not found`}. Using default certificate`,
    )
  return isValidFor(loaded.value, host)
    ? success(loaded.value)
    : refusal(
        `SSL certificate "${key}" does not contain a Common Name or Subject Alternative Name for server "${host}". Using default certificate`,
      )
}

/** A host with TLS redirects plain HTTP unless an annotation says otherwise. */
export const redirectsToHttps = (ingress: Ingress, hasTls: boolean): boolean =>
  annotationOf(ingress, "force-ssl-redirect") === "true" ||
  (hasTls && annotationOf(ingress, "ssl-redirect") !== "false")
