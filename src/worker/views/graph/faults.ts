// Kubernetes' messages, reduced to the few words that a card has room for. The inspector shows them whole.
import type { Container, ContainerStatus } from "../../../core/api/kinds/core/pod/types.ts"
import type { Fact } from "../../protocol/diagram.ts"

export const firstSentence = (message: string | undefined): string | undefined => message?.split(/\. | \(pod: /)[0]

/** The first pattern that matches the runtime's error names its cause. */
const pullFaults = [
  [/no match for platform/, "pullFailed"],
  [/access denied|401 Unauthorized|403 Forbidden/, "pullDenied"],
  [/dial tcp|i\/o timeout|no such host/, "registryUnreachable"],
  [/: not found$/, "imageNotFound"],
] as const

/** Marks what it leaves out of a long path or a digest, because the mistake may be there. */
const abbreviated = (image: string): string => image.replace(/^.{12,}\//, "…/").replace(/@.+/, "@…")

/** Why a container is not running; undefined if it is fine or starting normally. */
export function containerProblem(
  { name, image = "" }: Container,
  status: ContainerStatus | undefined,
): Fact | undefined {
  const { waiting, terminated } = status?.state ?? {}
  const { reason, message = "" } = waiting ?? {}
  const isCrashLooping = reason === "CrashLoopBackOff"
  const exit = isCrashLooping ? status?.lastState?.terminated : terminated
  if (exit?.reason === "OOMKilled") return { say: "outOfMemory", about: { name } }
  if (exit?.reason === "StartError" || reason === "RunContainerError") return { say: "startFailed", about: { name } }
  if (exit && (isCrashLooping || exit.exitCode !== 0)) return { say: "exited", about: { name, code: exit.exitCode } }
  if (reason !== "ErrImagePull" && reason !== "ImagePullBackOff") return firstSentence(waiting?.message)
  const say = pullFaults.find(([pattern]) => pattern.test(message))?.[1] ?? "pullFailed"
  return { say, about: { image: abbreviated(image) } }
}

/** The scheduler's reasons, starting with the one that ruled out most nodes. Its later sentences are about preemption. */
export function schedulingFault(message: string | undefined): Fact | undefined {
  const [summary, list] = firstSentence(message)?.split(" nodes are available: ") ?? []
  if (list === undefined) return summary
  const reasons = list
    .split(/, (?=\d)/)
    .map((reason) => reason.replaceAll(/node\(s\) (had |were )?|Pod's |\(s\)| \{.*\}|\.$/g, ""))
    .toSorted((a, b) => Number.parseInt(b, 10) - Number.parseInt(a, 10))
  return { say: "noNodeFits", about: { reasons: reasons.join(", ") } }
}

/** Why the API server refuses a controller's Pods, without the Pod's name and the list of details. */
export function creationFault(message: string | undefined): Fact | undefined {
  const cause = message
    ?.replace(/^.*? is forbidden: (error looking up [^:]*: )?|^Internal error occurred: /, "")
    .split(": ")[0]
  return cause === undefined ? undefined : { say: "cannotCreatePods", about: { cause } }
}
