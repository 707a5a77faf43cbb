// Which code opens each destination. A route shows what it can at once, and loads the rest on demand.
import { unreachable } from "../../../core/base/assert.ts"
import { loadLibrary, showError } from "../../learning/course/library.ts"
import { progressStore } from "../../learning/course/progress.ts"
import { courseHome, type Destination, type DestinationOf } from "../../navigation/destination.ts"
import { currentScreen, type RouteContext, type Router } from "../../navigation/navigate.ts"
import { linkedScenario } from "../../navigation/scenario-link.ts"
import { lessonOn, type Screen, type SettledScreen } from "../../navigation/screen.ts"
import { ensureCluster, openSandboxCluster } from "../../cluster/opening/choose-cluster.ts"
import { isRunningCluster } from "../../cluster/saving/current-cluster.ts"
import { isEmbedded } from "../../platform/is-embedded.ts"
import { showTab } from "../../view-state/settings.ts"
import { routeCurrentRun, routeNewCluster, routeSandbox, routeSavedCluster } from "./clusters.ts"
import { courseStart, lastVisit } from "./last-visit.ts"
import { routeHandOver, routeTakeOver } from "./other-tabs.ts"
import { isUnreadable, routeRecording } from "./recording.ts"

async function open(destination: Destination, context: RouteContext): Promise<SettledScreen> {
  const { signal, show, redirect } = context
  const shown = currentScreen()
  const showTask = (screen: Screen): void => {
    showTab("lesson")
    show(screen)
  }
  switch (destination.type) {
    case "default":
      return redirect(await lastVisit())
    case "page": {
      const screen = { ...destination, status: "open" } as const
      show(screen)
      await ensureCluster(signal)
      return screen
    }
    case "sandbox":
      return routeSandbox(context)
    case "example":
      return (await import("./example.ts")).routeExample(destination, context)
    case "experiment":
      return (await import("./experiment.ts")).routeExperiment(destination, context)
    case "course-start":
      showTask({ type: "lesson", status: "opening" })
      return redirect(await courseStart())
    case "lesson":
      if (shown.status === "open" && continuesLesson(shown, destination)) return shown
      showTask({ type: "lesson", status: "opening", lessonId: destination.id })
      return (await import("../../learning/lesson/runner/route.ts")).routeLesson(destination, context)
    case "scenario":
      if (shown.status === "opening" || isEmbedded) showTask({ type: "scenario", status: "opening" })
      return (await import("../../learning/scenario/runner/route.ts")).routeScenario(destination, context)
    case "run": {
      const { exam, setup, activity } = destination
      showTask({ type: exam ? "exam" : "scenario", status: "opening", setup, activity })
      return (await import("../../learning/scenario/runner/route.ts")).routeRun(destination, context)
    }
    case "current-run":
      return routeCurrentRun(context)
    case "leave-exam":
      // An exam's clock runs for as long as its cluster does.
      await openSandboxCluster(signal, { skipsHung: true })
      return redirect(courseHome)
    case "import":
      showTask({ type: "lesson", status: "opening" })
      return (await import("./import-material.ts")).routeImport(destination, context)
    case "new-cluster":
      return routeNewCluster(destination, context)
    case "copy-on-latest-profile":
      return (await import("./profile-copy.ts")).routeProfileCopy(context)
    case "cluster":
      return routeSavedCluster(destination, context)
    case "recording":
      return routeRecording(destination, context)
    case "take-over":
      return routeTakeOver(destination, context)
    case "hand-over":
      return routeHandOver(context)
    default:
      return unreachable(destination)
  }
}

const continuesLesson = (shown: Screen, { id, restart }: DestinationOf<"lesson">): boolean =>
  !restart && lessonOn(shown)?.id === id && isRunningCluster(progressStore.getState().journeys[id]?.cluster ?? "")

export const routes: Router = {
  open,
  isRefused(destination) {
    if (destination.type === "recording") return isUnreadable(destination)
    if (destination.type !== "import" || destination.from !== linkedScenario) return undefined
    return import("./import-material.ts").then(({ isLinkDamaged }) => isLinkDamaged())
  },
  async recover(error, { signal, redirect }) {
    // The catalog clears the error when it arrives.
    await loadLibrary()
    signal.throwIfAborted()
    showError(error)
    return redirect(courseHome)
  },
}
