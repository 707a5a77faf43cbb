import { equalJson, type Json, type JsonObject } from "../../base/json.ts"
import type { Micros } from "../../base/time.ts"
import type { Answer, EngineHandle } from "../../protocol/protocol.ts"
import { firstProfile, latestProfile, type Opened, type Saved, type Source } from "../../protocol/time.ts"
import { sayText } from "../../messages/say.ts"
import { openSource, openWorld, pace, save } from "../engine/connection.ts"
import { refuse, world } from "../engine/world.ts"
import { isEmbedded } from "../state/is-embedded.ts"
import { choose, settings, showTab } from "../state/settings.ts"
import { storage } from "../state/storage.ts"
import { whyRefused } from "../text.ts"
import { isAsItBegan, leave, left, resumed, shelf } from "./claim.ts"
import { keeping, type Notice } from "./keeping.ts"
import { replayNotice } from "./replay-notice.ts"
import { saveInTime } from "./save-in-time.ts"
import type { Kept } from "./shelf.ts"
import { goOnFrom } from "./start-again.ts"
import { hold, newId } from "./tab.ts"
import { diagramView, showView } from "../diagram/view.ts"

/** Another world that is on its way: what becomes of it decides what is kept under which name. */
interface Coming {
  readonly source: Source
  readonly id: string
  readonly playing: boolean
  readonly notice?: Notice
  /** What was kept, where it comes from here. */
  readonly kept?: Kept
}

let engine: EngineHandle | undefined
let coming: Coming | undefined
/** The cluster with which this page began, where that was a new one. */
let first: string | undefined
let profileOfFirst: Json = latestProfile
let keepSoon = (): void => undefined

/** Opens what the address names, what this tab goes on with, or a new cluster; and keeps it from then on. */
export async function startKeeping(
  handle: EngineHandle,
  seed: number,
  claimed: Promise<Kept | undefined>,
): Promise<void> {
  engine = handle
  handle.listen(hear)
  addEventListener("pagehide", goAway)
  document.addEventListener("visibilitychange", goAway)
  addEventListener("hashchange", () => void openAddress())
  keepSoon = saveInTime(() => {
    if (!coming && !world.getState().failed) void saved()
  })
  const kept = await claimed
  if (kept) resume(kept)
  else {
    // No cluster is open yet, so the engine starts at once instead of waiting for the lock behind the first render.
    first = newId()
    keeping.setState({ id: first })
    openWorld(seed, {})
    await hold(first)
  }
  await refresh()
  if (location.hash.length > 1) await openAddress()
}

function resume(kept: Kept): void {
  const saved = resumed(kept)
  const playing = left(kept.id)?.playing ?? true
  if (!isAsItBegan(saved)) return open({ source: { type: "saved", saved }, id: kept.id, playing, kept })
  // The same one begins again, and runs to where it was left: there is nothing to read.
  first = kept.id
  profileOfFirst = saved.topology["profile"] ?? firstProfile
  keeping.setState({ id: kept.id })
  openWorld(saved.seed, { ...saved.topology, profile: profileOfFirst }, { until: saved.now, resume: playing })
}

/** A new cluster, under a name of its own; the one that was open stays kept. */
export async function begin(seed: number, topology: JsonObject): Promise<void> {
  const id = newId()
  await hold(id)
  // One that was on its way to where it was left does not come any more.
  coming = undefined
  keeping.setState({ id })
  choose(undefined)
  openWorld(seed, topology)
}

/** Whether the cluster that is open is the new one with which this page began, and nobody has done anything to it. */
export const isUntouched = (): boolean =>
  first !== undefined &&
  first === keeping.getState().id &&
  (world.getState().timeline?.branches ?? []).every(({ inputs }) => inputs === 0)

/** Whether a lesson that asks for this topology can use the open cluster instead of starting another. */
export const canReuseCluster = (topology: JsonObject): boolean =>
  isUntouched() && equalJson(topology, { profile: profileOfFirst })

/** Opens a cluster that is kept. False where another tab has it open. */
export async function openKept(id: string): Promise<boolean> {
  const kept = await shelf.find(id)
  if (!kept || !(await hold(id))) return false
  keeping.setState({ notice: undefined })
  open({ source: { type: "saved", saved: resumed(kept) }, id, playing: false, kept })
  return true
}

/** The same for who asked for it, and is told why not. */
export async function goTo(id: string): Promise<void> {
  if (!(await openKept(id))) refuse({ message: sayText("share>busy") })
}

/** Saves an imported cluster under a new id, and returns that id. */
export async function addCluster(kept: Kept): Promise<string> {
  const id = newId()
  await keep(id, kept.saved)
  return id
}

export async function forget(id: string): Promise<void> {
  await shelf.remove(id)
  await refresh()
}

/** Opens the text of a file as another cluster. */
export const openText = (text: string): void => open({ source: { type: "file", text }, id: newId(), playing: false })

/** Asks for a link to the moment that is shown, and what is looked at. */
export function share(): void {
  const { selection, panel, hiddenNamespaces, lessonOpen } = settings.getState()
  keeping.setState({ shareOpen: true, shared: undefined })
  engine?.order({
    type: "share",
    view: {
      panel,
      hiddenNamespaces: [...hiddenNamespaces],
      diagram: diagramView.getState().view,
      ...(selection === undefined ? {} : { selection }),
      ...(lessonOpen && world.getState().play ? { plays: true } : {}),
    },
  })
}

