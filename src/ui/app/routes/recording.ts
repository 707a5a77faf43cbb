// The route that replays a link or a file as a new cluster.
import type { Opened } from "../../../worker/protocol/time.ts"
import { checkSource } from "../../cluster/engine/connection.ts"
import { whyRefused } from "../../cluster/engine/refusal.ts"
import { world } from "../../cluster/engine/world.ts"
import { clustersToContinue } from "../../cluster/opening/choose-cluster.ts"
import { openSource } from "../../cluster/opening/open-cluster.ts"
import { replayNotice } from "../../cluster/opening/replay-notice.ts"
import { sandboxActivity } from "../../cluster/saving/cluster-store.ts"
import { currentCluster } from "../../cluster/saving/current-cluster.ts"
import { showNotice, type Notice } from "../../cluster/saving/notices.ts"
import { saveUnlessFailed } from "../../cluster/saving/save.ts"
import { applySharedView } from "../../cluster/sharing/shared-view.ts"
import type { DestinationOf } from "../../navigation/destination.ts"
import { currentScreen, type RouteContext } from "../../navigation/navigate.ts"
import { hidesCluster, type SettledScreen } from "../../navigation/screen.ts"
import { showRecordedManifest } from "../../tools/editor/recorded-manifest.ts"
import { clusterScreen, openingSandbox } from "./clusters.ts"
import { playSharedReplay } from "./link-replay.ts"

type Recording = DestinationOf<"recording">

type WayBack = Pick<Notice, "back">

const showUnreadable = (message: string): void => showNotice({ say: "unreadable", values: { message } })

/** Whether the engine cannot read a recording. If so, this shows a notice. */
export async function isUnreadable({ source }: Recording): Promise<boolean> {
  const why = (await checkSource(source))?.why
  if (why) showUnreadable(whyRefused(why))
  return why !== undefined
}

/** The previous screen stays until the engine has accepted the recording, so that a bad one disturbs nothing. */
export async function routeRecording(
  recording: Recording,
  { signal, show, redirect, openPrevious }: RouteContext,
): Promise<SettledScreen> {
  const { id, source, title, ifRefused } = recording
  if (hidesCluster(currentScreen())) show(openingSandbox())
  const own = currentCluster.getState().id || (await clustersToContinue())[0]?.id
  const wayBack = source.type === "link" && own !== undefined && own !== id ? { back: own } : {}
  const outcome = await openSource(source, { id, activity: sandboxActivity }, signal, {
    onReplayed: (response) => showReplayed(recording, response, wayBack, signal),
  })
  if (outcome.type === "refused") {
    const instead = await (ifRefused ? redirect(ifRefused) : openPrevious())
    showUnreadable(outcome.message)
    return instead
  }
  if (source.type === "link") showNotice({ say: "linked", values: {}, ...wayBack })
  // The link leaves the address now, so a reload needs the cluster in storage.
  void saveUnlessFailed()
  return title === undefined ? clusterScreen() : clusterScreen("sandbox", title)
}

function showReplayed({ title }: Recording, response: Opened, wayBack: WayBack, signal: AbortSignal): void {
  if (signal.aborted) return
  applySharedView(response.view)
  const isReplay = playSharedReplay(response.view)
  if (!isReplay && title === undefined && clusterScreen().type === "sandbox") void showRecordedManifest(signal)
  const isOtherEngine = response.engine !== world.getState().booted?.engine
  if (isOtherEngine || response.differences?.length) showNotice({ ...replayNotice(response), ...wayBack })
}
