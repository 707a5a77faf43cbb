import { equalJson, type Json, type JsonObject } from "../../core/base/json.ts"
import type { Micros } from "../../core/base/time.ts"
import type { WorkerResponse, EngineHandle } from "../../worker/protocol/protocol.ts"
import {
  firstProfile,
  latestProfile,
  type FastForward,
  type Opened,
  type Saved,
  type Source,
} from "../../worker/protocol/time.ts"
import { translateMessage } from "../../messages/format.ts"
import { openSource, openWorld, pace, save, type WorldContents } from "../engine/connection.ts"
import { refuse, world } from "../engine/world.ts"
import { isEmbedded } from "../state/is-embedded.ts"
import { revealTab, setSelection, settings, showTab } from "../state/settings.ts"
import { storage } from "../state/storage.ts"
import { whyRefused } from "../engine/refusal.ts"
import {
  isUntouchedSave,
  saveLastPosition,
  readLastPosition,
  removeLastPosition,
  updateLastPosition,
  resumed,
  clusterStore,
} from "./claim.ts"
import { savedClusters, type Notice } from "./state.ts"
import { replayNotice } from "./replay-notice.ts"
import { saveAfterInputs, saveHiddenExam, scheduleSaves } from "./schedule-saves.ts"
import { activityIn, isListable, sandboxActivity, type SavedCluster } from "./cluster-store.ts"
import { queuedClusterId, queueOpen } from "./open-queue.ts"
import { requestPersistence } from "./persistence.ts"
import { restartFromSave } from "./restart.ts"
import { lockCluster, newId } from "./tab-lock.ts"
import { dropUnwritten, keepUnwritten } from "./unwritten.ts"
import { diagramView, showView } from "../state/diagram-view.ts"
import type { Tab } from "../state/panes.ts"

/**
 * A cluster that the engine has been asked to open. It is saved under `id` only if opening succeeds; otherwise the
 * cluster that was open keeps its own ID.
 */
interface PendingOpen {
  readonly source: Source
  readonly id: string
  readonly playing: boolean
  readonly notice?: Notice
  /** The stored entry, if it is opened from this browser's storage. */
  readonly cluster?: SavedCluster
  /** The cluster that this tab would have resumed without a link. It opens if the link does not. */
  readonly fallback?: SavedCluster | undefined
}

let engine: EngineHandle | undefined
let pendingOpen: PendingOpen | undefined
/** The ID of the cluster that this page started with, if that cluster had no recorded user actions (inputs) yet. */
let first: string | undefined
let profileOfFirst: Json = latestProfile
let wasHidden = false
let saveSoon = (): void => undefined

/**
 * Opens the link in the URL, this tab's previous cluster or a new one, and saves it automatically from then on. Without
 * a seed it starts no new cluster, because the caller is about to.
 */
export async function startAutosave(
  handle: EngineHandle,
  seed: number | undefined,
  claimed: Promise<SavedCluster | undefined>,
): Promise<void> {
  engine = handle
  savedClusters.setState({ isOpeningLink: hasLinkInAddress() })
  handle.listen(onResponse)
  addEventListener("pagehide", onPageHide)
  document.addEventListener("visibilitychange", onPageHide)
  addEventListener("hashchange", () => openAddress())
  saveSoon = scheduleSaves(() => void saveIfOpen())
  saveHiddenExam(() => void saveIfOpen())
  if (!isEmbedded) saveAfterInputs(saveIfOpen)
  const cluster = await claimed
  if (cluster && hasLinkInAddress()) {
    // Opening both would let the responses for one be taken for those of the other.
    savedClusters.setState({ id: cluster.id })
    openAddress(cluster)
  } else if (cluster) resume(cluster)
  else if (seed === undefined) return void refresh()
  else {
    // Boot the cluster before taking its lock, which keeps other browser tabs from opening it. The lock would be
    // granted only after the first render. This order is safe because no other cluster is open yet.
    first = newId()
    savedClusters.setState({ id: first })
    openWorld(seed, {})
    await lockCluster(first)
  }
  await refresh()
  openAddress()
}

