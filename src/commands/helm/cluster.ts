import { collectionPath, objectPath } from "../../core/api/path.ts"
import type { ResourceType } from "../../core/api/resource-type.ts"
import type { Json } from "../../core/base/json.ts"
import { readVariable, type Run } from "../../machine/command-kit/effects.ts"
import { Client, isNotFound, type Attempt } from "../kubectl/client.ts"
import { compiledTypes, Discovery } from "../kubectl/discovery.ts"
import { CommandError, reasonText, commandError } from "../../machine/command-kit/errors.ts"
import { Flags, type Flag } from "../../machine/command-kit/flags.ts"
import { connect } from "../kubectl/kubeconfig.ts"
import { stringAt } from "../../machine/command-kit/mutable.ts"
import type { Capabilities } from "./built-in-objects.ts"
import type { LookupKey } from "./render.ts"
import { parseVersion, type Version } from "./semver.ts"

/** Helm's connection flags, and kubectl's names for them. */
const connectionFlags: readonly (Flag & { readonly inKubectl: string })[] = [
  { name: "kubeconfig", type: "text", inKubectl: "kubeconfig" },
  { name: "kube-context", type: "text", inKubectl: "context" },
  { name: "kube-apiserver", type: "text", inKubectl: "server" },
  { name: "kube-token", type: "text", inKubectl: "token" },
  { name: "kube-as-user", type: "text", inKubectl: "as" },
  { name: "kube-as-group", type: "array", inKubectl: "as-group" },
  { name: "kube-ca-file", type: "text", inKubectl: "certificate-authority" },
  { name: "kube-insecure-skip-tls-verify", type: "bool", inKubectl: "insecure-skip-tls-verify" },
]

export const globalFlags: readonly Flag[] = [
  { name: "namespace", short: "n", type: "text" },
  ...connectionFlags,
  { name: "debug", type: "bool" },
]

export interface Cluster {
  readonly client: Client
  readonly discovery: Discovery
  /** The namespace of the release. */
  readonly namespace: string
  readonly version: Version
}

function* connectionOf(flags: Flags): ReturnType<typeof connect> {
  const given = connectionFlags.filter(({ name }) => flags.given(name))
  return yield* connect(new Flags(new Map(given.map(({ name, inKubectl }) => [inKubectl, flags.list(name)]))))
}

export function* namespaceOf(flags: Flags): Run<string> {
  const named = flags.text("namespace") || (yield* readVariable("HELM_NAMESPACE"))
  if (named) return named
  try {
    return (yield* connectionOf(flags)).namespace
  } catch (error) {
    // `helm template` works without a kubeconfig.
    if (!(error instanceof CommandError)) throw error
    return "default"
  }
}

const defaultVersion: Version = { numbers: [1, 36, 0], prerelease: "" }

export function* openCluster(flags: Flags): Run<Cluster> {
  const client = new Client(yield* connectionOf(flags))
  const response = yield* client.raw("GET", "/version")
  if (!response.ok) {
    const { failure } = response
    const reason =
      failure.type === "unreachable" ? `Get "${client.server}/version": ${failure.error.message}` : reasonText(failure)
    throw commandError(`kubernetes cluster unreachable: ${reason}`)
  }
  const version = parseVersion(stringAt(response.body, "gitVersion")) ?? defaultVersion
  return { client, discovery: new Discovery(client), namespace: yield* namespaceOf(flags), version }
}

/** The body of a response, or undefined if the object does not exist. */
export function unlessMissing<Content>(attempt: Attempt<Content>): Content | undefined {
  if (attempt.ok) return attempt.body
  if (isNotFound(attempt.failure)) return undefined
  throw new CommandError([attempt.failure])
}

const groupVersions = (types: readonly ResourceType[]): string[] => [
  ...new Set(types.map(({ apiVersion }) => apiVersion)),
]

export function* capabilitiesOf({ discovery, version }: Cluster): Run<Capabilities> {
  // A search that finds nothing refreshes the cached types, which Helm always does.
  yield* discovery.find(() => undefined)
  const { all } = yield* discovery.types()
  return {
    kubeVersion: version,
    apiVersions: [...groupVersions(all), ...all.map(({ apiVersion, kind }) => `${apiVersion}/${kind}`)],
  }
}

/** The capabilities that `helm template` and `helm lint` assume. */
export function offlineCapabilities(flags: Flags): Capabilities {
  const text = flags.text("kube-version")
  const kubeVersion = text === "" ? defaultVersion : parseVersion(text)
  if (!kubeVersion) throw commandError(`invalid kube version '${text}': invalid semantic version`)
  // Helm is not built with the API aggregator's types.
  const types = compiledTypes.all.filter(({ group }) => group !== "apiregistration.k8s.io")
  return { kubeVersion, apiVersions: [...groupVersions(types), ...flags.list("api-versions")] }
}

export function* lookUp({ client, discovery }: Cluster, [apiVersion, kind, namespace, name]: LookupKey): Run<Json> {
  const type = yield* discovery.find((types) => types.byKind(apiVersion, kind))
  if (!type) throw commandError(`unable to get apiresource from unstructured: ${apiVersion}, Kind=${kind}`)
  const path = name === "" ? collectionPath(type, namespace) : objectPath(type, namespace, name)
  return unlessMissing(yield* client.raw("GET", path)) ?? {}
}
