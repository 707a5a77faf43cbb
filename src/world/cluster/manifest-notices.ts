// A control plane component reports settings that are not simulated in its log, where few users look. So a node's shell
// also reports them after the command that wrote them into a manifest.
import { readDocuments } from "../../core/api/yaml.ts"
import { readApiServerConfig } from "../../kubernetes/apiserver/configuration.ts"
import { instantAt, type Instant } from "../../core/base/instant.ts"
import { listAt, textAt, valueAt } from "../../core/base/json-path.ts"
import { isObject, type Json } from "../../core/base/json.ts"
import { manifestPath } from "../../machine/config/kubeadm/manifests.ts"
import { ignoredSettingsOf, type Startup } from "../../machine/config/startup.ts"
import { machineOf } from "../../machine/containers/programs/startup.ts"
import { readManagerConfig } from "../../kubernetes/controllers/configuration.ts"
import { readSchedulerConfig } from "../../kubernetes/scheduler/configuration.ts"
import type { Context } from "../../core/sim/types.ts"

const readers = [
  ["kube-apiserver", readApiServerConfig],
  ["kube-controller-manager", readManagerConfig],
  ["kube-scheduler", readSchedulerConfig],
] as const

/** A manifest as the shell last saw it, and what was reported about it. */
interface Seen {
  readonly text: string
  readonly notices: readonly string[]
}

export function manifestNotices(context: Context): string {
  const { disk } = context
  let output = ""
  for (const [component, read] of readers) {
    const key = `manifest-notices/${component}`
    const [text, seen] = [disk.read(manifestPath(component)), disk.read(key) as Seen | undefined]
    if (typeof text !== "string" || text === seen?.text) continue
    const notices = ignoredSettingsOf(startupOf(context, readDocuments(text).documents[0]?.value), read)
    disk.write(key, { text, notices } satisfies Seen)
    for (const notice of notices) if (!seen?.notices.includes(notice)) output += `Orrery: ${component}: ${notice}\n`
  }
  return output
}

/** What the Pod's first container would start with. It sees the node's files through its hostPath volumes. */
function startupOf(context: Context, manifest: Json | undefined): Omit<Startup, "log"> {
  const pod = isObject(manifest) ? manifest : undefined
  const [container] = listAt(pod, "spec", "containers")
  const argv = ["command", "args"].flatMap((field) => valueAt(container, [field]) ?? []).map(String)
  function read(path: string): string | undefined {
    const mount = listAt(container, "volumeMounts").findLast((each) => path.startsWith(textAt(each, "mountPath")))
    const volume = mount && listAt(pod, "spec", "volumes").find(({ name }) => name === mount["name"])
    const entry =
      volume && context.disk.read(textAt(volume, "hostPath", "path") + path.slice(textAt(mount, "mountPath").length))
    return typeof entry === "string" ? entry : undefined
  }
  return { ...machineOf(context), argv, env: {}, now: instantAt(context.epochMicros as Instant, context.now), read }
}
