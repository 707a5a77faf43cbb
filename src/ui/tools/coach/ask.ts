// Decides when to ask the coach. Every question follows something that the learner did, so an idle page asks none.
import type { CommandReport, LessonReport } from "../../../worker/protocol/coach.ts"
import { activeDraft, leaveDraft, setDraftWork, draft, type Draft } from "../editor/draft.ts"
import { isPlaceholder } from "../editor/placeholder.ts"
import { isManifest } from "../editor/draft-kind.ts"
import { unsavedPaths } from "../editor/files/copies.ts"
import { askCoach } from "../../cluster/engine/connection.ts"
import { inHistory, world, type World } from "../../cluster/engine/world.ts"
import { onHostEvent } from "../../platform/host-events.ts"
import { isLive } from "../../platform/is-live.ts"
import { settings } from "../../view-state/settings.ts"
import { coachStore, dismissNote, clearAdvice, showGap, showNote } from "./store.ts"

/** When a command that still runs is looked at, and when the effects of one that has ended are. */
const delaysMillis = { running: [700], settled: [4_000, 10_000] } as const
const waitingMillis = 4_000
/** A command that starts this soon after another has ended was pasted with it. */
const sameBatchMillis = 100
/** How long the page must rest in the past, so that dragging the playhead asks nothing. */
const restMillis = 500

/** Longer texts in the editor are not sent along with each question. */
const manifestMax = 20_000

let timers: ReturnType<typeof setTimeout>[] = []
/** Counts the learner's actions. An answer to a question about an earlier one is dropped. */
let action = 0
let endedAtMillis = -Infinity
/** Whether the note describes a state that ends by itself: a running command, the past, or a task's progress. */
let about: CommandReport["phase"] | "past" | undefined

/** What the coach needs from the open lesson. */
export interface CoachedLesson {
  readonly report: () => LessonReport | undefined
  /** Records that a task, by default the open one, was not done without help. */
  readonly recordHelp: (goal?: string) => void
}

let lesson: CoachedLesson | undefined

export function coachLesson(open: CoachedLesson): void {
  lesson = open
}

export const recordHelp = (goal?: string): void => lesson?.recordHelp(goal)

async function ask(place: string | undefined, command: CommandReport | undefined): Promise<void> {
  const { policy, booted, failed } = world.getState()
  const isOfTerminal = command?.phase === "ended" && place !== "editor"
  if (isLive || !policy.can.getAdvice || failed || !booted || !settings.getState().coach)
    return isOfTerminal ? leaveDraft() : undefined
  const [asked, endedBefore] = [action, endedAtMillis]
  const unsavedFiles = unsavedPaths(draft.getState().tabs)
  const edited = activeDraft.getState().store.getState()
  const { path, text, task, at, applied, isInCluster } = edited
  // An object's editor sends a patch, in which the coach would not recognize this text.
  const isPatch = at !== undefined || (applied?.finished.line.startsWith("kubectl patch ") ?? false)
  const wasSent = isInCluster || edited.host !== undefined || (isPatch && applied?.text === text)
  const hasManifest = !task && !wasSent && isManifest(edited) && !isPlaceholder(text) && text.length < manifestMax
  const editor = hasManifest ? { path, text } : undefined
  const { advice, isAttempt = false } =
    (await askCoach({ command, lesson: lesson?.report(), unsavedFiles, editor })) ?? {}
  if (isOfTerminal && isAttempt) leaveDraft()
  // Of several mistakes in a row, the first is usually the cause of the others. Advice on a Check still replaces it.
  const keepsNote = about === "ended" && coachStore.getState().note !== undefined && (command !== undefined || !advice)
  const wasRunning = command?.phase === "running" || command?.phase === "waiting"
  if (asked !== action || keepsNote || (wasRunning && endedAtMillis !== endedBefore)) return
  // The editor's list of problems shows the same hints.
  const { marks } = activeDraft.getState().store.getState()
  if (place === "editor" && advice && marks.some(({ hint }) => hint === advice.text)) return
  if (about === "waiting" && command?.phase === "waiting" && !isNews(advice?.text)) return
  about = command?.phase ?? "past"
  // A command that does not exist may have been meant to change something.
  const isAboutAttempt = isAttempt || /unknown command|command not found/.test(command?.output ?? "")
  showNote(advice && { ...advice, place, host: command?.host, isAboutAttempt })
}

