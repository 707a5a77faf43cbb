import type { ReactNode } from "react"
import type { PodView, ResourceView } from "../../../worker/protocol/protocol.ts"
import { factText } from "../diagram/scene.ts"
import { useWorld, type World } from "../../cluster/engine/world.ts"
import { useText } from "../../widgets/text.ts"
import { Remark } from "./object-parts.tsx"

/** Deployments and CronJobs own their Pods through one other object. */
const ownerDepthMax = 2

function firstStandInPod(ownedBy: World["ownedBy"], view: PodView | ResourceView, depth = 0): PodView | undefined {
  if ("standIn" in view) return view.standIn ? view : undefined
  for (const owned of (depth < ownerDepthMax && ownedBy.get(view.uid)?.values()) || []) {
    const pod = firstStandInPod(ownedBy, owned, depth + 1)
    if (pod) return pod
  }
  return undefined
}

/** What the stand-ins of a Pod or a workload assume, and whether a Pod waits for something that one would create. */
export function StandInRemarks({ view }: { readonly view: PodView | ResourceView }): ReactNode {
  const t = useText()
  const pod = useWorld(({ ownedBy }) => firstStandInPod(ownedBy, view))
  const problem = useWorld(({ diagram }) => diagram.graph?.objects.find(({ key }) => key === view.key)?.problem)
  return (
    <>
      {pod?.standIns?.map((standIn) => (
        <Remark key={standIn.container} topic="images#stand-ins">
          {t("inspector>standIn", standIn)}
        </Remark>
      ))}
      {typeof problem === "object" && problem.say === "notFoundAmongStandIns" && (
        <Remark topic="images#stand-ins">{factText(t, problem)}.</Remark>
      )}
    </>
  )
}
