// The documents of a `--config` file. https://kubernetes.io/docs/reference/config-api/kubeadm-config.v1beta4/
import { goQuote } from "../../core/api/go-text.ts"
import { formatYamlError } from "../../core/api/yaml-errors.ts"
import { readToolDocuments } from "../../core/api/yaml.ts"
import { textAt } from "../../core/base/json-path.ts"
import { isObject, type JsonObject } from "../../core/base/json.ts"
import { commandError } from "../../machine/command-kit/errors.ts"
import type { Flag, Flags } from "../../machine/command-kit/flags.ts"
import { wrap, type Step } from "./command.ts"
import { read } from "./disk.ts"

export const apiVersion = "kubeadm.k8s.io/v1beta4"

export const configFlag: Flag = { name: "config", type: "text" }

const versions = {
  ClusterConfiguration: apiVersion,
  InitConfiguration: apiVersion,
  JoinConfiguration: apiVersion,
  KubeletConfiguration: "kubelet.config.k8s.io/v1beta1",
} as const

export type ConfigFile = Readonly<Partial<Record<keyof typeof versions, JsonObject>>>

export function parseConfigFile(text: string): ConfigFile {
  const { documents, problem } = readToolDocuments(text)
  if (problem) throw commandError(formatYamlError(problem))
  const file = new Map<string, JsonObject>()
  for (const document of documents.map(({ value }) => value).filter(isObject)) {
    const [kind, version] = [textAt(document, "kind"), textAt(document, "apiVersion")]
    if (kind === "" || version === "")
      throw commandError("invalid configuration: kind and apiVersion is mandatory information that must be specified")
    if (file.has(kind))
      throw commandError(`invalid configuration: kind ${goQuote(kind)} is specified twice in YAML file`)
    const known = Object.entries(versions).find(([name]) => name === kind)?.[1]
    if (version !== known)
      throw commandError(`a ${kind} of ${version} is not simulated${known === undefined ? "" : `: use ${known}`}`)
    file.set(kind, document)
  }
  return Object.fromEntries(file)
}

export function* readConfigFile(flags: Flags): Step<ConfigFile> {
  const path = flags.text(configFlag.name)
  return parseConfigFile(yield* wrap(`unable to read config from ${goQuote(path)} `, read(path)))
}
