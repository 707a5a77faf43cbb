import type { Micros } from "../../core/base/time.ts"
import type { CommandResult } from "../../worker/protocol/embed.ts"
import { translateMessage } from "../../messages/format.ts"
import type { WorkerResponse, EngineHandle } from "../../worker/protocol/protocol.ts"
import type { Saved } from "../../worker/protocol/time.ts"
import { openPage } from "../tools/actions/open-page.ts"
import { setDirection } from "../stage/diagram/direction.ts"
import { showDefaultView, showView } from "../view-state/diagram-view.ts"
import { applyDraft } from "../tools/editor/apply-draft.ts"
import { draft, replaceDraft, setLimitExceeded } from "../tools/editor/draft.ts"
import { checkLimits } from "../tools/editor/limits.ts"
import { follow, pace, save } from "../cluster/engine/connection.ts"
import { world, type World } from "../cluster/engine/world.ts"
import { scheduleSaves } from "../cluster/saving/schedule-saves.ts"
import { restartFromSave } from "../cluster/opening/restart.ts"
import { emitHostEvent } from "../platform/host-events.ts"
import { showTab } from "../view-state/settings.ts"
import type { EmbedOptions } from "./address.ts"
import { writeListedFiles } from "./files.ts"
import { dropQueued, enqueue } from "./queue.ts"
import { readerFiles } from "./reader-files.ts"
import { whileAwake } from "./visibility.ts"
import { restoreInterface, type Session } from "./snapshot.ts"
import { isNavigating, navigate, setRouter, navigation } from "../navigation/navigate.ts"
import { currentCluster } from "../cluster/saving/current-cluster.ts"
import { embedRoutes, openContent, openEmpty } from "./routes.ts"
import { waitUntil } from "../platform/wait-until.ts"

/**
 * Opens the simulated cluster (the world) that the options specify, or restores `session`, which an earlier, unloaded
 * frame saved. Returns the function that resets the embed.
 */
export function openFromOptions(engine: EngineHandle, options: EmbedOptions, session?: Session): () => void {
  const { seed, manifest, link, recording, hasFiles, host } = options
  let restoring = session
  /** Whether a world has booted and is still fast-forwarding to the time at which the user first sees it. */
  let isStarting = false
  let isNew = true
  /** The latest save, in memory only. An embed stores nothing, but resumes from this if its engine hangs. */
  let lastSave: Saved | undefined
  /** Whether the content hung the engine during its first replay, which it might do again. */
  let hasHung = false
  setRouter(
    embedRoutes((context) => (hasHung ? openEmpty(options, context) : openContent(options, restoring, context))),
  )
  const begin = (): void => {
    restoring = undefined
    hasHung = false
    dropQueued()
    readerFiles.clear()
    if (!showView(options.view)) showDefaultView()
    setDirection("embed", options.diagram)
    void navigate({ type: "default" })
  }
  const recoverFromHang = async (): Promise<void> => {
    // A navigation in progress may open a cluster of its own.
    if (isNavigating()) await waitUntil([navigation], () => !isNavigating())
    if (world.getState().booted) return
    hasHung = !lastSave && currentCluster.getState().until !== undefined
    if (hasHung) await navigate({ type: "default" })
    else if (lastSave) restartFromSave(lastSave)
    else begin()
  }
  engine.listen((response: WorkerResponse) => {
    if (response.type === "booted") {
      isStarting = true
      // Only a new world gets the manifest. One that is restored from a session or resumed after a failure already has
      // it.
      isNew = !restoring && (response.until === undefined || (link ?? recording) !== undefined)
      if (isNew) lastSave = undefined
      // Pause, so that the manifest is applied at the same instant on every load and its Pods get the same names.
      if (manifest !== undefined && isNew) pace(false, 1)
    }
    if (response.type === "replaced") void recoverFromHang()
    if (response.type === "failed") emitHostEvent({ type: "failed", message: response.message })
    if (response.type === "opened") {
      if (restoring) pace(restoring.playing, restoring.speed)
      restoring = undefined
    }
    if (response.type === "refused" && response.unopened) restoring = undefined
  })
  world.subscribe((state) => {
    if (!isStarting || !hasBegun(state)) return
    isStarting = false
    if (manifest !== undefined && isNew) void applyText(manifest)
    if (hasFiles && host !== undefined && parent !== window) void enqueue(() => whileAwake(writeListedFiles(host)))
    if (options.browser && isNew) openPage(options.browser)
    emitHostEvent({ type: "ready", seed: state.booted?.seed ?? seed })
  })
  scheduleSaves(() => {
    if (!world.getState().failed) void save().then((saved) => (lastSave = saved ?? lastSave))
  })
  if (session) {
    lastSave = session.saved
    void restoreInterface(session)
    void navigate({ type: "default" })
  } else begin()
  return begin
}

const hasBegun = ({ now, skipping }: World): boolean => now > 0 && !skipping

/** Seeks to a time, which may be in the future. */
export function seekTo(engine: EngineHandle, at: Micros): void {
  void enqueue(() => {
    engine.send({ type: "seek", at, beyond: true })
    // Wait for a save only to know that the seek has started, since the engine handles requests in order. Later
    // commands stay queued until then.
    return save()
  })
}

/**
 * Puts a manifest in the editor, applies it and follows its effects, resuming playback if necessary. Manifests are
 * applied one at a time. If one has errors, the editor opens and shows them.
 */
export const applyText = (manifest: string): Promise<CommandResult | undefined> => enqueue(() => applyNow(manifest))

/** The same, without waiting for earlier commands. Undefined if the cluster closes first. */
export async function applyNow(manifest: string): Promise<CommandResult | undefined> {
  const refused = checkLimits(manifest)
  if (!refused) replaceDraft(manifest)
  const { booted } = world.getState()
  const before = draft.getState().applied
  const done = refused ? undefined : applyDraft()
  pace(true, 1)
  follow(true)
  await done
  const { applied } = draft.getState()
  const finished = applied === before ? undefined : applied?.finished
  if (refused) setLimitExceeded(refused)
  if (refused || finished?.exit) showTab("editor")
  if (finished) return { stdout: finished.stdout, stderr: finished.stderr, exitCode: finished.exit }
  if (world.getState().booted !== booted || world.getState().failed) return undefined
  return {
    stdout: "",
    stderr: `${translateMessage(refused ? "embedded>tooLarge" : "embedded>notApplied")}\n`,
    exitCode: 1,
  }
}