function resume(cluster: SavedCluster): void {
  savedClusters.setState({ activity: activityIn(cluster) })
  const saved = resumed(cluster)
  const playing = readLastPosition(cluster.id)?.playing ?? true
  if (!isUntouchedSave(saved))
    return open({ source: { type: "saved", saved, snapshotKey: cluster.id }, id: cluster.id, playing, cluster })
  // The saved cluster has no inputs to replay, so boot it again and run to the saved time.
  first = cluster.id
  profileOfFirst = saved.topology["profile"] ?? firstProfile
  savedClusters.setState({ id: cluster.id })
  openWorld(saved.seed, { ...saved.topology, profile: profileOfFirst }, { until: saved.now, resume: playing })
}

export interface ClusterOptions extends WorldContents {
  readonly start?: FastForward
  readonly activity?: string
}

/** Starts a new cluster with its own ID. The previous one stays saved. */
export function createCluster(
  seed: number,
  topology: JsonObject,
  { start, activity = sandboxActivity, ...contents }: ClusterOptions = {},
): Promise<void> {
  const id = newId()
  return queueOpen(id, async () => {
    await lockCluster(id)
    // Cancel any restore in progress.
    setPendingOpen(undefined)
    savedClusters.setState(({ notice }) => ({
      id,
      activity,
      notice: notice?.say === "sandboxBusy" ? undefined : notice,
    }))
    setSelection(undefined)
    openWorld(seed, topology, start, contents)
  })
}

/** Whether the open cluster is the new one that this page started with, and has had no inputs. */
export const isUntouched = (): boolean =>
  first !== undefined &&
  first === savedClusters.getState().id &&
  world.getState().moments.length === 0 &&
  (world.getState().timeline?.branches ?? []).every(({ inputs }) => inputs === 0)

/** Whether a lesson or scenario that asks for this topology can use the open cluster instead of starting another. */
export const canReuseCluster = (topology: JsonObject): boolean =>
  isUntouched() && latestClusterId() === first && equalJson(topology, { profile: profileOfFirst })

/** The ID of the cluster that was requested last, which may still fail to open, or else of the open one. */
export const latestClusterId = (): string => queuedClusterId() ?? pendingOpen?.id ?? savedClusters.getState().id

/** Opens a saved cluster, unless it is open already. Returns false if it is missing or another tab has it open. */
export const openSavedCluster = (id: string, playing = false): Promise<boolean> =>
  queueOpen(id, () => openFromStorage(id, playing))

async function openFromStorage(id: string, playing: boolean): Promise<boolean> {
  if (isAwaitingResponse()) await engineResponds()
  // An embed has no storage to read. A SCORM package asks for the cluster that it is restoring, before that has booted.
  if (id === savedClusters.getState().id && (isEmbedded || world.getState().booted)) return true
  savedClusters.setState({ openingId: id })
  const cluster = await clusterStore.find(id)
  if (!cluster || !(await lockCluster(id))) {
    savedClusters.setState({ openingId: pendingOpen?.id })
    return false
  }
  savedClusters.setState({ notice: undefined })
  open({ source: { type: "saved", saved: resumed(cluster), snapshotKey: id }, id, playing, cluster })
  return true
}

/** Whether the engine has yet to boot or refuse a cluster. Its response does not say which cluster it is about. */
const isAwaitingResponse = (): boolean =>
  pendingOpen !== undefined && pendingOpen.id !== savedClusters.getState().id && !world.getState().failed

const engineResponds = (): Promise<void> =>
  new Promise((resolve) => {
    const check = (): void => {
      if (isAwaitingResponse()) return
      for (const stop of stops) stop()
      resolve()
    }
    const stops = [savedClusters.subscribe(check), world.subscribe(check)]
  })

/** Opens a saved cluster at the user's request, and shows an error and returns false if that fails. */
export async function switchToCluster(id: string, playing = false): Promise<boolean> {
  const isOpened = await openSavedCluster(id, playing)
  if (!isOpened) refuse({ message: translateMessage("share>busy") })
  return isOpened
}

