import { useWorld } from "../../cluster/engine/world.ts"
import { usePlacement } from "./placement.ts"
import { useScreen } from "../../navigation/navigate.ts"
import { isOpening } from "../../navigation/screen.ts"

/** Whether to suggest a first step: the cluster is up and empty, no lesson or scenario runs, and the user has not acted. */
export function useShowsHint(): boolean {
  const hasNoPods = usePlacement(({ count }) => count === 0)
  const isPreparing = useScreen(isOpening)
  const isNew = useWorld(
    ({ booted, skipping, hosts, marks, scenarioRun }) =>
      booted !== undefined &&
      !skipping &&
      scenarioRun === undefined &&
      hosts.size > 0 &&
      hasNoPods &&
      !marks.some(({ tone }) => tone === "learner"),
  )
  return isNew && !isPreparing
}
