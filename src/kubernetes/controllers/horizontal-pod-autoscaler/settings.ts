import { minutes, seconds, type Micros } from "../../../core/base/time.ts"

/** The controller's settings: kube-controller-manager flags, and values that upstream's tests override. */
export interface Settings {
  /** `--horizontal-pod-autoscaler-tolerance` */
  readonly tolerance: number
  /** `--horizontal-pod-autoscaler-cpu-initialization-period` */
  readonly cpuInitialization: Micros
  /** `--horizontal-pod-autoscaler-initial-readiness-delay` */
  readonly initialReadinessDelay: Micros
  /** `--horizontal-pod-autoscaler-downscale-stabilization` */
  readonly stabilization: Micros
  /** The largest factor by which one step may scale up, for an autoscaler without `spec.behavior`. */
  readonly stepFactorMax: number
  /** The HPAScaleToZero feature gate, which is off by default in Kubernetes 1.36. */
  readonly toZero: boolean
}

export const settings: Settings = Object.freeze({
  tolerance: 0.1,
  cpuInitialization: minutes(5),
  initialReadinessDelay: seconds(30),
  stabilization: minutes(5),
  stepFactorMax: 2,
  toZero: false,
})