export async function deleteCluster(id: string): Promise<void> {
  dropUnwritten(id)
  removeLastPosition(id)
  await clusterStore.remove(id)
  await refresh()
}

/** Opens the text of a recording file as a separate cluster. */
export const openText = (text: string): void => open({ source: { type: "file", text }, id: newId(), playing: false })

/** The tools of which a link reopens the one that was shown last. */
const sharedTabs: readonly Tab[] = ["details", "editor", "browser", "objects"]

/** Opens the Share dialog, and asks the engine for a link to the current time and view. */
export const share = (): void => requestLink({ withoutNotes: false })

export function requestLink({ withoutNotes }: { readonly withoutNotes: boolean }): void {
  const { selection, openTabs, hiddenNamespaces, lessonOpen } = settings.getState()
  savedClusters.setState({ shareOpen: true, shared: undefined })
  engine?.send({
    type: "share",
    withoutNotes,
    view: {
      panel: openTabs.findLast((tab) => sharedTabs.includes(tab)) ?? "editor",
      hiddenNamespaces: [...hiddenNamespaces],
      diagram: diagramView.getState().view,
      ...(selection === undefined ? {} : { selection }),
      ...(lessonOpen && world.getState().scenarioRun ? { plays: true } : {}),
    },
  })
}

/**
 * Saves the open cluster and returns its data. It is stored under the ID that is current when this function is called,
 * even if another cluster opens in the meantime. If a cluster is being opened at the time of the call, nothing is
 * stored.
 */
export async function saved(): Promise<Saved | undefined> {
  const { id, activity } = savedClusters.getState()
  const isOpening = pendingOpen !== undefined
  const session = await save(isOpening || isEmbedded || id === "" ? undefined : id)
  if (session && !isOpening) void storeCluster(id, session, activity)
  return session
}

async function saveIfOpen(): Promise<void> {
  if (!pendingOpen && !world.getState().failed) await saved()
}

function setPendingOpen(pending: PendingOpen | undefined): void {
  pendingOpen = pending
  savedClusters.setState({ isOpeningLink: pending?.source.type === "link", openingId: pending?.id })
}

const hasLinkInAddress = (): boolean => location.hash.length > 1

function open(pending: PendingOpen): void {
  setPendingOpen(pending)
  openSource(pending.source)
}

/** Opens a link in the URL's fragment as a separate cluster, and clears the fragment. */
function openAddress(fallback?: SavedCluster): void {
  const link = location.hash
  if (link.length < 2) return
  history.replaceState(null, "", location.pathname + location.search)
  const back = savedClusters.getState().id
  open({
    source: { type: "link", link },
    fallback,
    id: newId(),
    playing: false,
    notice: { say: "linked", values: {}, ...(back === "" ? {} : { back }) },
  })
}

function onResponse(response: WorkerResponse): void {
  switch (response.type) {
    case "booted":
      return booted(response.until)
    case "opened":
      return opened(response)
    case "shared":
      return savedClusters.setState({ shared: response })
    case "refused":
      if (response.shared) savedClusters.setState({ shared: { refused: whyRefused(response.why) } })
      if (response.unopened) void refused(whyRefused(response.why))
      return
    case "replaced":
      return void recoverFromHang()
    default:
      return
  }
}

function booted(until: Micros | undefined): void {
  savedClusters.setState({ until })
  if (!pendingOpen) return
  const { id, notice, cluster } = pendingOpen
  void lockCluster(id)
  savedClusters.setState({ id, activity: activityIn(cluster), ...(notice ? { notice } : {}) })
}

function opened(response: Opened): void {
  // The replay of the previous cluster has ended just as the next one was requested, which has yet to boot.
  if (pendingOpen && pendingOpen.id !== savedClusters.getState().id) return savedClusters.setState({ until: undefined })
  savedClusters.setState({ until: undefined, delays: response.delays })
  applySharedView(response.view)
  const isOtherEngine = response.engine !== world.getState().booted?.engine
  // Show a notice if the replay had different outcomes, or if a link or file came from another engine version. The
  // user's own saved cluster gets no notice for a version change alone.
  if (response.differences?.length || (isOtherEngine && !pendingOpen?.cluster))
    savedClusters.setState(({ notice }) => ({ notice: { ...notice, ...replayNotice(response) } }))
  if (pendingOpen?.playing) pace(true, 1)
  setPendingOpen(undefined)
  saveSoon()
}

