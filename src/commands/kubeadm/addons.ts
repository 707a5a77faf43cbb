// The two add-ons that kubeadm installs and upgrades. The Pod network is not among them.
import { textAt } from "../../core/base/json-path.ts"
import type { JsonObject } from "../../core/base/json.ts"
import type { AddonName, Addons, AddonSettings } from "./addon-manifests.ts"
import type { Api } from "./api.ts"
import { say, type Step } from "./command.ts"

/** Administrators edit the ConfigMaps, so existing ones are kept. Only `kubeadm init` replaces that of kube-proxy. */
export function* applyAddon(
  api: Api,
  addons: Addons,
  name: AddonName,
  settings: AddonSettings,
  command: "init" | "upgrade",
): Step {
  const retainedKinds =
    command === "init" && name === "kube-proxy" ? ["ServiceAccount"] : ["ServiceAccount", "ConfigMap"]
  for (const object of addons.objects(name, settings)) {
    const kind = textAt(object, "kind")
    if (retainedKinds.includes(kind)) yield* api.createOrRetain(object)
    else if (kind === "Service") yield* api.updateOrCreate(object)
    else yield* api.createOrUpdate(kind === "Deployment" ? yield* withCurrentReplicas(api, object) : object)
  }
  yield* say(`[addons] Applied essential addon: ${name}`)
}

export const corednsPath = "/apis/apps/v1/namespaces/kube-system/deployments/coredns"

function* withCurrentReplicas(api: Api, deployment: JsonObject): Step<JsonObject> {
  const replicas = ((yield* api.find(corednsPath))?.["spec"] as JsonObject | undefined)?.["replicas"]
  return replicas === undefined
    ? deployment
    : { ...deployment, spec: { ...(deployment["spec"] as JsonObject), replicas } }
}
