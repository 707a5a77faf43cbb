// Add-ons whose manifests are on the laptop, to be installed with `kubectl apply -f`.
import { toYaml } from "../../../core/api/yaml-writer.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import { memoised } from "../../../core/base/memo.ts"
import { addonPath, gatewayControllerPath, type AddonName } from "../../../core/base/addons.ts"
import { dashboardObjects } from "../../../kubernetes/addons/dashboard/manifest.ts"
import { examples } from "../../scenarios/examples.ts"
import { flannel } from "./flannel.ts"
import { gatewayAddon, gatewayController } from "./gateway.ts"
import { kindnet } from "./kindnet.ts"
import { kindnetRole } from "./rbac.ts"

export const manifest = (objects: readonly JsonObject[]): string =>
  objects.map((object) => toYaml(object)).join("---\n")

/** The manifests by path. `endpoint` is the address of the API server. */
export const addonFiles = memoised((endpoint): Readonly<Record<string, string>> => {
  const texts: Readonly<Partial<Record<AddonName, string>>> = {
    gateway: manifest(gatewayAddon()),
    "ingress-nginx": examples["ingress-nginx.yaml"] ?? "",
    kindnet: manifest([...kindnetRole, ...kindnet(endpoint)]),
  }
  return Object.fromEntries(Object.entries(texts).map(([name, text]) => [addonPath(name as AddonName), text]))
})

/** The same for profile 3. */
export const laterAddonFiles = memoised((endpoint): Readonly<Record<string, string>> => ({
  ...addonFiles(endpoint),
  [addonPath("dashboard")]: manifest(dashboardObjects("dashboard", { app: "dashboard" })),
  [addonPath("flannel")]: manifest(flannel("10.244.0.0/16")),
  [gatewayControllerPath]: manifest(gatewayController),
}))

/** The manifests that profile 5 replaces. */
export const revisedAddonFiles = memoised((): Readonly<Record<string, string>> => ({
  [addonPath("gateway")]: manifest(gatewayAddon(["v1beta1"])),
}))
