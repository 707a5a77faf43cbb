import { defaultPath } from "../../../machine/containers/images/image.ts"
import type { ApiObject } from "../../../core/api/meta.ts"
import type { Container, Pod } from "../../../core/api/kinds/core/pod/types.ts"
import { refusal, success, type Result } from "../../../core/base/result.ts"
import { expand, expandedMax } from "../../../core/api/expansion.ts"
import { fieldOf, resourceOf, type DownwardApiContext } from "./downward-api.ts"
import { everyContainer } from "../kuberuntime/restart-policy.ts"
import { dataOf, missingText, type Sources } from "../volumes/contents.ts"
import { valueInEnvFile } from "./env-file.ts"
import { hostNameOf } from "./dns-files.ts"

export type Environment = Readonly<Record<string, string>>

type Variable = NonNullable<Container["env"]>[number]
type FileReference = NonNullable<NonNullable<Variable["valueFrom"]>["fileKeyRef"]>
/** Finds a file in one of the Pod's emptyDir volumes. `path` is where it is on the node. */
type VolumeReader = (
  volume: string,
  file: string,
) => { readonly path: string; readonly text: string | undefined } | undefined
type Reference = { readonly name?: string; readonly optional?: boolean }

/**
 * The error for a command or environment that exceeds ARG_MAX (Linux's E2BIG). On a real node the container is created
 * first, and then fails to start with this error.
 */
export const tooLong = refusal("argument list too long")

/**
 * Builds a container's environment, or returns an error. `env` overrides `envFrom`, which overrides the Service
 * variables in `services`. A value in `env` can reference earlier variables and the Service variables. Upstream:
 * makeEnvironmentVariables.
 */
export function environmentOf(
  pod: Pod,
  container: Container,
  services: Environment,
  { surroundings: downwardApi, object }: Pick<Sources, "surroundings" | "object">,
  readVolume: VolumeReader = () => undefined,
): Result<Environment> {
  const own: Record<string, string> = {}
  for (const { configMapRef, secretRef, prefix = "" } of container.envFrom ?? []) {
    const found = referencedObject(object, configMapRef ? "configmaps" : "secrets", configMapRef ?? secretRef ?? {})
    if (!found.ok) return found
    if (found.value) for (const [key, value] of Object.entries(dataOf(found.value))) own[prefix + key] = value
  }
  let size = 0
  for (const variable of container.env ?? []) {
    const value = variable.value
      ? success(expand(variable.value, (name) => own[name] ?? services[name]))
      : variable.valueFrom?.fileKeyRef
        ? fileEntry(variable.valueFrom.fileKeyRef, readVolume)
        : valueFrom(pod, container, variable, downwardApi, object)
    if (!value.ok) return value
    size += value.value?.length ?? 0
    if (size > expandedMax) return tooLong
    if (value.value !== undefined) own[variable.name] = value.value
  }
  return success({ PATH: defaultPath, HOSTNAME: hostNameOf(pod), ...services, ...own })
}

/** Looks up a referenced ConfigMap or Secret. The value is undefined if it is optional and missing. */
function referencedObject(
  object: Sources["object"],
  plural: "configmaps" | "secrets",
  { name = "", optional = false }: Reference,
): Result<ApiObject | undefined> {
  const found = object(plural, name)
  return found.ok && !found.value && !optional ? refusal(missingText(plural, name)) : found
}

/** Resolves a variable's `valueFrom`. The value is undefined if the source is optional and missing. */
function valueFrom(
  pod: Pod,
  container: Container,
  { valueFrom: from }: Variable,
  downwardApi: DownwardApiContext,
  object: Sources["object"],
): Result<string | undefined> {
  if (from?.fieldRef) return fieldOf(pod, from.fieldRef.fieldPath, downwardApi)
  if (from?.resourceFieldRef) {
    const named = from.resourceFieldRef.containerName
    const other = named ? everyContainer(pod.spec).find(({ name }) => name === named) : container
    return other ? resourceOf(other, from.resourceFieldRef, downwardApi) : refusal(`container ${named} not found`)
  }
  if (from?.configMapKeyRef) return entry(pod, object, "configmaps", from.configMapKeyRef)
  return from?.secretKeyRef ? entry(pod, object, "secrets", from.secretKeyRef) : success("")
}

function fileEntry(
  { volumeName, path, key, optional }: FileReference,
  readVolume: VolumeReader,
): Result<string | undefined> {
  const file = readVolume(volumeName, path)
  if (!file) return refusal(`cannot find the volume "${volumeName}" referenced by FileKeyRef`)
  if (file.text === undefined)
    return optional
      ? success(undefined)
      : refusal(`couldn't parse env file: open ${file.path}: no such file or directory`)
  const value = valueInEnvFile(file.text, key)
  if (!value.ok) return refusal(`couldn't parse env file: ${value.error}`)
  return value.value !== undefined || optional
    ? value
    : refusal(`environment variable key "${key}" not found in file "${file.path}"`)
}

function entry(
  { metadata }: Pod,
  object: Sources["object"],
  plural: "configmaps" | "secrets",
  reference: Reference & { readonly key: string },
): Result<string | undefined> {
  const found = referencedObject(object, plural, reference)
  if (!found.ok || !found.value) return found.ok ? success(undefined) : found
  const value = Object.hasOwn(dataOf(found.value), reference.key) ? dataOf(found.value)[reference.key] : undefined
  if (value !== undefined || reference.optional) return success(value)
  return refusal(
    `couldn't find key ${reference.key} in ${plural === "configmaps" ? "ConfigMap" : "Secret"} ${metadata.namespace ?? ""}/${reference.name ?? ""}`,
  )
}
