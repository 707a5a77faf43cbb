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

/** A world that is being opened. The outcome decides which cluster is saved under which ID. */
interface Coming {
  readonly source: Source
  readonly id: string
  readonly playing: boolean
  readonly notice?: Notice
  /** The stored entry, if it is opened from this browser's storage. */
  readonly kept?: Kept
}

let engine: EngineHandle | undefined
let coming: Coming | undefined
/** The ID of the cluster that this page started with, if that was a new one. */
let first: string | undefined
let profileOfFirst: Json = latestProfile
let keepSoon = (): void => undefined

/** Opens the link in the URL, this tab's previous cluster or a new one, and saves it automatically from then on. */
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
  // It has no inputs to replay, so boot it again and run to the saved time.
  first = kept.id
  profileOfFirst = saved.topology["profile"] ?? firstProfile
  keeping.setState({ id: kept.id })
  openWorld(saved.seed, { ...saved.topology, profile: profileOfFirst }, { until: saved.now, resume: playing })
}

/** Starts a new cluster with its own ID. The previous one stays saved. */
export async function begin(seed: number, topology: JsonObject): Promise<void> {
  const id = newId()
  await hold(id)
  // Cancel any restore in progress.
  coming = undefined
  keeping.setState({ id })
  choose(undefined)
  openWorld(seed, topology)
}

/** Whether the open cluster is the new one that this page started with, and has had no inputs. */
export const isUntouched = (): boolean =>
  first !== undefined &&
  first === keeping.getState().id &&
  (world.getState().timeline?.branches ?? []).every(({ inputs }) => inputs === 0)

/** Whether a lesson that asks for this topology can use the open cluster instead of starting another. */
export const canReuseCluster = (topology: JsonObject): boolean =>
  isUntouched() && equalJson(topology, { profile: profileOfFirst })

/** Opens a saved cluster. Returns false if it is missing or another tab has it open. */
export async function openKept(id: string): Promise<boolean> {
  const kept = await shelf.find(id)
  if (!kept || !(await hold(id))) return false
  keeping.setState({ notice: undefined })
  open({ source: { type: "saved", saved: resumed(kept) }, id, playing: false, kept })
  return true
}

/** Opens a saved cluster at the user's request, and shows an error if that fails. */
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

/** Requests a link to the current time and view. */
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

/**
 * Saves the open cluster and returns its data. It is stored under the current ID, even if another world opens in the
 * meantime.
 */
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

/** Opens a link in the URL's fragment as a separate cluster, and clears the fragment. */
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

/**
 * Handles a failure to open. The open cluster stays; if there is none, the previous one is reopened or a new one
 * starts.
 */
async function refused(message: string, kept = coming?.kept): Promise<void> {
  const { back } = coming?.notice ?? {}
  coming = undefined
  if (kept) await shelf.putAside(kept)
  if (!world.getState().booted && (back === undefined || !(await openKept(back)))) await begin(1, {})
  keeping.setState({ notice: { say: kept ? "damaged" : "unreadable", values: { message } } })
  await refresh()
}

/**
 * Recovers after a hung engine was replaced. A cluster that hung during its replay is not retried, since it might hang
 * again.
 */
async function goOn(): Promise<void> {
  const { id, until } = keeping.getState()
  keeping.setState({ until: undefined, shareOpen: false })
  const kept = await shelf.find(id)
  if (coming?.kept || until !== undefined) return refused(sayText("share>stoodStill"), coming?.kept ?? kept)
  // Abandon the source that was still being read, and reopen the previous cluster.
  coming = undefined
  return kept ? goOnFrom(kept.saved) : begin(1, {})
}

/** Applies the sender's view settings from a link, ignoring unknown or invalid ones. */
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
  // An embed stores nothing.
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
