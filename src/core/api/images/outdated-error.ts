import type { JsonObject } from "../../base/json.ts"
import { listAt, textAt } from "../../base/json-path.ts"
import { parseReference } from "./reference.ts"

const imageReasons: readonly string[] = ["ErrImagePull", "ImagePullBackOff", "InvalidImageName", "ErrImageNeverPull"]

/** How the kubelet and the runtimes name an image in an error, and which part of its reference they give. */
const namings = [
  [/image (?:tag )?"([^"]*)"/, "full"],
  [/docker:\/\/(\S+): /, "full"],
  [/manifest for (\S+) not found/, "full"],
  [/pull access denied for (\S+),/, "repository"],
] as const

/** The image that a Pod's spec asks for. A container's status may name the one that ran before. */
export function requestedImage(pod: JsonObject, status: JsonObject): string {
  const container = ["initContainers", "containers", "ephemeralContainers"]
    .flatMap((list) => listAt(pod, "spec", list))
    .find(({ name }) => name === status["name"])
  return textAt(container, "image") || textAt(status, "image")
}

/**
 * Whether a container's status has an error about an image that the Pod no longer uses. After the image is changed, the
 * kubelet reports the new name beside the old error until its next pull ends.
 */
export function hasOutdatedImageError(pod: JsonObject, status: JsonObject): boolean {
  if (!imageReasons.includes(textAt(status, "state", "waiting", "reason"))) return false
  const message = textAt(status, "state", "waiting", "message")
  const ofVolumes = listAt(pod, "spec", "volumes").map((volume) => textAt(volume, "image", "reference"))
  const used = [requestedImage(pod, status), ...ofVolumes]
  for (const [pattern, part] of namings) {
    const named = pattern.exec(message)?.[1]
    if (named !== undefined) return used.every((image) => normalized(image, part) !== normalized(named, part))
  }
  return false
}

function normalized(image: string, part: "full" | "repository"): string {
  const reference = parseReference(image)
  return "error" in reference ? image : reference[part]
}
