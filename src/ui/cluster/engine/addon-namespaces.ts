// An add-on's namespace is hidden like kube-system, but only with the add-on in it: a learner may use the name too.
import { optionalAddonNames, type OptionalAddonName } from "../../../core/base/addons.ts"
import { settings, hideNamespaces } from "../../view-state/settings.ts"
import { world } from "./world.ts"

/** An object that shows each add-on to be installed. */
const markers: Readonly<Record<OptionalAddonName, string>> = {
  argocd: "deployments/argocd/argocd-repo-server",
  monitoring: "deployments/monitoring/kube-state-metrics",
}

const installed = new Set<string>()

/** Whether a namespace belongs to the cluster or to an add-on, and not to the learner. */
export const isSystemNamespace = (name = ""): boolean => name === "kube-system" || installed.has(name)

/** Acts only when an add-on appears or disappears, so that the user can show its namespace. */
export function hideAddonNamespaces(): void {
  for (const name of optionalAddonNames) {
    const isInstalled = world.getState().resources.has(markers[name])
    if (isInstalled === installed.has(name)) continue
    if (isInstalled) installed.add(name)
    else installed.delete(name)
    const others = settings.getState().hiddenNamespaces.filter((each) => each !== name)
    hideNamespaces(isInstalled ? [...others, name] : others)
  }
}
