import { createStore } from "zustand/vanilla"
import { useStore } from "zustand"
import { seconds } from "../../../core/base/time.ts"
import { onlyReads } from "../../../core/base/reading-commands.ts"
import type { EventLogLine } from "../../../worker/protocol/protocol.ts"
import { onFrame } from "../../cluster/engine/connection.ts"
import { linesUpToNow, useWorld, world } from "../../cluster/engine/world.ts"
import { currentDisplay, displayOf, type Display } from "./direction.ts"
import { isStillTrue } from "./still-true.ts"
import type { DiagramPart } from "../../../world/scenarios/direction.ts"
import { isSystemNamespace } from "../../cluster/engine/addon-namespaces.ts"

/** The caption that is shown, and those that wait for their turn. */
export interface Captions {
  readonly shown: EventLogLine | undefined
  /** When it appeared, in wall-clock milliseconds. */
  readonly since: number
  /** The latest change by the learner or the scenario. It stays in view for a while, above what has happened since. */
  readonly action?: { readonly line: EventLogLine; readonly since: number } | undefined
  readonly waiting: readonly EventLogLine[]
  /** The id of the newest line that has been handled. */
  readonly lastId: number
}

export const noCaptions: Captions = { shown: undefined, since: 0, waiting: [], lastId: 0 }

/** How long a caption stays while others wait: enough for a dozen words. */
const readMillis = 1_300
const actionMillis = 20_000
const actionAgeMax = seconds(60)
/** A longer queue would lag too far behind the cluster. */
const waitingMax = 4

/** Lines that get a caption only while an action is followed. */
const steps: readonly string[] = ["replicaset/scaled", "pod/deleting", "pod/gone", "service/endpoints"]

/** An image pull counts too, because it takes longest. */
const isStep = ({ say, about }: EventLogLine): boolean =>
  steps.includes(say) || (say === "event/normal" && about["reason"] === "Pulling")

const isChange = ({ say, tone, about }: EventLogLine): boolean =>
  tone === "learner" && say !== "play/said" && !onlyReads(String(about["line"] ?? ""))

/** The lesson or scenario reports its own goals. */
const isAboutGoal = ({ say }: EventLogLine): boolean => say.startsWith("play/goal-")

/** A Pod reaches the phase Running even if its container cannot start, and the kubelet's Events repeat raw errors. */
const isNoise = ({ say, about }: EventLogLine): boolean =>
  say === "pod/running" || (say === "event/warning" && about["reason"] === "Failed")

/** System Pods come and go with their machines, which have captions of their own. */
const isAboutSystem = ({ subject }: EventLogLine): boolean => isSystemNamespace(subject.split("/")[1])

/** The parts that draw a kind. The control plane counts for workloads, because it draws their controllers at work. */
const partsByPlural: ReadonlyMap<string, readonly DiagramPart[]> = new Map([
  ["services", ["services"]],
  ["ingresses", ["routes"]],
  ["deployments", ["workloads", "control-plane"]],
  ["statefulsets", ["workloads", "control-plane"]],
  ["daemonsets", ["workloads", "control-plane"]],
  ["replicasets", ["replicasets", "control-plane"]],
  ["persistentvolumes", ["storage"]],
  ["persistentvolumeclaims", ["storage"]],
])

/** Whether a subject has the name NAMESPACE/NAME, or one that a controller of that name generates. */
function isOwnedBy(subject: string, name: string): boolean {
  const [plural = "", ...rest] = subject.split("/")
  const own = rest.join("/")
  if (own === name) return true
  const isGenerated = ["pods", "replicasets"].includes(plural) && own.startsWith(`${name}-`)
  return isGenerated && generatedSuffix.test(own.slice(name.length))
}

/** Hashes and random suffixes have no vowels, which tells "web-5d7f8c9b4f-x2k4q" from a Pod of "web-green". */
const generatedSuffix = /^(-[^aeiou-]+){1,2}$/

