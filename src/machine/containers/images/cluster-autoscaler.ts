import { parseDuration } from "../../../core/base/duration.ts"
import { minutes, type Micros } from "../../../core/base/time.ts"
import type { ProcessConfig } from "../programs/contract.ts"
import { component, flagOf } from "./component.ts"

const defaultDelay = minutes(10)

const delayOf = (process: ProcessConfig, flag: string): Micros =>
  parseDuration(flagOf(process, flag) ?? "") ?? defaultDelay

/** It runs on the network of a control plane node, and uses the API server there. */
export const clusterAutoscaler = {
  ...component("cluster-autoscaler", /^v1\.3\d\.\d{1,2}$/, 42_000_000, (process) => ({
    server: process.address,
    leaderElect: flagOf(process, "leader-elect") !== "false",
    unneededMicros: delayOf(process, "scale-down-unneeded-time"),
    delayAfterAddMicros: delayOf(process, "scale-down-delay-after-add"),
  })),
  repository: "registry.k8s.io/autoscaling/cluster-autoscaler",
}
