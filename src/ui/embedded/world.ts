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

/** Opens what the address asks for, or the session of the frame before. Returns the function that resets the embed. */
export function openWanted(engine: EngineHandle, wanted: Wanted, session?: Session): () => void {
  const { seed, manifest, link, recording, lesson, scenario } = wanted
  let restoring = session
  /** A world that has booted, and is still on its way to where it begins. */
  let coming = false
  let isNew = true
  /** As it was lately: an embed leaves nothing behind, but goes on from there when its engine stood still. */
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
      // One that goes on after a failure has the manifest already.
      isNew = !restoring && (answer.until === undefined || (link ?? recording) !== undefined)
      if (isNew) good = undefined
      // A manifest is applied at the same instant whenever the embed is opened, so that its Pods have the same names each time.
      if (manifest !== undefined && isNew) pace(false, 1)
    }
    if (answer.type === "replaced") {
      // What was on its way to a moment may stand still there each time.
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

/** A lesson or a scenario from its beginning; where there is none of that name there is a cluster all the same, and those that there are. */
async function openPlay(wanted: Wanted): Promise<void> {
  showTab("lesson")
  const message = await (await import("./content.ts")).startContent(wanted)
  if (message === undefined) return
  doWithout(wanted, message)
  await worldOpens()
  // The errors of a scenario's text are already listed in its pane.
  if (!wanted.scenario?.includes("\n")) refuse({ message })
}

/** What was wanted can't be opened: the page around is told, and goes on with the cluster that there is, or with an empty one. */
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

/** Does what the page around asks once all that it asked before is done, however that went; not if the cluster has begun anew since. */
export function inTurn(action: () => Promise<unknown>): void {
  const meant = beginnings
  asked = asked.catch(() => undefined).then(() => meant === beginnings && action())
}

/** Shows another moment, also one that is still to come. */
export function showMoment(engine: EngineHandle, at: Micros): void {
  inTurn(() => {
    engine.order({ type: "seek", at, beyond: true })
    // Orders are obeyed one after the other: with this answer the world is on its way, and deeds wait until it is there.
    return save()
  })
}

/**
 * Writes a manifest into the editor, applies it, and follows what comes of it, though time stood still. Of several each waits for the one before.
 * The editor says what is wrong with one, and is shown then.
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
