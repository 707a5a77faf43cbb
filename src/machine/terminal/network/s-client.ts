// `openssl s_client`: makes a TLS handshake and prints the server's certificate. It sends no data.
import { nameText, type Certificate } from "../../../core/api/x509/certificates.ts"
import { readBundle, readCertificate } from "../../../core/api/x509/pki.ts"
import { problemOf, type CertificateProblem } from "../../../core/api/x509/server-certificates.ts"
import { parseAddress } from "../../../core/base/cidr.ts"
import type { NetError } from "../../net/sockets.ts"
import { instantNow, print, printError, readFile } from "../effects.ts"
import type { ProgramArgs } from "../machine.ts"
import type { RpcOutcome } from "../rpc.ts"
import { addressOf, type ExchangeResult, type NetworkRun } from "./effects.ts"
import { connectTimeout, isControlPlane, selfSignedPorts } from "./http.ts"

const valuedOptions = ["connect", "servername", "CAfile"]
const switches = ["showcerts", "noservername"]

/** The options by name, or an error. An operand stands for -connect. */
function parseOptions(argv: readonly string[]): ReadonlyMap<string, string> | string {
  const options = new Map<string, string>()
  for (let i = 0; i < argv.length; i++) {
    const word = argv[i] ?? ""
    const name = word.replace(/^--?/, "")
    if (name === word) options.set("connect", word)
    else if (switches.includes(name)) options.set(name, "")
    else if (!valuedOptions.includes(name)) return `the option ${word} is unknown or not simulated`
    else if (++i < argv.length) options.set(name, argv[i] ?? "")
    else return `Option ${word} needs a value`
  }
  return options
}

type Handshake = { readonly certificate: string } | { readonly error: string }

const connectErrors: Readonly<Partial<Record<NetError["code"], readonly [text: string, errno: number]>>> = {
  refused: ["Connection refused", 111],
  unreachable: ["No route to host", 113],
}

function connectError(code: NetError["code"]): Handshake {
  const [text, errno] = connectErrors[code] ?? ["Connection timed out", 110]
  return { error: `BIO_connect: ${text}\nconnect:errno=${errno}` }
}

const noCertificate: Handshake = { error: "no peer certificate available" }

function* handshakeWithControlPlane(address: string, port: number): NetworkRun<Handshake> {
  if (selfSignedPorts.includes(port)) return { error: `s_client: the certificate of port ${port} is not simulated` }
  const request = { address, port, tls: { handshakeOnly: true }, payload: {}, streams: false } as const
  const outcome = (yield { type: "rpc", ...request, withinMicros: connectTimeout }) as RpcOutcome
  if (!("error" in outcome)) return noCertificate
  const { code, certificate } = outcome.error
  return certificate ? { certificate } : code === "closed" ? noCertificate : connectError(code)
}

function* handshake(address: string, port: number, serverName: string): NetworkRun<Handshake> {
  if (isControlPlane(address, port)) return yield* handshakeWithControlPlane(address, port)
  const words = { type: "container/connect", serverName } as const
  const got = (yield { type: "exchange", address, port, words, withinMicros: connectTimeout }) as
    | ExchangeResult
    | "late"
  if (got === "late" || "error" in got) return connectError(got === "late" ? "timeout" : got.error.code)
  return typeof got.tls === "object" ? got.tls : noCertificate
}

/** s_client does not check the server's name. */
const verifyCodes: Readonly<Record<CertificateProblem | "none", string>> = {
  none: "0 (ok)",
  "wrong name": "0 (ok)",
  expired: "10 (certificate has expired)",
  "self-signed": "18 (self-signed certificate)",
  untrusted: "21 (unable to verify the first certificate)",
}

const report = (pem: string, { subject, issuer }: Certificate, verification: string): string => `CONNECTED(00000003)
---
Certificate chain
 0 s:${nameText(subject)}
   i:${nameText(issuer)}
---
Server certificate
${pem.trim()}
subject=${nameText(subject)}
issuer=${nameText(issuer)}
---
(protocol versions, ciphers and sending data are not simulated)
Verify return code: ${verification}
---
`

export function* sClient({ argv }: ProgramArgs): NetworkRun<number> {
  const options = parseOptions(argv)
  if (typeof options === "string") return yield* fail(`s_client: ${options}`)
  const [, host, port] = /^([^:]+):(\d{1,5})$/.exec(options.get("connect") ?? "") ?? []
  if (host === undefined || Number(port) > 65_535)
    return yield* fail("s_client: specify the server with -connect HOST:PORT")
  const caFile = options.get("CAfile")
  const authority = caFile === undefined ? undefined : yield* readFile(caFile)
  if (typeof authority === "object") return yield* fail(`s_client: cannot read ${caFile}: ${authority.problem}`)
  if (authority !== undefined && readBundle(authority).length === 0)
    return yield* fail(`s_client: no certificate found in ${caFile}`)
  const address = yield* addressOf(host)
  if (address === undefined) return yield* fail(`s_client: ${host}: Name or service not known`)
  const defaultName = parseAddress(host) || options.has("noservername") ? "" : host
  const result = yield* handshake(address, Number(port), (options.get("servername") ?? defaultName).toLowerCase())
  if ("error" in result) return yield* fail(result.error)
  const certificate = readCertificate(result.certificate)
  if (!certificate) return yield* fail("s_client: the server's certificate cannot be read")
  const problem = problemOf(result.certificate, host, yield* instantNow(), authority)
  yield* print(report(result.certificate, certificate, verifyCodes[problem ?? "none"]))
  return 0
}

function* fail(message: string): NetworkRun<number> {
  yield* printError(`${message}\n`)
  return 1
}
