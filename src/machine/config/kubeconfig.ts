// How a component finds the API server and authenticates to it. Upstream: client-go's clientcmd and rest.InClusterConfig.
import { goQuote } from "../../core/api/go-text.ts"
import { decodeToken } from "../../core/api/rules/service-account-token.ts"
import { accountUser } from "../../core/api/rbac/policy.ts"
import { valuesIn } from "../../core/api/x509/certificates.ts"
import { commonNameOf, keyPairError, readBundle, readCertificate } from "../../core/api/x509/pki.ts"
import { bytesIn } from "../../core/base/base64.ts"
import { deepFreeze } from "../../core/base/freeze.ts"
import { listAt, textAt } from "../../core/base/json-path.ts"
import { isObject, type JsonObject } from "../../core/base/json.ts"
import { memoised } from "../../core/base/memo.ts"
import { readMapping } from "./config-file.ts"
import { fail, noSuchFile, requireFile, type Startup } from "./startup.ts"

export type Credentials = {
  /** The URL as written, for log lines. */
  readonly url: string
  /** "ADDRESS:PORT" */
  readonly server: string
  readonly tls: { readonly serverName: string; readonly authority?: string; readonly certificate?: string }
  /** The user named by the certificate or the mounted ServiceAccount token. The name is empty without either. */
  readonly user: { readonly name: string; readonly groups: readonly string[] }
  readonly token?: string
}

const nobody = { name: "", groups: [] } as const
const accountDirectory = "/var/run/secrets/kubernetes.io/serviceaccount"
const noConfiguration = "no configuration has been provided, try setting KUBERNETES_MASTER environment variable"
const cachedMax = 200
const cachedLengthMax = 10_000
const decodeData = memoised(bytesIn, cachedMax, cachedLengthMax)

/** Reads the current context of a kubeconfig file. `prefix` goes before an error. */
export function loadKubeconfig(startup: Startup, path: string, prefix = ""): Credentials {
  const file = readMapping(startup.read(path) ?? fail(noSuchFile(path, "stat"), prefix))
  if (!file.ok) return fail(`error loading config file ${goQuote(path)}: ${file.error}`, prefix)
  const invalid = (error: string): never => fail(`invalid configuration: ${error}`, prefix)
  const entry = (section: string, name: string): JsonObject => {
    const found = listAt(file.value, `${section}s`).find((each) => each["name"] === name)?.[section]
    return isObject(found) ? found : {}
  }
  const context = entry("context", textAt(file.value, "current-context"))
  const names = { cluster: textAt(context, "cluster"), user: textAt(context, "user") }
  const [cluster, user] = [entry("cluster", names.cluster), entry("user", names.user)]
  const url = textAt(cluster, "server") || invalid(noConfiguration)
  if (url.startsWith("http://")) fail(`a server without TLS is not simulated: ${url}`, prefix)

  const content = (owner: JsonObject, name: string, field: string, label = field): string | undefined => {
    const [data, reference] = [textAt(owner, `${field}-data`), textAt(owner, field)]
    if (data !== "") return decodeData(data)
    if (reference === "") return undefined
    const full = reference.startsWith("/") ? reference : path.replace(/[^/]*$/, reference)
    return startup.read(full) ?? invalid(`unable to read ${label} ${full} for ${name} due to ${noSuchFile(full)}`)
  }
  const authority = content(cluster, names.cluster, "certificate-authority")
  if (authority !== undefined && readBundle(authority).length === 0)
    fail("unable to load root certificates: unable to parse bytes as PEM block", prefix)
  const certificate = content(user, names.user, "client-certificate", "client-cert")
  const key = content(user, names.user, "client-key")
  if (certificate !== undefined && key === undefined)
    invalid(
      `client-key-data or client-key must be specified for ${names.user} to use the clientCert authentication method.`,
    )
  const pairError = certificate !== undefined && key !== undefined && keyPairError({ certificate, key })
  if (pairError) fail(pairError, prefix)

  const [token, tokenFile] = [textAt(user, "token"), textAt(user, "tokenFile")]
  const { server, serverName } =
    addressOf(startup, url, "443") ?? fail(`host must be a URL or a host:port pair: ${goQuote(url)}`, prefix)
  return deepFreeze({
    url,
    server,
    tls: {
      serverName: textAt(cluster, "tls-server-name") || serverName,
      // Without a CA the client trusts the system's roots, none of which signed the API server's certificate.
      ...(cluster["insecure-skip-tls-verify"] === true ? {} : { authority: authority ?? "" }),
      // The key stays with the client, even if it shares a file with the certificate.
      ...(certificate === undefined ? {} : { certificate: certificate.replace(privateKeyBlock, "") }),
    },
    user:
      certificate !== undefined
        ? userOfCertificate(certificate)
        : tokenFile === ""
          ? nobody
          : userOfToken(requireFile(startup, tokenFile, prefix)),
    ...(token === "" ? {} : { token }),
  })
}

const privateKeyBlock = /-----BEGIN [A-Z ]*PRIVATE KEY-----[^-]*-----END [A-Z ]*PRIVATE KEY-----\n?/

/** The kubeconfig at `path`. Without one, the Service `kubernetes` and the Pod's ServiceAccount. */
export function loadCredentials(startup: Startup, path: string | undefined, prefix = ""): Credentials {
  if (path) return loadKubeconfig(startup, path, prefix)
  const { KUBERNETES_SERVICE_HOST: host, KUBERNETES_SERVICE_PORT: port } = startup.env
  const token = startup.read(`${accountDirectory}/token`)
  if (!host || !port || token === undefined) return fail(`invalid configuration: ${noConfiguration}`, prefix)
  const tls = { serverName: host, authority: startup.read(`${accountDirectory}/ca.crt`) ?? "" }
  return deepFreeze({ url: `https://${host}:${port}`, server: `${host}:${port}`, tls, user: userOfToken(token) })
}

/** A URL's endpoint, and the name that the server's certificate must have. Undefined if the URL is malformed. */
export function addressOf(
  { resolve }: Startup,
  url: string,
  defaultPort: string,
): { readonly server: string; readonly serverName: string } | undefined {
  const [, host, port = defaultPort] = /^(?:https?:\/\/)?([\w.-]+)(?::(\d+))?\/?$/.exec(url) ?? []
  return host === undefined ? undefined : { server: `${resolve(host)}:${port}`, serverName: host }
}

export function userOfCertificate(pem: string): Credentials["user"] {
  const subject = readCertificate(pem)?.subject ?? []
  return { name: commonNameOf(subject), groups: [...valuesIn(subject, "O"), "system:authenticated"] }
}

/** A real client sends the token, and reads the file again when the kubelet renews it. Here it states its user instead. */
function userOfToken(token: string): Credentials["user"] {
  const [, namespace, name] =
    /^system:serviceaccount:([^:]+):(.+)$/.exec(textAt(decodeToken(token.trim()), "sub")) ?? []
  return namespace && name ? accountUser(namespace, name) : nobody
}
