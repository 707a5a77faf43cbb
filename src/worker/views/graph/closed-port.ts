import type { IService } from "kubernetes-models/v1"
import { targetPortOn } from "../../../teaching/why/not/pods.ts"
import type { RuntimeFacts } from "../../../teaching/why/not/runtime-facts.ts"
import type { Fact } from "../../protocol/diagram.ts"

type Pod = Parameters<typeof targetPortOn>[0]

/**
 * Says so if a Service has ready endpoints and yet none of its ports leads anywhere. A Pod that listens on no port at
 * all may still be starting, so it proves nothing.
 */
export function closedPortFault(
  { spec }: Pick<IService, "spec">,
  endpoints: readonly Pod[],
  runtime: RuntimeFacts,
): Fact | undefined {
  const attempts = (spec?.clusterIP === "None" ? [] : (spec?.ports ?? [])).flatMap((port) =>
    endpoints.map((pod) => ({
      name: String(port.targetPort),
      target: targetPortOn(pod, port),
      listening: runtime.listeningPorts(pod, port.protocol ?? "TCP") ?? [],
    })),
  )
  const [first] = attempts
  if (!first || attempts.some(({ target = 0, listening }) => listening.length === 0 || listening.includes(target)))
    return undefined
  if (first.target === undefined) return { say: "undeclaredPort", about: { name: first.name } }
  return { say: "closedPort", about: { target: first.target, listening: first.listening.join(", ") } }
}
