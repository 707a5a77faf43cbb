import { millis, seconds, type Micros } from "../../core/base/time.ts"
import { cloudAddress } from "../../kubernetes/cloud/api.ts"
import { addressBlock } from "../../kubernetes/cloud/load-balancer.ts"
import type { HostSpec } from "../../core/sim/types.ts"
import { storageUnit } from "./cloud-storage.ts"
import { firstProfile } from "./profile-ids.ts"

/** Decides whether a `Topology` runs on the cloud. */
interface Placement {
  readonly profile: number
  readonly provider?: string
  readonly setup?: string
  readonly nodes: number
  readonly controlPlane: string
  readonly without: readonly string[]
}

/** Whether the machines are instances of the simulated cloud. That takes a complete cluster, with kubelets and add-ons. */
export const hasCloud = ({ profile, provider, setup, nodes, controlPlane, without }: Placement): boolean =>
  profile > firstProfile &&
  provider !== "bare-metal" &&
  setup !== "manual" &&
  nodes > 0 &&
  controlPlane === "pods" &&
  !without.includes("kubelets") &&
  !without.includes("addons")

/** The provider's programs. Each can be stopped on its own. */
const cloudPrograms = ["cloud-api", "health-checker"]

/** One host outside the zones stands for the whole provider. */
export const cloudHost: HostSpec = {
  name: "cloud",
  facts: { role: "cloud", zone: "", address: cloudAddress, block: addressBlock },
  units: [
    ...cloudPrograms.map((program) => ({ name: program, program, config: {}, restartMicros: seconds(1) })),
    storageUnit,
  ],
  fsyncMicros: millis(1),
  startMicros: 0 as Micros,
  bootMicros: seconds(5),
}
