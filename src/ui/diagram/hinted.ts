import { useWorld } from "../engine/world.ts"
import { useLessonStore } from "../lesson/lesson-store.ts"
import { usePlacement } from "./placement.ts"

/** Whether a newcomer is told what to try first: the cluster is up, nothing of theirs runs, is played or prepared by a lesson, and they have done nothing yet. */
export function useHinted(): boolean {
  const none = usePlacement(({ count }) => count === 0)
  const preparing = useLessonStore((state) => state.preparing)
  const isNew = useWorld(
    ({ booted, skipping, hosts, marks, scenarioRun }) =>
      booted !== undefined &&
      !skipping &&
      scenarioRun === undefined &&
      hosts.size > 0 &&
      none &&
      !marks.some(({ tone }) => tone === "learner"),
  )
  return isNew && !preparing
}