function isAboutDrawn({ say, subject, tone }: EventLogLine, { parts, include, exclude }: Display): boolean {
  const [plural = "", namespace = ""] = subject.split("/")
  if (include.some((prefix) => subject.startsWith(prefix))) return true
  if (exclude.includes(namespace) || exclude.some((name) => isOwnedBy(subject, name))) return false
  const drawnBy = partsByPlural.get(say.startsWith("service/") ? "services" : plural)
  return tone === "learner" || !drawnBy || drawnBy.some((part) => parts.includes(part))
}

/**
 * The captions after these lines. While an action is followed they queue, each long enough to be read, and only the
 * last of each type is kept. Otherwise, and for the learner's own actions, the newest shows at once. An object gets
 * a caption only if it is drawn.
 */
export function nextCaptions(
  captions: Captions,
  lines: readonly EventLogLine[],
  following: boolean,
  wallMillis: number,
  display: Display = displayOf(),
): Captions {
  const lastId = lines.at(-1)?.id ?? captions.lastId
  const fresh = lines.filter(
    (line) =>
      line.id > captions.lastId &&
      !isAboutGoal(line) &&
      isAboutDrawn(line, display) &&
      (following ? line.interesting || isStep(line) : line.interesting && !isAboutSystem(line) && !isNoise(line)),
  )
  let { shown, since, waiting } = captions
  // The next step of a lesson may draw less.
  if (shown && !isAboutDrawn(shown, display)) shown = undefined
  for (const line of fresh) {
    // An Event only repeats the line of the component that has just recorded it.
    if (!following && line.say.startsWith("event/") && shown && wallMillis - since < readMillis) continue
    if (following && line.tone !== "learner")
      waiting = [...waiting.filter(({ say }) => say !== line.say), line].slice(-waitingMax)
    else [shown, since, waiting] = [line, wallMillis, []]
  }
  const [next, ...rest] = waiting
  if (next && wallMillis - since >= readMillis) [shown, since, waiting] = [next, wallMillis, rest]
  // After a rewind, all earlier lines are fresh, however old they are.
  const latestAt = fresh.at(-1)?.at ?? 0
  const change = fresh.findLast((line) => isChange(line) && latestAt - line.at < actionAgeMax)
  const isRecent = captions.action !== undefined && wallMillis - captions.action.since < actionMillis
  const action = change ? { line: change, since: wallMillis } : isRecent ? captions.action : undefined
  const isSame = shown === captions.shown && waiting === captions.waiting && action === captions.action
  return isSame && lastId === captions.lastId ? captions : { shown, since, action, waiting, lastId }
}

const captions = createStore<Captions>()(() => noCaptions)

/** The line that the caption shows now. It ends when it stops being true. */
export function useCaption(): EventLogLine | undefined {
  const line = useStore(captions, ({ shown }) => shown)
  return useWorld((state) => line !== undefined && isStillTrue(line, state)) ? line : undefined
}

/** The recent action that came before the caption, if any. */
export const useEarlierAction = (): EventLogLine | undefined =>
  useStore(captions, ({ shown, action }) => (shown && action && action.line.id < shown.id ? action.line : undefined))

/** Updates the captions with each frame. Returns a function that stops it. */
export function trackCaptions(): () => void {
  let { booted, branch } = world.getState()
  return onFrame(() => {
    const state = world.getState()
    const kept = state.booted === booted ? captions.getState() : noCaptions
    const before = state.branch === branch ? kept : { ...kept, action: undefined }
    booted = state.booted
    branch = state.branch
    const lines = linesUpToNow(state)
    const wentBack = (lines.at(-1)?.id ?? 0) < before.lastId
    // What happened during a fast-forward gets no caption. Nor does what the learner is to diagnose.
    if (state.skipping || !state.policy.can.seeCauses)
      captions.setState({ ...noCaptions, lastId: lines.at(-1)?.id ?? 0 }, true)
    else
      captions.setState(
        nextCaptions(wentBack ? noCaptions : before, lines, state.following.on, performance.now(), currentDisplay()),
        true,
      )
  })
}
