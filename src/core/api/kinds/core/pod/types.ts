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
import type { Plain } from "../../../../base/json.ts"
import type { Served } from "../../../meta.ts"

/** A stored Pod, which always has both a spec and a status. */
export type Pod = Served<Omit<IPod, "spec" | "status">> & { spec: PodSpec; status: PodStatus }
export type PodSpec = Plain<IPodSpec>
export type PodStatus = Plain<IPodStatus>
export type PodTemplate = Plain<IPodTemplateSpec>
export type Container = Plain<IContainer>
export type EphemeralContainer = Plain<IEphemeralContainer>
export type ContainerStatus = Plain<IContainerStatus>
export type Probe = Plain<IProbe>
export type LifecycleHandler = Plain<ILifecycleHandler>
export type Volume = Plain<IVolume>

/** Whether the Pod's Ready condition is True. */
export const isReady = ({ status }: Pod): boolean =>
  status?.conditions?.some(({ type, status: is }) => type === "Ready" && is === "True") ?? false

/** Whether an init container is a sidecar, which keeps running beside the regular containers. */
export const isSidecar = (container: Pick<Container, "restartPolicy"> | undefined): boolean =>
  container?.restartPolicy === "Always"
