// Notices about a workload's images: those that get a stand-in, and those that exist only on the laptop.
import { isStandInVariable } from "../../../core/api/images/stand-in-settings.ts"
import type { Reference } from "../../../core/api/images/reference.ts"
import { internalHost } from "../../../machine/containers/images/absent.ts"
import { isDescribed, referenceOf, standIn as mayGetStandIn } from "../../../machine/containers/images/index.ts"
import type { RegistryResponse } from "../../../machine/containers/registry/protocol.ts"
import { findImage } from "../../docker/names.ts"
import { askRegistry } from "../../docker/registry-client.ts"
import type { NetworkRun } from "../../../machine/terminal/network/effects.ts"
import type { WrittenContainer } from "./stand-ins.ts"
import { podSpecOf, type Written } from "./written.ts"
import { wasLoaded } from "../local-clusters/loaded-images.ts"

/** How to get an image from the laptop to the nodes. */
function pushAdvice(image: string): string {
  const reference = referenceOf(image)
  if (reference?.host === internalHost) return `Run: docker push ${image}`
  const pushed = `${internalHost}/${reference?.repository.replace(/^.*\//, "")}:${reference?.tag || "latest"}`
  return `Run: docker tag ${image} ${pushed} && docker push ${pushed}. Then use ${pushed} as the image`
}

const manifestOf = ({ full }: Reference) => askRegistry<RegistryResponse>({ type: "manifest", reference: full })

interface ImageFindings {
  readonly notices: string[]
  /** The containers that this write has given a stand-in. */
  readonly standIns: WrittenContainer[]
  /** The other stand-ins, if it has set one of their ORRERY_ variables. */
  readonly changed: WrittenContainer[]
}

export function* imageNotices({ object, request, isNew }: Written): NetworkRun<ImageFindings> {
  const spec = podSpecOf(object)
  const result: ImageFindings = { notices: [], standIns: [], changed: [] }
  if (!spec) return result
  const isWritten = (text: string): boolean => isNew || JSON.stringify(request.body ?? "").includes(text)
  for (const container of [...(spec.initContainers ?? []), ...spec.containers]) {
    const { name, image = "", imagePullPolicy, env = [] } = container
    const reference = referenceOf(image)
    const variable = env.find(
      (each) =>
        isStandInVariable(each.name) && isWritten(each.name) && isWritten(JSON.stringify(each.value ?? "valueFrom")),
    )
    if (!reference) continue
    if (isDescribed(reference.repository)) {
      if (variable)
        result.notices.push(`${variable.name} has no effect on container ${name}, because ${image} is simulated`)
      continue
    }
    if (!isWritten(image)) {
      if (variable) result.changed.push({ object, spec, container })
      continue
    }
    const isLoaded = yield* wasLoaded(reference.full)
    if (isLoaded && imagePullPolicy !== "Always") continue
    const isLocal = (yield* findImage("podman", image))?.name !== undefined
    const response = isLocal || mayGetStandIn(image) ? yield* manifestOf(reference) : undefined
    if (response?.type === "manifest" && response.standIn) {
      result.standIns.push({ object, spec, container })
    } else if (isLocal && (response?.type.match(/^no (tag|repository|registry)$/) || imagePullPolicy === "Never")) {
      const policy =
        imagePullPolicy === "Never"
          ? `, without imagePullPolicy: Never. Or copy it to the nodes: minikube image load ${image}`
          : ""
      result.notices.push(
        isLoaded
          ? `${image} is on the nodes, but imagePullPolicy: Always, the default for the tag latest, makes them ask a registry. Use IfNotPresent`
          : `${image} is on the laptop, but the nodes pull images from a registry. ${pushAdvice(image)}${policy}`,
      )
    }
  }
  return result
}
