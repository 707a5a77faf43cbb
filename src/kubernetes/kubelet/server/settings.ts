// The settings of the kubelet's server: its certificate, and whom it lets in.
// https://kubernetes.io/docs/reference/access-authn-authz/kubelet-authn-authz/
import { textAt } from "../../../core/base/json-path.ts"
import { isObject, type Json, type JsonObject } from "../../../core/base/json.ts"
import type { Flags } from "../../../machine/config/flags.ts"
import { fail, requireKeyPair, type Startup } from "../../../machine/config/startup.ts"

export type ServerSettings = {
  readonly anonymous: boolean
  /** Whether bearer tokens are checked with a TokenReview. Otherwise they are ignored. */
  readonly reviewsTokens: boolean
  /** Empty if client certificates are ignored. */
  readonly clientCaFile: string
  readonly clientAuthority: string
  readonly authorization: "AlwaysAllow" | "Webhook"
  /** 0 if it is closed. */
  readonly readOnlyPort: number
  /** Whether logs, exec, attach, port forwarding and /run are served. */
  readonly debuggingHandlers: boolean
  /** `serverTLSBootstrap`: the certificate is requested from the cluster. */
  readonly requestsCertificate: boolean
  /** From `tlsCertFile`. */
  readonly given?: { readonly certificateFile: string; readonly keyFile: string; readonly certificate: string }
}

export const serverFields: readonly string[] = [
  "authentication.anonymous.enabled",
  "authentication.webhook.enabled",
  "authorization.mode",
  "enableDebuggingHandlers",
  "readOnlyPort",
  "serverTLSBootstrap",
  "tlsCertFile",
  "tlsPrivateKeyFile",
]

const legacyReadOnlyPort = 10_255
const portMax = 65_535
const dependencies = "failed to construct kubelet dependencies"
const invalid = "failed to validate kubelet configuration, error: invalid configuration"

/** Without a configuration file, the flags' open defaults apply. Upstream: applyLegacyDefaults. */
export function readServerSettings(
  startup: Startup,
  flags: Flags,
  file: JsonObject,
  clientCa: { readonly file: string; readonly bundle: string },
): ServerSettings {
  const isLegacy = !flags.text("config")
  const isOn = (flag: string, path: string, fallback: boolean): boolean =>
    flags.bool(flag) ?? switchAt(file, path) ?? fallback
  const authorization =
    flags.text("authorization-mode") ??
    (textAt(file, "authorization", "mode") || (isLegacy ? "AlwaysAllow" : "Webhook"))
  if (authorization !== "AlwaysAllow" && authorization !== "Webhook")
    return fail(`unknown authorization mode ${authorization}`, "failed to run Kubelet")
  const readOnlyPort =
    flags.number("read-only-port") ?? Number(file["readOnlyPort"] ?? (isLegacy ? legacyReadOnlyPort : 0))
  if (readOnlyPort < 0 || readOnlyPort > portMax)
    fail(`readOnlyPort (--read-only-port) ${readOnlyPort} must be between 0 and ${portMax}, inclusive`, invalid)
  const certificateFile = flags.text("tls-cert-file") ?? textAt(file, "tlsCertFile")
  const keyFile = flags.text("tls-private-key-file") ?? textAt(file, "tlsPrivateKeyFile")
  const pair = certificateFile || keyFile ? requireKeyPair(startup, certificateFile, keyFile, dependencies) : undefined
  return {
    anonymous: isOn("anonymous-auth", "authentication.anonymous.enabled", isLegacy),
    reviewsTokens: isOn("authentication-token-webhook", "authentication.webhook.enabled", !isLegacy),
    clientCaFile: clientCa.file,
    clientAuthority: clientCa.bundle,
    authorization,
    readOnlyPort,
    debuggingHandlers: isOn("enable-debugging-handlers", "enableDebuggingHandlers", true),
    requestsCertificate: isOn("rotate-server-certificates", "serverTLSBootstrap", false),
    ...(pair && { given: { certificateFile, keyFile, certificate: pair.certificate } }),
  }
}

function switchAt(file: JsonObject, path: string): boolean | undefined {
  const value = path.split(".").reduce<Json | undefined>((at, name) => (isObject(at) ? at[name] : undefined), file)
  if (typeof value === "boolean" || value === undefined || value === null) return value ?? undefined
  return fail(
    `json: cannot unmarshal ${typeof value} into Go struct field KubeletConfiguration.${path} of type bool`,
    "failed to load kubelet config file",
  )
}

/** The settings as fields of a KubeletConfiguration. */
export const serverConfiguration = ({ given, ...settings }: ServerSettings): JsonObject => ({
  ...(settings.readOnlyPort !== 0 && { readOnlyPort: settings.readOnlyPort }),
  ...(given && { tlsCertFile: given.certificateFile, tlsPrivateKeyFile: given.keyFile }),
  ...(settings.requestsCertificate && { serverTLSBootstrap: true }),
  authentication: {
    x509: settings.clientCaFile ? { clientCAFile: settings.clientCaFile } : {},
    webhook: { enabled: settings.reviewsTokens },
    anonymous: { enabled: settings.anonymous },
  },
  authorization: { mode: settings.authorization },
  enableDebuggingHandlers: settings.debuggingHandlers,
})
