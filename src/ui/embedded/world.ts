import type { Micros } from "../../base/time.ts"
import type { Answer, EngineHandle } from "../../protocol/protocol.ts"
import type { Saved } from "../../protocol/time.ts"
import { showView } from "../diagram/view.ts"
import { applyDraft, draft, replaceDraft } from "../editor/draft.ts"
import { tooMuch } from "../editor/limits.ts"
import { follow, openSource, openWorld, pace, save } from "../engine/connection.ts"
import { refuse, world, worldOpens, type World } from "../engine/world.ts"
import { keeping } from "../keep/keeping.ts"
import { saveInTime } from "../keep/save-in-time.ts"
import { goOnFrom } from "../keep/start-again.ts"
import { tell } from "../state/announcements.ts"
import { showTab } from "../state/settings.ts"
import { whyRefused } from "../text.ts"
import type { Wanted } from "./address.ts"
import { restoreInterface, type Session } from "./snapshot.ts"

/** Opens what the options specify, or the session of the previous frame. Returns the function that resets the embed. */
export function openWanted(engine: EngineHandle, wanted: Wanted, session?: Session): () => void {
  const { seed, manifest, link, recording, lesson, scenario } = wanted
  let restoring = session
  /** Whether a world has booted and is still fast-forwarding to its start. */
  let coming = false
  let isNew = true
  /** The latest save, in memory only. An embed stores nothing, but resumes from this if its engine hangs. */
  let good: Saved | undefined
  const begin = (): void => {
    beginnings++
    showView(wanted.view)
    if (lesson !== undefined || scenario !== undefined) void openPlay(wanted)
    else if (link !== undefined) openSource({ type: "link", link })
    else if (recording !== undefined) openSource({ type: "file", text: recording })
    else openEmpty(wanted)
  }
  engine.listen((answer: Answer) => {
    if (answer.type === "booted") {
      coming = true
      keeping.setState({ until: answer.until })
      // A world that is resumed after a failure already has the manifest.
      isNew = !restoring && (answer.until === undefined || (link ?? recording) !== undefined)
      if (isNew) good = undefined
      // Pause, so that the manifest is applied at the same instant on every load and its Pods get the same names.
      if (manifest !== undefined && isNew) pace(false, 1)
    }
    if (answer.type === "replaced") {
      // If the engine hung during a replay, it might hang there again.
      const { until } = keeping.getState()
      keeping.setState({ until: undefined })
      if (until !== undefined) return openEmpty(wanted)
      return good ? goOnFrom(good) : begin()
    }
    if (answer.type === "failed") tell({ type: "failed", message: answer.message })
    if (answer.type === "opened") {
      keeping.setState({ until: undefined })
      if (restoring) pace(restoring.playing, restoring.speed)
      restoring = undefined
    }
    if (answer.type === "refused" && answer.unopened) {
      keeping.setState({ notice: { say: "unreadable", values: { message: whyRefused(answer.why) } } })
      doWithout(wanted, whyRefused(answer.why))
    }
  })
  world.subscribe((state) => {
    if (!coming || !hasBegun(state)) return
    coming = false
    if (manifest !== undefined && isNew) applyText(manifest)
    tell({ type: "ready", seed: state.booted?.seed ?? seed })
  })
  saveInTime(() => {
    if (!world.getState().failed) void save().then((saved) => (good = saved ?? good))
  })
  if (session) {
    good = session.saved
    void restoreInterface(session)
    openSource({ type: "saved", saved: session.saved })
  } else begin()
  return begin
}

/**
 * Starts a lesson or scenario. If it cannot be opened, the embed still shows a cluster and the list of available ones.
 */
async function openPlay(wanted: Wanted): Promise<void> {
  showTab("lesson")
  const message = await (await import("./content.ts")).startContent(wanted)
  if (message === undefined) return
  doWithout(wanted, message)
  await worldOpens()
  // The errors of a scenario's text are already listed in its pane.
  if (!wanted.scenario?.includes("\n")) refuse({ message })
}

/**
 * Reports to the host page that the content could not be opened, and continues with the current cluster or an empty
 * one.
 */
function doWithout(wanted: Wanted, message: string): void {
  const { booted } = world.getState()
  tell({ type: "failed", message })
  if (booted) tell({ type: "ready", seed: booted.seed })
  else openEmpty(wanted)
}

const openEmpty = ({ seed, profile }: Wanted): void => openWorld(seed, profile === undefined ? {} : { profile })

const hasBegun = ({ now, skipping }: World): boolean => now > 0 && !skipping

let asked: Promise<unknown> = Promise.resolve()
let beginnings = 0

/**
 * Queues a host page's command behind earlier ones, whether or not they succeed. It is dropped if the embed is reset
 * first.
 */
export function inTurn(action: () => Promise<unknown>): void {
  const meant = beginnings
  asked = asked.catch(() => undefined).then(() => meant === beginnings && action())
}

/** Seeks to a time, which may be in the future. */
export function showMoment(engine: EngineHandle, at: Micros): void {
  inTurn(() => {
    engine.order({ type: "seek", at, beyond: true })
    // Requests are handled in order, so this response means that the seek has started. Later actions wait until it
    // arrives.
    return save()
  })
}

/**
 * Puts a manifest in the editor, applies it and follows its effects, resuming playback if necessary. Manifests are
 * applied one at a time. If one has errors, the editor opens and shows them.
 */
export function applyText(manifest: string): void {
  inTurn(async () => {
    const refused = tooMuch(manifest)
    if (!refused) replaceDraft(manifest)
    const done = refused ? undefined : applyDraft()
    pace(true, 1)
    follow(true)
    await done
    if (refused) draft.setState({ refused })
    if (refused || draft.getState().applied?.finished.exit) showTab("editor")
  })
}
