// Tells a screen reader what a sighted user sees change: first for the cluster's users, then on the drawn cards.
import { seconds } from "../../../core/base/time.ts"
import { lineText } from "../../../messages/format.ts"
import { world, type World } from "../../cluster/engine/world.ts"
import { can } from "../../cluster/engine/policy.ts"
import { currentScreen } from "../../navigation/navigate.ts"
import { hidesCluster } from "../../navigation/screen.ts"
import { announce } from "../../platform/announce.ts"
import { diagramView } from "../../view-state/diagram-view.ts"
import { openedCards } from "../../view-state/opened-cards.ts"
import { settings } from "../../view-state/settings.ts"
import { speechText as t } from "../../widgets/speech-text.ts"
import { currentDisplay } from "../diagram/direction.ts"
import { drawn, isCard } from "../diagram/drawn.ts"
import { present } from "../diagram/layout/content.ts"
import { idsNamed } from "../diagram/named.ts"
import { sentences } from "../diagram/scene.ts"
import { isInBackground, isReplaying, isSettingUp } from "./attention.ts"
import { cardChanges, describeCards, nameOf, type Picture } from "./cards.ts"
import { describeSites, describeVisit, nextSites, siteChanges, type Sites } from "./users.ts"

/** What is shown at one moment. */
interface Moment {
  readonly picture: Picture
  readonly graph?: World["diagram"]["graph"]
  readonly sites: Sites
  /** What the lesson's callouts say. */
  readonly notes: readonly string[]
  /** Changes when other cards are drawn of the same cluster. */
  readonly view: string
}

const blank: Moment = { picture: new Map(), sites: new Map(), notes: [], view: "" }

const pollMillis = 500
/** A new view or cluster gets its cards over several frames. */
const settleMillis = 1_500
/** The narrator waits until its last message has probably been spoken, and then sums up what happened meanwhile. */
const millisPerWord = 350
const pauseMillis = 1_500
const unaskedSentencesMax = 3
const askedSentencesMax = 12
/** An action that is revealed later than this is not news. */
const actionAgeMax = seconds(5)
/** A scenario's command that is longer than this is not read out. */
const commandLengthMax = 160

const speakingMillis = (text: string): number => text.split(" ").length * millisPerWord

const viewKey = (): string => {
  const { view } = diagramView.getState()
  const { hiddenNamespaces, selection } = settings.getState()
  const { parts, include, exclude } = currentDisplay()
  const { boxes, painted } = drawn.getState()
  const isLarge = painted !== undefined
  // Unlike the view of an empty cluster, one that is still loading gets cards that are not new.
  const isLoading = boxes.length === 0 && (world.getState().diagram.graph?.objects.some(({ pod }) => pod) ?? true)
  const filters = [hiddenNamespaces, parts, include, exclude]
  const { toggled, inside } = openedCards.getState()
  return JSON.stringify([view, view === "pod" && selection, [...toggled], inside, filters, isLarge, isLoading])
}

function currentPicture({ diagram }: World): Picture {
  const objects = new Map(diagram.graph?.objects.map((object) => [object.key, object]))
  // A card of an object that the graph no longer has is about to go.
  const cards = drawn.getState().boxes.filter((box) => isCard(box) && (!box.object || objects.has(box.id)))
  return new Map(cards.map(({ id, description = "" }) => [id, { description, object: objects.get(id) }]))
}

const notesOn = (picture: Picture, { hosts }: World): readonly string[] =>
  currentDisplay().callouts.flatMap(({ card, text }) => {
    const [id] = idsNamed(card, [...picture.keys()], hosts)
    const object = id === undefined ? undefined : picture.get(id)?.object
    return id === undefined ? [] : [sentences(t("card>callout", { name: object ? nameOf(object) : id, text }))]
  })

function changesBetween(before: Moment, after: Moment): readonly string[] {
  const keys = new Set(world.getState().diagram.graph?.objects.map(({ key }) => key))
  const isSameView = before.view === after.view
  const earlierPods = before.graph?.objects.filter(({ role }) => role === "pod") ?? []
  return cardChanges({
    before: before.picture,
    after: after.picture,
    exists: (key) => keys.has(key),
    isSameView,
    earlierPods,
  })
}

function actionText(action: World["marks"][number]): string {
  const isScript = action.say === "play/entered" && String(action.about["line"]).length > commandLengthMax
  return isScript ? t("script") : lineText(action)
}

/** The state of an incident's alerts. */
function describeAlerts({ diagram: { incidentAlerts } }: World): readonly string[] {
  if (!incidentAlerts) return []
  if (incidentAlerts.length === 0) return [t("alert>none")]
  return incidentAlerts.flatMap(({ name, state, summaries }) => [
    t(`alert>${state}`, { name }),
    ...(state === "firing" ? summaries.slice(0, 1).map((summary) => sentences(summary)) : []),
  ])
}

class Narrator {
  #now = blank
  /** The moments that the narrator last spoke of, unasked and on request. */
  #told = blank
  #asked = blank
  #toldSites = blank.sites
  #position = world.getState()
  #busyUntil = 0
  #sitesBusyUntil = 0
  #settledAt = 0
  #wasSilent = false
  #lastAction = ""

