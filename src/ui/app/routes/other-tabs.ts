// Moves a cluster between tabs. Its lock is never taken by force, because the other tab may have work to save.
import { headStart } from "../../../worker/protocol/time.ts"
import { waitUntil } from "../../platform/wait-until.ts"
import { reloadEditorText, saveEditorText } from "../../tools/editor/keep-draft.ts"
import { courseHome, type DestinationOf } from "../../navigation/destination.ts"
import { currentScreen, isNavigating, navigate, navigation, type RouteContext } from "../../navigation/navigate.ts"
import { hidesCluster, inOtherTab, type SettledScreen } from "../../navigation/screen.ts"
import { clusterStore } from "../../cluster/saving/cluster-list.ts"
import { activityIn } from "../../cluster/saving/cluster-store.ts"
import { currentCluster } from "../../cluster/saving/current-cluster.ts"
import { createCluster } from "../../cluster/opening/open-cluster.ts"
import { finishEarlierSaves, saveUnlessFailed, savesEnd } from "../../cluster/saving/save.ts"
import { acquireLock } from "../../cluster/saving/tab-lock.ts"

const channelName = "orrery/take-over"
const timeoutMillis = 10_000

export async function routeTakeOver(
  { id }: DestinationOf<"take-over">,
  { signal, redirect }: RouteContext,
): Promise<SettledScreen> {
  const channel = new BroadcastChannel(channelName)
  channel.postMessage(id)
  channel.close()
  const lock = await acquireLock(id, timeoutMillis)
  if (!lock) return inOtherTab(id, "noResponse")
  try {
    // The other tab may have closed in the middle of a save.
    finishEarlierSaves()
    const stored = await clusterStore.find(id)
    signal.throwIfAborted()
    reloadEditorText(activityIn(stored))
    return await redirect({ type: "cluster", id, ifMissing: courseHome })
  } finally {
    lock.release()
  }
}

export async function routeHandOver({ signal, show, openPrevious }: RouteContext): Promise<SettledScreen> {
  const { id } = currentCluster.getState()
  const shown = currentScreen()
  const screen = shown.status !== "opening" && hidesCluster(shown) ? shown : inOtherTab(id, "handedOver")
  saveEditorText()
  await saveUnlessFailed()
  await savesEnd()
  if (clusterStore.failed().some((cluster) => cluster.id === id)) return openPrevious()
  show(screen)
  // A paused cluster that is not saved takes its place, which releases the lock.
  await createCluster({ id: "", seed: 1, topology: {}, start: { until: headStart, resume: false } }, signal)
  return screen
}

/** Gives up the current cluster when another tab asks for it. */
export function answerOtherTabs(): void {
  const handOver = async (id: unknown): Promise<void> => {
    await waitUntil([navigation], () => !isNavigating())
    if (id !== currentCluster.getState().id) return
    const { overlay } = navigation.getState()
    await Promise.all([navigate({ type: "hand-over" }), navigate({ overlay })])
  }
  new BroadcastChannel(channelName).addEventListener("message", ({ data }) => void handOver(data))
}
