// I/O errors and latency on the volumes that a container writes to, as a failing or overloaded disk causes.
import { listAt, textAt } from "../../../core/base/json-path.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import { optional, record } from "../../../core/base/shape/record.ts"
import { duration, integerShape, oneOf, text } from "../../../core/base/shape/scalars.ts"
import { described, type Shaped } from "../../../core/base/shape/shape.ts"
import { millis } from "../../../core/base/time.ts"
import { containerImpairment } from "./container-impairment.ts"
import { containerField, containersOf, isChosenContainer } from "./pods.ts"

const scopeFields = {
  path: optional(
    described(
      "A mount path, or a directory or file below one. Default: all volumes",
      text({ max: 500, pattern: /^\/[^*?]*$/, like: "an absolute path without wildcards" }),
    ),
  ),
  share: optional(described("The percentage of accesses that are affected. Default: 100", integerShape(1, 100))),
  operations: optional(described("Which accesses are affected. Default: all", oneOf("all", "writes"))),
  ...containerField,
}

const errorMessages = {
  EIO: "Input/output error",
  ENOSPC: "No space left on device",
  EROFS: "Read-only file system",
  EACCES: "Permission denied",
} as const

const errorSettings = record({
  error: optional(described("The error. Default: EIO", oneOf("EIO", "ENOSPC", "EROFS", "EACCES"))),
  ...scopeFields,
})
const latencySettings = record({
  delay: optional(described("The delay of each access. Default: 200ms", duration)),
  ...scopeFields,
})

type Scope = Omit<Shaped<typeof latencySettings>, "delay">

export const volumeError = containerImpairment<Shaped<typeof errorSettings>>(
  errorSettings,
  ({ error = "EIO", path, share = 100, operations }) => ({
    type: "volume error",
    message: errorMessages[error],
    path,
    percent: share,
    // A full or read-only volume can still be read.
    writesOnly: operations === "writes" || error === "ENOSPC" || error === "EROFS",
  }),
  lacksVolume,
)

export const volumeLatency = containerImpairment<Shaped<typeof latencySettings>>(
  latencySettings,
  ({ delay = millis(200), path, share = 100, operations }) => ({
    type: "volume latency",
    micros: delay,
    path,
    percent: share,
    writesOnly: operations === "writes",
  }),
  lacksVolume,
)

/** The sources whose files the kubelet writes from API objects. */
const projectedSources = ["configMap", "secret", "projected", "downwardAPI"]

function lacksVolume(pod: JsonObject, scope: Scope): string | undefined {
  if (textAt(pod, "metadata", "namespace") === "kube-system")
    return "is a system component, for which volume faults are not simulated; SlowDisk and EtcdDiskLoss act on etcd"
  const { path } = scope
  const dataVolumes = listAt(pod, "spec", "volumes")
    .filter((volume) => !projectedSources.some((source) => source in volume))
    .map((volume) => textAt(volume, "name"))
  const isMounted = containersOf(pod)
    .filter((container) => isChosenContainer(container, scope))
    .flatMap((container) => listAt(container, "volumeMounts"))
    .filter((mount) => dataVolumes.includes(textAt(mount, "name")))
    .some((mount) => path === undefined || `${path}/`.startsWith(textAt(mount, "mountPath").replace(/\/?$/, "/")))
  return isMounted ? undefined : `mounts no claim, emptyDir or hostPath${path === undefined ? "" : ` at ${path}`}`
}