/**
 * Handles a cluster that failed to open. If it came from this browser's storage, it becomes a backup. The open cluster
 * stays open; if there is none, the previous one is reopened or a new one starts.
 */
async function refused(message: string, cluster = pendingOpen?.cluster): Promise<void> {
  const { back } = pendingOpen?.notice ?? {}
  const fallback = pendingOpen?.fallback
  setPendingOpen(undefined)
  if (cluster) await clusterStore.moveToBackup(cluster)
  if (!world.getState().booted && fallback) resume(fallback)
  else if (!world.getState().booted && (back === undefined || !(await openSavedCluster(back))))
    await createCluster(1, {})
  savedClusters.setState({ notice: { say: cluster ? "damaged" : "unreadable", values: { message } } })
  await refresh()
}

/**
 * Recovers after a hung engine was replaced. A cluster that hung during its replay is not retried, since it might hang
 * again.
 */
async function recoverFromHang(): Promise<void> {
  const { id, until } = savedClusters.getState()
  savedClusters.setState({ until: undefined, shareOpen: false })
  const cluster = await clusterStore.find(id)
  if (pendingOpen?.cluster || until !== undefined)
    return refused(translateMessage("share>stoodStill"), pendingOpen?.cluster ?? cluster)
  // Abandon any link or file that was still being read, and reopen the previous cluster.
  setPendingOpen(undefined)
  return cluster ? restartFromSave(cluster.saved) : createCluster(1, {})
}

/** Applies the sender's view settings from a link, ignoring unknown or invalid ones. */
function applySharedView(view: JsonObject): void {
  const { selection, panel, hiddenNamespaces, plays } = view
  if (
    Array.isArray(hiddenNamespaces) &&
    hiddenNamespaces.every((name): name is string => typeof name === "string" && name.length < 100)
  )
    settings.setState({ hiddenNamespaces: hiddenNamespaces.slice(0, 100) })
  if (typeof selection === "string" && selection.length < 400) setSelection(selection)
  const tab = sharedTabs.find((each) => each === panel)
  if (tab && (tab !== "details" || typeof selection === "string")) revealTab(tab)
  showView(view["diagram"])
  if (plays === true) showTab("lesson")
}

async function storeCluster(id: string, session: Saved, activity: string): Promise<void> {
  // An embed stores nothing.
  if (id === "" || isEmbedded) return
  const cluster: SavedCluster = { id, saved: session, keptAt: Date.now(), activity }
  updateLastPosition(id, session)
  if (await clusterStore.put(cluster)) dropUnwritten(id)
  await refresh()
  if (clusterStore.isFull) savedClusters.setState({ notice: { say: "full", values: {} } })
  if (clusterStore.isPersistent && isListable(session)) void requestPersistence(cluster)
  if (
    !clusterStore.isPersistent &&
    savedClusters.getState().notice === undefined &&
    storage.getItem("said-memory") === null
  ) {
    storage.setItem("said-memory", "yes")
    savedClusters.setState({ notice: { say: "memory", values: {} } })
  }
}

const refresh = async (): Promise<void> => savedClusters.setState({ clusters: await clusterStore.all() })

function onPageHide(): void {
  const { branch, now, end, playing, scenarioRun, booted: isOpen } = world.getState()
  const { id } = savedClusters.getState()
  // A hidden page gets no frames, so its time is behind that of an exam, which keeps running.
  const isCurrent = !wasHidden
  wasHidden = document.hidden
  keepUnwritten(clusterStore)
  if (id === "" || pendingOpen || !isOpen) return
  // A debrief replays its incident. Reopened in the past, the incident would look unsolved.
  const position = scenarioRun?.diagnosis && now < end ? { now: end, playing: false } : { now, playing }
  if (isCurrent) saveLastPosition(id, { branch, ...position, isAtEnd: position.now >= end })
  void saved()
}
