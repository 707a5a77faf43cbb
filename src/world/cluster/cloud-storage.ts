// The host setup that a cloud cluster needs for disks and file shares.
import { seconds } from "../../core/base/time.ts"
import { prePulled } from "../../machine/containers/runtime/pre-pulled.ts"
import type { HostSpec, Unit } from "../../core/sim/types.ts"
import { csiImage } from "./addons/csi.ts"

/** Starts with the first message for it, so it costs nothing in a cluster without volumes. */
const onDemand = (program: string, inputPrefix: string): Unit => ({
  name: program,
  program,
  config: {},
  restartMicros: seconds(1),
  hidden: true,
  inputPrefix,
  takesMessages: true,
})

export const storageUnit = onDemand("cloud-storage", "storage/")
const volumeIoUnit = onDemand("volume-io", "volume-io/")

export const withCloudVolumes = (spec: HostSpec): HostSpec => ({
  ...spec,
  units: [...spec.units, volumeIoUnit],
  disk: { ...spec.disk, ...prePulled([csiImage]) },
})
