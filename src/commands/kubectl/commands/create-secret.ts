import { keyPairError, readCertificate, readKey } from "../../../core/api/x509/pki.ts"
import { goQuote } from "../../../core/api/go-text.ts"
import { isConfigMapKey } from "../../../core/api/names.ts"
import { base64 } from "../../../core/base/base64.ts"
import { readFile, type Run } from "../../../machine/command-kit/effects.ts"
import type { Call, Command } from "../command.ts"
import { contentHash } from "../content-hash.ts"
import { addEnvironmentFiles, addFiles, addLiterals, checkContents, contentFlags, type Add } from "../contents.ts"
import { commandError } from "../../../machine/command-kit/errors.ts"
import type { Flag } from "../../../machine/command-kit/flags.ts"
import { createGenerated, generatorFlags, inKeyOrder, metadataFor, oneName } from "../generate.ts"
import { goJsonOfType } from "../../../core/api/go-json.ts"

/**
 * `kubectl create secret generic NAME`: takes its data from the same flags as `create configmap`, and also accepts
 * `--type`.
 */
export const createGenericSecret: Command = secretCommand(
  "generic",
  [...contentFlags, { name: "type", type: "text" }],
  function* (call, add) {
    const { flags } = call
    checkContents(call)
    addLiterals(flags.list("from-literal"), add)
    yield* addFiles(flags.list("from-file"), add)
    yield* addEnvironmentFiles(flags.list("from-env-file"), "secret", add)
    return flags.text("type")
  },
)

/** `kubectl create secret docker-registry NAME`: stores the credentials for an image registry. */
export const createDockerRegistrySecret: Command = secretCommand(
  "docker-registry",
  [
    ...["docker-username", "docker-password", "docker-email", "docker-server"].map((name): Flag => ({
      name,
      type: "text",
    })),
    { name: "from-file", type: "list" },
    { name: "append-hash", type: "bool" },
  ],
  function* ({ flags }, add) {
    const [username, password, email, server] = [
      flags.text("docker-username"),
      flags.text("docker-password"),
      flags.text("docker-email"),
      flags.text("docker-server", "https://index.docker.io/v1/"),
    ]
    const files = flags
      .list("from-file")
      .map((source) => (source.includes("=") ? source : `.dockerconfigjson=${source}`))
    if (files.length > 0) yield* addFiles(files, add)
    else if (username === "" || password === "" || server === "")
      throw commandError(
        "either --from-file or the combination of --docker-username, --docker-password and --docker-server is required",
      )
    else
      add(
        ".dockerconfigjson",
        goJsonOfType({
          auths: {
            [server]: {
              username,
              password,
              ...(email === "" ? {} : { email }),
              auth: base64(`${username}:${password}`),
            },
          },
        }),
      )
    return "kubernetes.io/dockerconfigjson"
  },
)

/**
 * `kubectl create secret tls NAME`: stores a certificate and its key. Checks only that both are PEM, not that they
 * match.
 */
export const createTlsSecret: Command = secretCommand(
  "tls",
  [
    { name: "cert", type: "text" },
    { name: "key", type: "text" },
    { name: "append-hash", type: "bool" },
  ],
  function* ({ flags }, add) {
    const [cert, key] = [flags.text("cert"), flags.text("key")]
    if (cert === "" || key === "") throw commandError("key and cert must be specified")
    const [certificate, privateKey] = [
      yield* contentOf(cert, `Cannot read file ${cert}, `),
      yield* contentOf(key, `Cannot read file ${key}, `),
    ]
    if (!hasPem(certificate, "CERTIFICATE")) throw commandError(noPem("certificate", certificate))
    if (!hasPem(privateKey, ".*PRIVATE KEY")) throw commandError(noPem("key", privateKey))
    const mismatch =
      readCertificate(certificate) && readKey(privateKey) && keyPairError({ certificate, key: privateKey })
    if (mismatch) throw commandError(mismatch)
    add("tls.crt", certificate)
    add("tls.key", privateKey)
    return "kubernetes.io/tls"
  },
)

/** Builds a `create secret` command. `fill` adds the data and returns the Secret's type. */
function secretCommand(word: string, flags: readonly Flag[], fill: (call: Call, add: Add) => Run<string>): Command {
  return {
    name: `create secret ${word}`,
    flags: [...generatorFlags, ...flags],
    *run(call) {
      const name = oneName(call)
      if (name === "") throw commandError("name must be specified")
      const entries = new Map<string, string>()
      const type = yield* fill(call, (key, value) => {
        const reasons = isConfigMapKey(key)
        if (reasons.length > 0)
          throw commandError(`${goQuote(key)} is not valid key name for a Secret ${reasons.join(";")}`)
        if (entries.has(key)) throw commandError(`cannot add key ${key}, another key by that name already exists`)
        entries.set(key, typeof value === "string" ? base64(value) : value.base64)
      })
      const data = inKeyOrder(Object.fromEntries(entries))
      const suffix = call.flags.bool("append-hash") ? `-${contentHash({ kind: "Secret", type, name, data })}` : ""
      const object = {
        kind: "Secret",
        apiVersion: "v1",
        metadata: metadataFor(call, name + suffix),
        ...(entries.size > 0 ? { data } : {}),
        ...(type === "" ? {} : { type }),
      }
      yield* createGenerated(call, object, { errorPrefix: "failed to create secret " })
    },
  }
}

function* contentOf(path: string, prefix = ""): Run<string> {
  const text = yield* readFile(path)
  if (typeof text !== "string") throw commandError(`${prefix}open ${path}: ${text.problem}`)
  return text
}

const hasPem = (text: string, label: string): boolean =>
  new RegExp(`-----BEGIN ${label}-----[\\s\\S]+-----END ${label}-----`).test(text)

/**
 * The error message for a certificate or key file that lacks the expected PEM block. Upstream: Go's `tls.X509KeyPair`.
 */
function noPem(what: "certificate" | "key", text: string): string {
  if (!/-----BEGIN .*-----/.test(text)) return `tls: failed to find any PEM data in ${what} input`
  const found = [...text.matchAll(/-----BEGIN (.*)-----/g)].map(([, label]) => label ?? "")
  if (what === "certificate")
    return found.length === 1 && found[0]?.endsWith("PRIVATE KEY")
      ? "tls: failed to find certificate PEM data in certificate input, but did find a private key; PEM inputs may have been switched"
      : `tls: failed to find "CERTIFICATE" PEM block in certificate input after skipping PEM blocks of the following types: [${found.join(" ")}]`
  return found.length === 1 && found[0] === "CERTIFICATE"
    ? "tls: found a certificate rather than a key in the PEM for the private key"
    : `tls: failed to find PEM block with type ending in "PRIVATE KEY" in key input after skipping PEM blocks of the following types: [${found.join(" ")}]`
}
