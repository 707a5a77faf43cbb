/** The add-ons that have a manifest on the laptop. The page and the engine share this list. */
export const addonNames = ["dashboard", "flannel", "gateway", "ingress-nginx", "kindnet"] as const

export type AddonName = (typeof addonNames)[number]

export const addonPath = (name: AddonName): string => `/opt/addons/${name}.yaml`

/** The "gateway" add-on without its CRDs, for a cluster that has the published ones. Since profile 3. */
export const gatewayControllerPath = "/opt/addons/gateway-controller.yaml"