  poll(): void {
    const state = world.getState()
    const earlier = this.#position
    this.#position = state
    const hasJumped = state.booted !== earlier.booted || state.now < earlier.now
    const startsOver = hasJumped || isSettingUp()
    const view = viewKey()
    if (startsOver || view !== this.#now.view) this.#settledAt = performance.now() + settleMillis
    const isSettled = performance.now() >= this.#settledAt
    const picture = currentPicture(state)
    const sites = nextSites(startsOver ? blank.sites : this.#now.sites, state)
    this.#now = { picture, graph: state.diagram.graph, sites, notes: notesOn(picture, state), view }
    const wasSilent = this.#wasSilent
    this.#wasSilent = isReplaying() || isInBackground() || hidesCluster(currentScreen())
    // After a rewind, in another cluster or during a set-up, nothing counts as a change.
    if (startsOver) {
      this.#told = this.#asked = blank
      this.#toldSites = blank.sites
      this.#lastAction = ""
    }
    if (this.#wasSilent || wasSilent) return
    if (!hasJumped) this.#reportActions(state, earlier)
    if (state.skipping || startsOver) return
    if (performance.now() >= this.#sitesBusyUntil) this.#reportSites()
    if (isSettled && performance.now() >= this.#busyUntil) this.#reportCards()
  }

  /** The result of what the user has just done is spoken at every level. */
  #reportActions({ marks, browser, scenarioRun }: World, earlier: World): void {
    const lastId = Math.max(0, ...earlier.marks.map(({ id }) => id))
    // Like the caption, it keeps back what the learner is to diagnose.
    const latest = marks.findLast(
      ({ id, at, tone }) => id > lastId && at >= earlier.now - actionAgeMax && tone === "learner" && can("seeCauses"),
    )
    // The log may be sent again, with new IDs.
    const key = latest ? `${latest.at} ${lineText(latest)}` : this.#lastAction
    const action = key === this.#lastAction ? undefined : latest
    this.#lastAction = key
    // A scenario's pane speaks its own messages, and the terminal the result of a command.
    if (action?.say === "play/said") announce(scenarioRun?.isOfLesson ? String(action.about["text"]) : "")
    else if (action && !document.activeElement?.closest("[data-testid=terminal]")) announce(actionText(action))
    const visit = browser.visits.at(-1)
    if (visit && !browser.autoRefresh && visit.number > (earlier.browser.visits.at(-1)?.number ?? 0))
      announce(describeVisit(visit, browser.page))
  }

  /** Does not wait for a message about cards, because a short outage would be over by then. */
  #reportSites(): void {
    const changes = settings.getState().narration === "off" ? [] : siteChanges(this.#toldSites, this.#now.sites)
    this.#toldSites = this.#now.sites
    if (changes.length > 0) this.#sitesBusyUntil = performance.now() + speakingMillis(changes.join(" "))
    this.#say(changes)
  }

  #reportCards(): void {
    const { narration, screenReader } = settings.getState()
    const cards = narration === "all" ? changesBetween(this.#told, this.#now) : []
    if (this.#asked === blank) this.#asked = this.#now
    const notes = narration === "all" ? this.#now.notes.filter((note) => !this.#told.notes.includes(note)) : []
    this.#told = this.#now
    const more = cards.length > unaskedSentencesMax && screenReader ? [t("more")] : []
    this.#say([...cards.slice(0, unaskedSentencesMax), ...notes, ...more])
  }

  sayChanges(): void {
    this.#toldSites = this.#now.sites
    // Two pictures of different views cannot be compared, and no picture shows no change.
    if (this.#asked.view !== this.#now.view || this.#now.picture.size === 0) {
      this.#told = this.#asked = this.#now
      return this.describe()
    }
    const changes = [...siteChanges(this.#asked.sites, this.#now.sites), ...changesBetween(this.#asked, this.#now)]
    this.#told = this.#asked = this.#now
    this.#answer(changes.length > 0 ? changes : [t("unchanged")])
  }

  describe(): void {
    const { sites, notes, picture } = this.#now
    const alerts = describeAlerts(world.getState())
    const cards = picture.size > 0 ? describeCards(picture) : alerts.length > 0 ? [] : [t("noCards")]
    this.#answer([...describeSites(sites), ...present(drawn.getState().summary), ...alerts, ...notes, ...cards])
  }

  #answer(all: readonly string[]): void {
    this.#say([
      ...all.slice(0, askedSentencesMax),
      ...(all.length > askedSentencesMax ? [t("moreInOutline")] : []),
      ...(drawn.getState().painted ? [t("tooManyPods")] : []),
      ...(world.getState().playing ? [] : [t("paused")]),
    ])
  }

  #say(all: readonly string[]): void {
    if (all.length === 0) return
    const text = all.join(" ")
    this.#busyUntil = Math.max(this.#busyUntil, performance.now() + pauseMillis + speakingMillis(text))
    announce(text)
  }
}

const narrator = new Narrator()

/** Returns a function that stops it. */
export function startNarrator(): () => void {
  const timer = setInterval(() => narrator.poll(), pollMillis)
  return () => clearInterval(timer)
}

/** Says what has changed since the user last asked. */
export const sayChanges = (): void => narrator.sayChanges()

export const describeCluster = (): void => narrator.describe()
