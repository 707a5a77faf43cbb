// CoreDNS and kube-proxy in the versions that belong to a release of Kubernetes.
import { nameOf } from "../../../core/base/json-path.ts"
import { isObject, type Json, type JsonObject } from "../../../core/base/json.ts"
import { formatRelease, type Release } from "../../../core/base/release.ts"
import { serviceAddress } from "../../../machine/config/kubeadm/settings.ts"
import type { Addons } from "../../../commands/kubeadm/addon-manifests.ts"
import { coredns, corednsImage } from "./coredns.ts"
import { kubeProxy, kubeProxyImage } from "./kube-proxy.ts"
import { addonRoles } from "./rbac.ts"

/** The CoreDNS of older minor releases. */
const corednsTags: Readonly<Record<number, string>> = { 34: "v1.12.1", 35: "v1.13.1" }

/** The image that replaces one of the simulated release's add-on images. Other images are unchanged. */
export function addonImageAt(image: string, release: Release): string {
  const tag =
    image === kubeProxyImage ? formatRelease(release) : image === corednsImage ? corednsTags[release.minor] : undefined
  return tag === undefined ? image : image.replace(/[^:]+$/, tag)
}

function withImages(value: Json, release: Release): Json {
  if (typeof value === "string") return addonImageAt(value, release)
  if (isObject(value))
    return Object.fromEntries(Object.entries(value).map(([field, each]) => [field, withImages(each, release)]))
  return Array.isArray(value) ? value.map((each: Json) => withImages(each, release)) : value
}

export const addonsAt = (objects: readonly JsonObject[], release: Release): readonly JsonObject[] =>
  objects.map((object) => withImages(object, release) as JsonObject)

const rolesNamed = (name: string): readonly JsonObject[] => addonRoles.filter((object) => nameOf(object) === name)

export const essentialAddons: Addons = {
  objects: (name, { release, endpoint, podSubnet, serviceSubnet }) =>
    addonsAt(
      name === "CoreDNS"
        ? [...rolesNamed("system:coredns"), ...coredns(serviceAddress({ serviceSubnet }, 10))]
        : [...rolesNamed("kubeadm:node-proxier"), ...kubeProxy(endpoint, podSubnet)],
      release,
    ),
  image: (name, release) => addonImageAt(name === "CoreDNS" ? corednsImage : kubeProxyImage, release),
}
