// The route that replays a link or a file as a new cluster.
import type { Opened } from "../../../worker/protocol/time.ts"
import { world } from "../../cluster/engine/world.ts"
import { clustersToContinue } from "../../cluster/opening/choose-cluster.ts"
import { openSavedCluster, openSource } from "../../cluster/opening/open-cluster.ts"
import { replayNotice } from "../../cluster/opening/replay-notice.ts"
import { sandboxActivity } from "../../cluster/saving/cluster-store.ts"
import { currentCluster } from "../../cluster/saving/current-cluster.ts"
import { showNotice, type Notice } from "../../cluster/saving/notices.ts"
import { saveUnlessFailed } from "../../cluster/saving/save.ts"
import { applySharedView } from "../../cluster/sharing/shared-view.ts"
import type { DestinationOf } from "../../navigation/destination.ts"
import { currentScreen, type RouteContext } from "../../navigation/navigate.ts"
import { hidesCluster, inOtherTab, type SettledScreen } from "../../navigation/screen.ts"
import { showRecordedManifest } from "../../tools/editor/recorded-manifest.ts"
import { clusterScreen, openingSandbox } from "./clusters.ts"

type Recording = DestinationOf<"recording">

interface Replay {
  readonly wayBack: Pick<Notice, "back">
  /** The engine's response, once the replay is complete. */
  response?: Opened
  /** The signal of the latest request for this recording. */
  signal: AbortSignal
}

/** If a later request fails, its `openPrevious` repeats the one that it aborted, with the same destination object. */
const replays = new WeakMap<Recording, Replay>()

/** The previous screen stays until the engine has accepted the recording, so that a bad one disturbs nothing. */
export async function routeRecording(
  recording: Recording,
  { signal, show, openPrevious }: RouteContext,
): Promise<SettledScreen> {
  const { id, source } = recording
  if (hidesCluster(currentScreen())) show(openingSandbox())

  // Replaying the source a second time would erase what the user has done since.
  const earlier = replays.get(recording)
  if (earlier) {
    const outcome = await openSavedCluster(id, signal)
    if (outcome === "in-other-tab") return inOtherTab(id)
    if (outcome === "unopened") return openPrevious()
    if (outcome === "open") {
      const screen = showOpened(recording, earlier)
      earlier.signal = signal
      showReplayed(recording, earlier)
      return screen
    }
  }

  const own = currentCluster.getState().id || (await clustersToContinue())[0]?.id
  const wayBack = source.type === "link" && own !== undefined && own !== id ? { back: own } : {}
  const replay: Replay = { wayBack, signal }
  if (id !== "") replays.set(recording, replay)
  const outcome = await openSource(source, { id, activity: sandboxActivity }, signal, {
    onReplayed(response) {
      replay.response = response
      showReplayed(recording, replay)
    },
  })
  if (outcome.type === "booted") return showOpened(recording, replay)
  const previous = await openPrevious()
  showNotice({ say: "unreadable", values: { message: outcome.message } })
  return previous
}

function showOpened({ source, title }: Recording, { wayBack }: Replay): SettledScreen {
  if (source.type === "link") showNotice({ say: "linked", values: {}, ...wayBack })
  // The link leaves the address now, so a reload needs the cluster in storage.
  void saveUnlessFailed()
  return title === undefined ? clusterScreen() : clusterScreen("sandbox", title)
}

function showReplayed({ title }: Recording, { response, signal, wayBack }: Replay): void {
  if (!response || signal.aborted) return
  applySharedView(response.view)
  if (title === undefined && clusterScreen().type === "sandbox") void showRecordedManifest(signal)
  const isOtherEngine = response.engine !== world.getState().booted?.engine
  if (isOtherEngine || response.differences?.length) showNotice({ ...replayNotice(response), ...wayBack })
}
