// Why a CSI driver cannot do its work.
import { isCloudDriver } from "../../../../core/api/rules/csi.ts"
import { defineCause, type Reason } from "../../cause.ts"
import type { DiagnosisContext } from "../../rule.ts"
import { cloudApiDown } from "../node/cloud.ts"
import { componentOutage } from "../node/components.ts"

const noDriver = defineCause("not/no-driver", {
  text: "Orrery does not run the driver {{driver}} in this cluster.",
})
export const csiControllerDown = defineCause("not/csi-controller", {
  text: "The CSI controller is not working, so no volume is created, attached or detached.",
})
export const driverError = defineCause("not/driver-error", {
  text: "The driver retries with back-off. Its last error: {{message}}",
})
export const runsProcess = ({ machines }: DiagnosisContext, process: string, machine?: string): boolean =>
  machines.some(
    (each) =>
      (machine ?? each.name) === each.name &&
      each.condition === "up" &&
      each.processes.some(({ name, condition }) => name === process && condition === "running"),
  )

/** Why a driver cannot create or attach a volume; none if it can. */
export function driverObstacles(ctx: DiagnosisContext, driver: string): readonly Reason[] {
  // Nothing is known about the driver while the machines' real state is hidden.
  if (ctx.machines.length === 0 && isCloudDriver(driver)) return []
  const cloud = ctx.machines.find(({ name }) => name === "cloud")
  if (!cloud || !isCloudDriver(driver)) return [noDriver({ driver }, "")]
  const outage = componentOutage(ctx, "kube-controller-manager")
  return [
    ...(outage ? [outage] : []),
    ...(runsProcess(ctx, "csi-controller") ? [] : [csiControllerDown({}, "deployments/kube-system/csi-controller")]),
    ...(runsProcess(ctx, "cloud-api") && !cloud.cut ? [] : [cloudApiDown({}, "hosts/cloud")]),
  ]
}