/** A note that was dismissed stays away, and one that is unchanged is not announced again. */
function isNews(text: string | undefined): boolean {
  const { note } = coachStore.getState()
  return note !== undefined && note.text !== text
}

function cancelTimers(): void {
  timers.forEach(clearTimeout)
  timers = []
}

function askLater(place: string, phase: keyof typeof delaysMillis, report: () => CommandReport): void {
  const schedule = (millis: number): void => {
    const askNow = (): void => {
      const { following, playing } = world.getState()
      // In slow motion, too little has happened yet to judge a command's effects.
      if (phase === "settled" && following.on && playing) schedule(delaysMillis.settled[0])
      else void ask(place, { ...report(), phase })
    }
    timers.push(setTimeout(askNow, millis))
  }
  delaysMillis[phase].forEach(schedule)
}

/** A wait can become blocked, or the reverse, so the coach is asked again for as long as its note is shown. */
function followWait(place: string, report: () => CommandReport, isFirst = true): void {
  const askNow = (): void => {
    if (!isFirst && (about !== "waiting" || !coachStore.getState().note)) return
    void ask(place, { ...report(), phase: "waiting" })
    followWait(place, report, false)
  }
  timers.push(setTimeout(askNow, waitingMillis))
}

/** Removes the note, and drops the questions that are still to come. */
export function forget(): void {
  action++
  about = undefined
  cancelTimers()
  clearAdvice()
}

/** `report` gives the command's latest state. */
export function commandStarted(place: string, report: () => CommandReport): void {
  if (performance.now() - endedAtMillis > sameBatchMillis) forget()
  cancelTimers()
  askLater(place, "running", report)
  followWait(place, report)
}

/** The learner has entered a line for a running command. */
export function lineTyped(place: string, report: () => CommandReport): void {
  forget()
  askLater(place, "running", report)
  followWait(place, report)
}

/** Pass no report if the learner interrupted the command, or it opened a prompt or an editor. */
export function commandEnded(place: string, report: CommandReport | undefined): void {
  endedAtMillis = performance.now()
  cancelTimers()
  if (about !== "ended") dismissNote()
  if (!report) return
  // The editor's own list of problems has these links.
  const line = /^.*\bnot simulated\b.*/im.exec(report.output)?.[0]
  if (line !== undefined && place !== "editor" && !world.getState().exam) showGap({ place, line, command: report.line })
  void ask(place, report)
  if (report.exit === 0) askLater(place, "settled", () => report)
}

const progressOf = ({ scenarioRun }: World): string => scenarioRun?.goals.map(({ state }) => state).join() ?? ""

// A note goes as soon as it may no longer be true.
world.subscribe((state, before) => {
  const hasMoved = state.now < before.now || (inHistory(before) && !inHistory(state) && about === "past")
  if (state.booted !== before.booted) return forget()
  if (hasMoved || (state.branch !== before.branch && coachStore.getState().note)) {
    forget()
    timers.push(setTimeout(() => inHistory(world.getState()) && void ask(undefined, undefined), restMillis))
  } else if (about === "settled" || about === "past") {
    const hasRunChanged = state.scenarioRun !== before.scenarioRun
    if (hasRunChanged && progressOf(state) !== progressOf(before)) forget()
    else if (state.playing && !before.playing) dismissNote()
  }
})

/** The learner has asked whether a lesson's task is done. */
export function taskChecked(): void {
  if (activeDraft.getState().work === "edited") setDraftWork("checked")
  // Advice on a command that only looks does not answer whether the task is done.
  if (!coachStore.getState().note?.isAboutAttempt) dismissNote()
  void ask(undefined, undefined)
}

onHostEvent((event) => event.type === "check" && !event.passed && taskChecked())

function watchApply({ applied, applying, path, text }: Draft, before: Draft): void {
  if (applying && !before.applying) forget()
  // Advice on a refused text goes when that text changes, or when the refusal is cleared.
  const isOutdated = before.applied?.finished.exit && (!applied || text !== before.text)
  if (isOutdated && coachStore.getState().note?.place === "editor") dismissNote()
  if (!applied || applying || !before.applying) return
  const { line, stdout, stderr, exit } = applied.finished
  // The editor itself refused the text, and has said why.
  if (line === "") return
  const stdin = path === undefined ? applied.text : undefined
  commandEnded("editor", { line, output: stdout + stderr, exit, stdin, phase: "ended", directory: "/home/learner" })
}

// A store keeps a listener only once.
activeDraft.subscribe(({ store }) => store.subscribe(watchApply))
