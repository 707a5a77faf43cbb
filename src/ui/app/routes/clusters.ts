// The routes that open a cluster, and then show what runs in it.
import { translateMessage } from "../../../messages/format.ts"
import { folderOf } from "../../learning/lesson/runner/load-lesson.ts"
import { lessonWithCluster } from "../../learning/course/progress.ts"
import { refuse, world } from "../../cluster/engine/world.ts"
import { currentScreen, type RouteContext } from "../../navigation/navigate.ts"
import { inOtherTab, type Screen, type SettledScreen } from "../../navigation/screen.ts"
import { errorText } from "../../platform/error-text.ts"
import { isLessonActivity } from "../../cluster/saving/activity.ts"
import { openSandboxCluster } from "../../cluster/opening/choose-cluster.ts"
import { clusterStore } from "../../cluster/saving/cluster-list.ts"
import { activityIn, hasBasicFields } from "../../cluster/saving/cluster-store.ts"
import { currentCluster, isRunningCluster } from "../../cluster/saving/current-cluster.ts"
import { isSandboxCluster, scenarioIn } from "../../cluster/saving/label.ts"
import { clusterSettles, createCluster, openSavedCluster } from "../../cluster/opening/open-cluster.ts"
import { showTab } from "../../view-state/settings.ts"
import { courseHome, type DestinationOf } from "../../navigation/destination.ts"

export const openingSandbox = (): Screen => ({ type: "sandbox", status: "opening" })

/** The screen of the current cluster. An exam is always shown as one, whatever is `preferred`. */
export function clusterScreen(preferred?: "sandbox" | "scenario", title?: string): SettledScreen {
  const { booted, exam, scenarioRun } = world.getState()
  const runsScenario =
    booted?.runs !== "experiment" && (scenarioRun ? !scenarioRun.isOfLesson : booted?.runs === "scenario")
  const type = exam || booted?.runs === "exam" ? "exam" : (preferred ?? (runsScenario ? "scenario" : "sandbox"))
  return { type, status: "open", cluster: currentCluster.getState().id, ...(title && { title }) }
}

export async function routeSandbox({ signal, show }: RouteContext): Promise<SettledScreen> {
  const { type, status } = currentScreen()
  if (type !== "sandbox" || status !== "open") show(openingSandbox())
  await openSandboxCluster(signal)
  return clusterScreen("sandbox")
}

export async function routeNewCluster(
  { seed, topology }: DestinationOf<"new-cluster">,
  { signal, openPrevious }: RouteContext,
): Promise<SettledScreen> {
  try {
    await createCluster({ seed, topology }, signal)
    return clusterScreen()
  } catch (error) {
    const screen = await openPrevious()
    refuse({ message: errorText(error) })
    return screen
  }
}

export async function routeCurrentRun({ signal }: RouteContext): Promise<SettledScreen> {
  await clusterSettles(signal)
  const { id } = currentCluster.getState()
  if (id === "" || (await openSavedCluster(id, signal)) !== "open") await openSandboxCluster(signal)
  showTab("lesson")
  return clusterScreen("scenario")
}

export async function routeSavedCluster(
  { id, plays, screen, ifMissing }: DestinationOf<"cluster">,
  { signal, show, redirect, openPrevious }: RouteContext,
): Promise<SettledScreen> {
  const lesson = screen ? undefined : lessonWithCluster(id)
  if (lesson !== undefined && (await folderOf(lesson)) !== undefined) return redirect({ type: "lesson", id: lesson })
  const stored = await clusterStore.find(id)
  // An earlier attempt at a lesson, or a lesson that was removed, has no progress to show.
  const isPlain = stored && (isSandboxCluster(stored) || isLessonActivity(activityIn(stored)))
  const preferred = screen ?? (isPlain ? "sandbox" : undefined)
  if (stored && hasBasicFields(stored.saved) && !isRunningCluster(id)) {
    const type = scenarioIn(stored).student === "" ? "scenario" : "exam"
    show(preferred === "sandbox" ? openingSandbox() : { type, status: "opening", activity: activityIn(stored) })
  }
  const outcome = await openSavedCluster(id, signal, plays)
  if (outcome === "open") return clusterScreen(preferred)
  if (outcome === "in-other-tab") return inOtherTab(id)
  // Starting the assignment again would end the attempt that could not be opened.
  if (ifMissing) return redirect(outcome === "unopened" && ifMissing.type !== "sandbox" ? courseHome : ifMissing)
  const previous = await openPrevious()
  if (outcome === "missing") refuse({ message: translateMessage("share>deleted") })
  return previous
}
