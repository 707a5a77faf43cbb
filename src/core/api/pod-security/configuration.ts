// Cluster-wide defaults and exemptions, from the API server's `--admission-control-config-file`.
// https://kubernetes.io/docs/tasks/configure-pod-container/enforce-standards-admission-controller/
import { listAt, textAt } from "../../base/json-path.ts"
import { isObject, type JsonObject } from "../../base/json.ts"
import type { Result } from "../../base/result.ts"
import { fieldErrorText } from "../field-error.ts"
import type { Labels } from "../selectors.ts"
import { readDocuments } from "../yaml.ts"
import { labelPrefix, namespacePolicy } from "./levels.ts"

export interface PodSecurityConfiguration {
  /** The values of the labels that a namespace does not set. */
  readonly defaults: Labels
  readonly usernames: readonly string[]
  readonly namespaces: readonly string[]
  readonly runtimeClasses: readonly string[]
}

export const defaultConfiguration: PodSecurityConfiguration = {
  defaults: {},
  usernames: [],
  namespaces: [],
  runtimeClasses: [],
}

type ReadFile = (path: string) => string | undefined

const failed = (error: string): Result<never> => ({ ok: false, error })

function readObject(path: string, readFile: ReadFile): Result<JsonObject> {
  const text = readFile(path)
  if (text === undefined) return failed(`open ${path}: no such file or directory`)
  const { documents, problem } = readDocuments(text)
  const value = documents[0]?.value
  return !problem && isObject(value) ? { ok: true, value } : failed(`${path} does not hold a YAML object`)
}

/** Reads an AdmissionConfiguration, whose PodSecurity entry is inline or in a file of its own. */
export function readConfiguration(path: string, readFile: ReadFile): Result<PodSecurityConfiguration> {
  const file = readObject(path, readFile)
  if (!file.ok) return file
  if (file.value["kind"] !== "AdmissionConfiguration") return failed(`${path} is not an AdmissionConfiguration`)
  const plugins = listAt(file.value, "plugins")
  const other = plugins.find(({ name }) => name !== "PodSecurity")
  if (other) return failed(`configuring the admission plugin "${textAt(other, "name")}" is not simulated`)
  const [plugin] = plugins
  if (!plugin) return { ok: true, value: defaultConfiguration }
  if (isObject(plugin["configuration"])) return configurationOf(plugin["configuration"])
  const ownPath = textAt(plugin, "path")
  const own = readObject(ownPath.startsWith("/") ? ownPath : path.replace(/[^/]*$/, "") + ownPath, readFile)
  return own.ok ? configurationOf(own.value) : own
}

function configurationOf({ kind, defaults, exemptions }: JsonObject): Result<PodSecurityConfiguration> {
  if (kind !== "PodSecurityConfiguration")
    return failed("the configuration of PodSecurity is not a PodSecurityConfiguration")
  const labels = Object.fromEntries(
    Object.entries(isObject(defaults) ? defaults : {}).map(([field, value]) => [
      labelPrefix + field,
      typeof value === "string" ? value : JSON.stringify(value),
    ]),
  )
  const [error] = namespacePolicy(labels).errors
  if (error) return failed(fieldErrorText(error).replace(/^metadata\.labels\[.*?\/(.*?)\]/, "defaults.$1"))
  const exempt = (field: string): readonly string[] =>
    [(isObject(exemptions) && exemptions[field]) || []].flat().map(String)
  return {
    ok: true,
    value: {
      defaults: labels,
      usernames: exempt("usernames"),
      namespaces: exempt("namespaces"),
      runtimeClasses: exempt("runtimeClasses"),
    },
  }
}
