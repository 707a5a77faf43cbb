/** The add-ons whose code loads on demand. A topology can list them. Each has a namespace of the same name. */
export const optionalAddonNames = ["argocd", "monitoring"] as const

export type OptionalAddonName = (typeof optionalAddonNames)[number]

/** The add-ons that have a manifest on the laptop. The page and the engine share this list. */
export const addonNames = [
  "dashboard",
  "flannel",
  "gateway",
  "ingress-nginx",
  "kindnet",
  ...optionalAddonNames,
] as const

export type AddonName = (typeof addonNames)[number]

export const addonPath = (name: AddonName): string => `/opt/addons/${name}.yaml`

/** The "gateway" add-on without its CRDs, for a cluster that has the published ones. Since profile 3. */
export const gatewayControllerPath = "/opt/addons/gateway-controller.yaml"

/** The namespaces of the cluster's own components and of its optional add-ons. */
export const systemNamespaces: readonly string[] = ["kube-system", ...optionalAddonNames]
