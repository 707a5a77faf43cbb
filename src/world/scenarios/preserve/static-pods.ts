// Manifests of static Pods that contradict each other.
import { nameOf, textAt } from "../../../core/base/json-path.ts"
import { equalJson, type JsonObject } from "../../../core/base/json.ts"
import { readMapping } from "../../../machine/config/config-file.ts"
import type { Startup } from "../../../machine/config/startup.ts"
import { manifestsFolder } from "../../../kubernetes/kubelet/static-pods/static-pods.ts"
import { harmIf, type Harm } from "./change.ts"

const namespaceOf = (pod: JsonObject): string => textAt(pod, "metadata", "namespace") || "default"

/** The kubelet also reads a backup copy in the directory, and upstream does not define which of the two it runs. */
export function conflictingManifestHarms(startup: Startup): readonly Harm[] {
  const pods = (startup.filesIn?.(manifestsFolder) ?? [])
    .filter((path) => !/^\.|\//.test(path.slice(manifestsFolder.length + 1)))
    .map((path) => readMapping(startup.read(path) ?? ""))
    .flatMap((manifest) => (manifest.ok && manifest.value["kind"] === "Pod" ? [manifest.value] : []))
  return pods.flatMap((pod, i) => {
    const name = nameOf(pod)
    const conflicts = (other: JsonObject): boolean =>
      nameOf(other) === name && namespaceOf(other) === namespaceOf(pod) && !equalJson(other, pod)
    const text = `has two different manifests for ${name} in ${manifestsFolder}, and its kubelet may run either`
    return harmIf(pods.slice(0, i).some(conflicts), "manifests", text, name)
  })
}
