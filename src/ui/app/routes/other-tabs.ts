// Moves a cluster between tabs. Its lock is never taken by force, because the other tab may have work to save.
import { headStart } from "../../../worker/protocol/time.ts"
import { waitUntil } from "../../platform/wait-until.ts"
import { reloadEditorText, saveEditorText } from "../../tools/editor/keep-draft.ts"
import { courseHome, type DestinationOf } from "../../navigation/destination.ts"
import { currentScreen, isNavigating, navigate, navigation, type RouteContext } from "../../navigation/navigate.ts"
import { clusterOn, hidesCluster, inOtherTab, isOpening, type SettledScreen } from "../../navigation/screen.ts"
import { clusterStore } from "../../cluster/saving/cluster-list.ts"
import { activityIn } from "../../cluster/saving/cluster-store.ts"
import { currentCluster } from "../../cluster/saving/current-cluster.ts"
import { createCluster } from "../../cluster/opening/open-cluster.ts"
import { finishEarlierSaves, saveUnlessFailed, savesEnd } from "../../cluster/saving/save.ts"
import { acquireLock, holdsLock, type ClusterLock } from "../../cluster/saving/tab-lock.ts"
import { type StoredShell, readTerminal, storeTerminal } from "../../tools/terminal/stored-terminal.ts"
import { readLastPosition } from "../../cluster/saving/last-position.ts"

type TabMessage =
  | { readonly type: "take-over"; readonly id: string }
  /** The sender will hand the cluster over once its own navigation has ended. */
  | { readonly type: "busy"; readonly id: string }
  /** Shells are stored per tab, so they travel with their cluster. */
  | { readonly type: "shells"; readonly id: string; readonly shells: readonly StoredShell[] }

let channel: BroadcastChannel | undefined

const tellOtherTabs = (message: TabMessage): void => channel?.postMessage(message)

const timeoutMillis = 10_000
const busyIntervalMillis = 3_000

/** The clusters whose tabs have reported that they are busy since this tab last began to wait. */
const busyClusters = new Set<string>()

/** Waits for as long as the other tab responds, because its downloads may take longer than the timeout. */
async function waitForLock(id: string, signal: AbortSignal): Promise<ClusterLock | undefined> {
  for (;;) {
    busyClusters.delete(id)
    const lock = await acquireLock(id, timeoutMillis)
    if (lock || signal.aborted || !busyClusters.has(id)) return lock
  }
}

export async function routeTakeOver(
  { id }: DestinationOf<"take-over">,
  { signal, redirect }: RouteContext,
): Promise<SettledScreen> {
  tellOtherTabs({ type: "take-over", id })
  const lock = await waitForLock(id, signal)
  if (!lock) return inOtherTab(id, "noResponse")
  try {
    // The other tab may have closed in the middle of a save.
    finishEarlierSaves()
    const stored = await clusterStore.find(id)
    signal.throwIfAborted()
    reloadEditorText(activityIn(stored))
    const plays = readLastPosition(id)?.playing ?? true
    return await redirect({ type: "cluster", id, plays, ifMissing: courseHome })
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
  tellOtherTabs({ type: "shells", id, shells: readTerminal(id) })
  // A paused cluster that is not saved takes its place, which releases the lock.
  await createCluster({ id: "", seed: 1, topology: {}, start: { until: headStart, resume: false } }, signal)
  return screen
}

/** Gives up the current cluster when another tab asks for it. */
export function answerOtherTabs(): void {
  const handOver = async (id: string): Promise<void> => {
    // A tab that is waiting for the same cluster must not give it up as soon as it arrives.
    if (!(await holdsLock(id))) return
    const reporting = setInterval(() => tellOtherTabs({ type: "busy", id }), busyIntervalMillis)
    // A setup does not end in a hidden tab, and the other tab can continue it.
    const isInSetup = (): boolean => isOpening(currentScreen()) && clusterOn(currentScreen()) === id
    await waitUntil([navigation], () => !isNavigating() || isInSetup())
    clearInterval(reporting)
    if (id !== currentCluster.getState().id) return
    const { overlay } = navigation.getState()
    await Promise.all([navigate({ type: "hand-over" }), navigate({ overlay })])
  }
  channel = new BroadcastChannel("orrery/tabs")
  channel.addEventListener("message", ({ data }: MessageEvent<TabMessage>) => {
    if (data.type === "take-over") void handOver(data.id)
    else if (data.type === "busy") busyClusters.add(data.id)
    else storeTerminal(data.id, data.shells)
  })
}
