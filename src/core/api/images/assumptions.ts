// What stand-ins assume, in the words that kubectl's warnings, `kubectl describe` and the page all use.
import { derived } from "../../base/memo.ts"
import type { Container, ContainerStatus, Pod } from "../kinds/core/pod/types.ts"
import { controllerOf } from "../meta.ts"
import { parseReference } from "./reference.ts"
import { assumedPorts, declaredPortsOf, expectationsOf, isBuiltStandIn, probesOf, runsStandIn } from "./stand-in.ts"
import { behaviourText, settingsInManifest } from "./stand-in-settings.ts"

export const assumedToFinish = "assumes that the program finishes successfully, and does none of its work"

/** The commands that manifests usually give an image besides its own program. */
const commonCommand = /^(\/usr)?(\/bin\/)?(sh|ash|bash|cat|chmod|chown|cp|curl|echo|ls|mkdir|sleep|tail|wget)$/

/** Whether the Pod has an identity of its own, as a program that uses the Kubernetes API needs. */
const hasOwnAccount = ({ serviceAccountName, automountServiceAccountToken }: Pod["spec"]): boolean =>
  (serviceAccountName || "default") !== "default" && automountServiceAccountToken !== false

/** Describes the stand-in for one container, as a sentence without its first capital and full stop. */
export function assumptionsFor(spec: Pod["spec"], container: Container, isJob: boolean, isBuilt = false): string {
  const reference = parseReference(container.image ?? "")
  const repository = "error" in reference ? "" : reference.repository
  const expected = expectationsOf(spec, container, isJob)
  const settings = settingsInManifest(container)
  const assumed = expected.finishes
    ? assumedToFinish
    : assumedPorts(repository, declaredPortsOf(container), expected).text
  const main = behaviourText(settings, expected.finishes, assumed)
  const staysUp = !expected.finishes && settings.exitCode === undefined
  const others = [
    probesOf(container).length > 0 && "Probes that depend on the real program are assumed to succeed",
    hasOwnAccount(spec) && "The placeholder makes no API requests, so it creates and reconciles nothing",
    !isBuilt && "The image is assumed to exist, and to need no credentials",
    staysUp && "The program is assumed to stay up, and its CPU and memory usage is invented",
    ...settings.problems,
  ].filter(Boolean)
  const [file = ""] = container.command ?? container.args ?? []
  const opening = commonCommand.test(file)
    ? "Orrery's shell runs its command, and assumes that the image has the files that it uses. A placeholder runs for any program of the image"
    : "a placeholder runs instead"
  return [`${opening}, and ${main}`, ...others].join(". ")
}

export interface StandIn {
  readonly container: string
  readonly image: string
  readonly assumptions: string
}

export const isJobPod = (pod: Pod): boolean => controllerOf(pod)?.kind === "Job"

/** The containers of a Pod that run a stand-in, or have run one. */
export const standInsOf = derived((pod: Pod): readonly StandIn[] => {
  const { spec, status } = pod
  const statuses = [...(status.initContainerStatuses ?? []), ...(status.containerStatuses ?? [])]
  return [...(spec.initContainers ?? []), ...(spec.containers ?? [])].flatMap((container) => {
    const { name, image = "" } = container
    const found: Partial<ContainerStatus> = statuses.find((each) => each.name === name) ?? {}
    if (!runsStandIn(found)) return []
    const isBuilt = isBuiltStandIn(found.imageID)
    return [{ container: name, image, assumptions: assumptionsFor(spec, container, isJobPod(pod), isBuilt) }]
  })
})

/** The image of a stand-in among these Pods whose real program could create Secrets and ConfigMaps. */
export function possibleWriter(pods: readonly Pod[]): string | undefined {
  const candidates = pods.filter((pod) => hasOwnAccount(pod.spec) && standInsOf(pod).length > 0)
  const pod = candidates.find(isJobPod) ?? candidates[0]
  return pod && standInsOf(pod)[0]?.image
}
