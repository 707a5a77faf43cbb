// Plugins that are off unless `--enable-admission-plugins` names them.
// https://kubernetes.io/docs/reference/access-authn-authz/admission-controllers/
import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import type { Service } from "../../../core/api/kinds/core/service/service.ts"
import type { ApiObject } from "../../../core/api/meta.ts"
import { isPodWrite, refuse, type AdmissionPlugin } from "./plugin.ts"

const containersOf = (object: ApiObject | undefined): Pod["spec"]["containers"] => {
  const spec = (object as Partial<Pod> | undefined)?.spec
  return [...(spec?.initContainers ?? []), ...(spec?.containers ?? [])]
}

/** An update is checked only if it adds a new image. */
const alwaysPullImages: AdmissionPlugin = {
  name: "AlwaysPullImages",
  handles(attributes) {
    if (attributes.operation === "DELETE" || !isPodWrite(attributes)) return false
    const known = containersOf(attributes.old).map(({ image }) => image)
    return containersOf(attributes.object).some(({ image }) => !known.includes(image))
  },
  mutate({ object }) {
    for (const container of containersOf(object)) container.imagePullPolicy = "Always"
    return undefined
  },
}

const externalIpsOf = (object: ApiObject | undefined): readonly string[] =>
  (object as Service | undefined)?.spec?.externalIPs ?? []

const denyServiceExternalIps: AdmissionPlugin = {
  name: "DenyServiceExternalIPs",
  handles: ({ operation, resource: { kind } }) =>
    operation !== "DELETE" && kind.kind === "Service" && kind.group === "",
  validate: (attributes) =>
    externalIpsOf(attributes.object).every((address) => externalIpsOf(attributes.old).includes(address))
      ? undefined
      : refuse(attributes, "Use of external IPs is denied by admission control"),
}

const alwaysAdmit: AdmissionPlugin = { name: "AlwaysAdmit", handles: () => false }

const alwaysDeny: AdmissionPlugin = {
  name: "AlwaysDeny",
  handles: () => true,
  validate: (attributes) => refuse(attributes, "admission control is denying all modifications"),
}

export const optionalPlugins: readonly AdmissionPlugin[] = [
  alwaysAdmit,
  alwaysPullImages,
  denyServiceExternalIps,
  alwaysDeny,
]
