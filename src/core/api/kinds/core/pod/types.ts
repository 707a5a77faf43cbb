import type {
  IContainer,
  IContainerStatus,
  IEphemeralContainer,
  ILifecycleHandler,
  IPod,
  IPodSpec,
  IPodStatus,
  IPodTemplateSpec,
  IProbe,
  IVolume,
} from "kubernetes-models/v1"
import type { Served } from "../../../meta.ts"

/** A stored Pod, which always has both a spec and a status. */
export type Pod = Served<Omit<IPod, "spec" | "status">> & { spec: PodSpec; status: PodStatus }
export type PodSpec = IPodSpec
export type PodStatus = IPodStatus
export type PodTemplate = IPodTemplateSpec
export type Container = IContainer
export type EphemeralContainer = IEphemeralContainer
export type ContainerStatus = IContainerStatus
export type Probe = IProbe
export type LifecycleHandler = ILifecycleHandler
export type Volume = IVolume

/** Whether the Pod's Ready condition is True. */
export const isReady = ({ status }: Pod): boolean =>
  status?.conditions?.some(({ type, status: is }) => type === "Ready" && is === "True") ?? false

/** Whether an init container is a sidecar, which keeps running beside the regular containers. */
export const isSidecar = (container: Pick<Container, "restartPolicy"> | undefined): boolean =>
  container?.restartPolicy === "Always"