/** All that this cluster was given, as a file holds it; it is kept under its name, though the world may be another one by then. */
export async function saved(): Promise<Saved | undefined> {
  const { id } = keeping.getState()
  const isOnItsWay = coming !== undefined
  const what = await save()
  if (what && !isOnItsWay) void keep(id, what)
  return what
}

function open(wanted: Coming): void {
  coming = wanted
  openSource(wanted.source)
}

/** A link in the address opens as another cluster; then the address is free again. */
async function openAddress(): Promise<void> {
  const link = location.hash
  if (link.length < 2) return
  history.replaceState(null, "", location.pathname + location.search)
  const back = keeping.getState().id
  open({
    source: { type: "link", link },
    id: newId(),
    playing: false,
    notice: { say: "linked", values: {}, ...(back === "" ? {} : { back }) },
  })
}

function hear(answer: Answer): void {
  switch (answer.type) {
    case "booted":
      return booted(answer.until)
    case "opened":
      return opened(answer)
    case "shared":
      return keeping.setState({ shared: answer })
    case "refused":
      if (answer.shared) keeping.setState({ shared: { refused: whyRefused(answer.why) } })
      if (answer.unopened) void refused(whyRefused(answer.why))
      return
    case "replaced":
      return void goOn()
    default:
      return
  }
}

function booted(until: Micros | undefined): void {
  keeping.setState({ until })
  if (!coming) return
  const { id, notice } = coming
  void hold(id)
  keeping.setState({ id, ...(notice ? { notice } : {}) })
}

function opened(answer: Opened): void {
  keeping.setState({ until: undefined })
  look(answer.view)
  const isOtherEngine = answer.engine !== world.getState().booted?.engine
  // After an upgrade, the user's own cluster needs a notice only if something turned out differently.
  if (answer.differences?.length || (isOtherEngine && !coming?.kept))
    keeping.setState(({ notice }) => ({ notice: { ...notice, ...replayNotice(answer) } }))
  if (coming?.playing) pace(true, 1)
  coming = undefined
  keepSoon()
}

/** What can't be opened leaves what is open as it is; where nothing is, the one from before comes back, or a new cluster begins. */
async function refused(message: string, kept = coming?.kept): Promise<void> {
  const { back } = coming?.notice ?? {}
  coming = undefined
  if (kept) await shelf.putAside(kept)
  if (!world.getState().booted && (back === undefined || !(await openKept(back)))) await begin(1, {})
  keeping.setState({ notice: { say: kept ? "damaged" : "unreadable", values: { message } } })
  await refresh()
}

/** The engine stood still, and the one in its place has no world. A cluster that was on its way to where it was left is not tried again: that may lead there each time. */
async function goOn(): Promise<void> {
  const { id, until } = keeping.getState()
  keeping.setState({ until: undefined, shareOpen: false })
  const kept = await shelf.find(id)
  if (coming?.kept || until !== undefined) return refused(sayText("share>stoodStill"), coming?.kept ?? kept)
  // What was still being read does not come: the one that was open does.
  coming = undefined
  return kept ? goOnFrom(kept.saved) : begin(1, {})
}

/** What the sender of a link looked at; whatever it holds that is not known here is passed over. */
function look(view: JsonObject): void {
  const { selection, panel, hiddenNamespaces, plays } = view
  if (
    Array.isArray(hiddenNamespaces) &&
    hiddenNamespaces.every((name): name is string => typeof name === "string" && name.length < 100)
  )
    settings.setState({ hiddenNamespaces: hiddenNamespaces.slice(0, 100) })
  if (typeof selection === "string" && selection.length < 400) choose(selection)
  if (panel === "details" || panel === "editor" || panel === "objects") settings.setState({ panel })
  showView(view["diagram"])
  if (plays === true) showTab("lesson")
}

async function keep(id: string, what: Saved): Promise<void> {
  // An embed leaves nothing behind.
  if (id === "" || isEmbedded) return
  await shelf.put({ id, saved: what, keptAt: Date.now() })
  await refresh()
  if (shelf.isFull) keeping.setState({ notice: { say: "full", values: {} } })
  if (world.getState().timeline?.branches.some(({ inputs }) => inputs > 0)) requestPersistence()
  if (!shelf.lasting && keeping.getState().notice === undefined && storage.getItem("said-memory") === null) {
    storage.setItem("said-memory", "yes")
    keeping.setState({ notice: { say: "memory", values: {} } })
  }
}

let hasRequestedPersistence = false

/** Asks the browser not to evict our storage. Firefox prompts for this, so it waits until there is work to lose. */
function requestPersistence(): void {
  if (hasRequestedPersistence || !("storage" in navigator)) return
  hasRequestedPersistence = true
  navigator.storage.persist().catch(() => undefined)
}

const refresh = async (): Promise<void> => keeping.setState({ kept: await shelf.all() })

function goAway(): void {
  const { branch, now, playing, booted: isOpen } = world.getState()
  const { id } = keeping.getState()
  if (id === "" || coming || !isOpen) return
  leave(id, { branch, now, playing })
  void saved()
}
