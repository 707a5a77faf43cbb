// The flags for issuing and verifying ServiceAccount tokens.
import { defaultSigningKey, issuer } from "../../../core/api/rules/service-account-token.ts"
import { fromPem } from "../../../core/api/x509/der.ts"
import { readCertificate, readKey } from "../../../core/api/x509/pki.ts"
import { deepFreeze } from "../../../core/base/freeze.ts"
import { seconds } from "../../../core/base/time.ts"
import type { Flags } from "../../../machine/config/flags.ts"
import { fail, requireFile, type Startup } from "../../../machine/config/startup.ts"

export interface TokenSettings {
  /** `--service-account-issuer`. The first is written into new tokens, and all are accepted. */
  readonly issuers: readonly string[]
  /** `--api-audiences` */
  readonly audiences: readonly string[]
  /** The public keys of `--service-account-signing-key-file` and of `--service-account-key-file`, in DER. */
  readonly signingKey: string
  readonly keys: readonly string[]
  /** `--service-account-jwks-uri`. Empty for the server's own address. */
  readonly jwksUri: string
  /** `--service-account-max-token-expiration`, or 0. */
  readonly secondsMax: number
  /** `--service-account-extend-token-expiration` */
  readonly extendsExpiration: boolean
  /** `--service-account-lookup`: whether the Secret of a legacy token must still exist. */
  readonly looksUpSecrets: boolean
}

export const defaultTokenSettings: TokenSettings = deepFreeze({
  issuers: [issuer],
  audiences: [issuer],
  signingKey: defaultSigningKey,
  keys: [defaultSigningKey],
  jwksUri: "",
  secondsMax: 0,
  extendsExpiration: true,
  looksUpSecrets: true,
})

export function tokenSettingsOf(startup: Startup, flags: Flags): TokenSettings {
  const signingFile = flags.text("service-account-signing-key-file")
  const issuers = flags.list("service-account-issuer") ?? []
  const keyFiles = flags.list("service-account-key-file") ?? []
  if (!signingFile || issuers.length === 0)
    fail(
      "--service-account-signing-key-file, --service-account-issuer, and --api-audiences should be specified together",
    )
  const prefix = "failed to parse service-account-issuer-key-file"
  const signingKey =
    readKey(requireFile(startup, signingFile, prefix)) ??
    fail(
      `error reading private key file ${signingFile}: data does not contain a valid RSA or ECDSA private key`,
      prefix,
    )
  if (keyFiles.length === 0)
    fail("either `--service-account-key-file` or `--service-account-signing-endpoint` must be set")
  const secondsMax = Math.floor((flags.duration("service-account-max-token-expiration") ?? 0) / seconds(1))
  if (secondsMax !== 0 && (secondsMax < 3_600 || secondsMax > 2 ** 32))
    fail("the service-account-max-token-expiration must be between 1 hour and 2^32 seconds")
  const jwksUri = flags.text("service-account-jwks-uri") ?? ""
  if (jwksUri !== "" && !jwksUri.startsWith("https://"))
    fail(`service-account-jwks-uri requires https scheme, parsed as: ${jwksUri}`)
  const audiences = flags.list("api-audiences") ?? []
  return {
    issuers,
    audiences: audiences.length > 0 ? audiences : issuers,
    signingKey,
    keys: keyFiles.flatMap((path) => publicKeysIn(startup, path)),
    jwksUri,
    secondsMax,
    extendsExpiration: flags.bool("service-account-extend-token-expiration") ?? true,
    looksUpSecrets: flags.bool("service-account-lookup") ?? true,
  }
}

/** A file may hold several public keys, private keys and certificates. */
function publicKeysIn(startup: Startup, path: string): readonly string[] {
  const blocks = requireFile(startup, path).match(/-----BEGIN [A-Z ]+-----[^-]*-----END [A-Z ]+-----/g) ?? []
  const keys = blocks.flatMap(
    (block) => fromPem("PUBLIC KEY", block)?.encoded ?? readKey(block) ?? readCertificate(block)?.publicKey ?? [],
  )
  return keys.length > 0
    ? keys
    : fail(`error reading public key file ${path}: data does not contain any valid RSA or ECDSA public keys`)
}
