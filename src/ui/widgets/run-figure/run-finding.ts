// The sentence above a figure. Two runs are compared only over the time that both of them cover.
import { translateMessage as t } from "../../../messages/format.ts"
import { failedRequestsText, requestErrorsText, retriesText, secondsText } from "../../../messages/history-text.ts"
import { failedRequestCount, type FigureHistory, type Interval } from "../../../worker/protocol/history.ts"
import { readyTrend } from "./ready-trend.ts"

export interface Run {
  readonly name: string
  readonly history: FigureHistory
  /** The cluster time that the figure calls 0. */
  readonly origin: number
  /** How a sentence refers to it, such as "with the solution". By default, the runs are "before" and "now". */
  readonly where?: string | undefined
  /** Set if what it tests did not take its course, so that the absence of failures means nothing. */
  readonly isInconclusive?: boolean
}

export interface Finding {
  readonly sentence: string
  /** The time that the sentence is about, if that is less than the figure shows. */
  readonly period?: string | undefined
  readonly notes: readonly string[]
}

export const extentOf = ({ history, origin }: Run): Interval => ({
  from: history.from - origin,
  until: history.until - origin,
})

/** The time that both runs cover, within `limit`. */
export function sharedTime(runs: readonly Run[], limit?: Interval): Interval {
  const extents = [...runs.map(extentOf), ...(limit ? [limit] : [])]
  const from = Math.max(...extents.map((each) => each.from))
  const until = Math.min(...extents.map((each) => each.until))
  // A timeout counts at the time of its request. The longer run knows of timeouts that the shorter one still waits for.
  const waits = runs.some((run) => goesOn(run, until))
    ? runs.flatMap(({ history, origin }) => history.traffic.map(({ waitingSince = Infinity }) => waitingSince - origin))
    : []
  return { from, until: Math.min(until, ...waits) }
}

const goesOn = (run: Run, until: number): boolean => extentOf(run).until > until + 0.001

export function findingOfRun(run: Run): Finding {
  const { history } = run
  const requests = failedRequestsText(history)
  const pods = t("runFigure>pods>single", { trend: trendText(run, extentOf(run)) })
  const restartCount = history.lanes.flatMap(({ marks }) => marks).filter(({ type }) => type === "restart").length
  const change = restartCount > 0 ? t("runFigure>restarts", { count: restartCount }) : pods
  const [sentence, note] =
    failedRequestCount(history) > 0
      ? [`${requests} (${requestErrorsText(history)})`, pods]
      : [change, run.isInconclusive ? "" : requests]
  return { sentence, notes: [note, retriesText(history)].filter(Boolean) }
}

/** `sinceFork` limits the comparison of two branches to the time from their fork to the present. */
export function findingOfPair(first: Run, run: Run, sinceFork?: Interval): Finding {
  const shared = sharedTime([first, run], sinceFork)
  if (sinceFork && sinceFork.until <= sinceFork.from) return { sentence: t("runFigure>beforeFork"), notes: [] }
  if (shared.until <= shared.from)
    return { sentence: t(sinceFork ? "runFigure>requests>waiting" : "runFigure>nothingShared"), notes: [] }
  const places = { firstWhere: first.where ?? t("runFigure>before"), where: run.where ?? t("runFigure>now") }
  const trends = { first: trendText(first, shared), second: trendText(run, shared) }
  const isSameTrend = trends.first === trends.second
  const pods = t(`runFigure>pods>${isSameTrend ? "same" : "named"}`, { ...trends, ...places })
  const [before, after] = [failedIn(first, shared), failedIn(run, shared)]
  const requests = t(`runFigure>requests>${before === after ? "same" : run.where ? "named" : "now"}`, {
    first: before === undefined ? t("runFigure>requests>unsent") : t("history>lost", { count: before }),
    second: secondCountText(before, after),
    ...places,
  })
  const hasFailures = Boolean(before) || Boolean(after)
  const errors = requestErrorsText(run.history)
  const [retriesBefore, retriesAfter] = [first, run].map((each) =>
    t("history>retryCount", { count: failedIn(each, shared, "retries") ?? 0 }),
  )
  const notes = [
    hasFailures && !isSameTrend && pods,
    // After a rewind, a branch does not know its later requests.
    !sinceFork && [first, run].every((each) => failedIn(each, extentOf(each)) === 0) && t("runFigure>requests>neither"),
    retriesBefore !== retriesAfter &&
      t("runFigure>requests>retries", { first: retriesBefore, second: retriesAfter, ...places }),
    wholeRunText(first, places.firstWhere, shared),
    wholeRunText(run, places.where, shared),
    !run.where && errors !== "" && t("runFigure>requests>errors", { errors }),
  ]
  const time = secondsText(shared.until - shared.from)
  const isCut = sinceFork !== undefined || [first, run].some((each) => goesOn(each, shared.until))
  return {
    sentence: hasFailures ? requests : pods,
    period: isCut ? t(sinceFork ? "runFigure>sinceFork" : "runFigure>within", { time }) : undefined,
    notes: notes.filter((note) => typeof note === "string"),
  }
}

function secondCountText(before: number | undefined, after: number | undefined): string {
  if (after === undefined) return t("runFigure>requests>noneSent")
  if (after === 0) return t("runFigure>requests>none")
  return before === undefined ? t("history>lost", { count: after }) : String(after)
}

/** The results of a run that went on for longer than the other, if that changed them. */
function wholeRunText(run: Run, where: string, shared: Interval): string | undefined {
  const whole = { from: shared.from, until: extentOf(run).until }
  const [count = 0, trend] = [failedIn(run, whole), trendText(run, whole)]
  const results = [
    count > (failedIn(run, shared) ?? 0) && t("history>lost", { count }),
    trend !== trendText(run, shared) && t("runFigure>pods>single", { trend }),
  ].filter(Boolean)
  if (results.length === 0) return undefined
  return t("runFigure>whole", { time: secondsText(whole.until - whole.from), where, results: results.join("; ") })
}

/** Undefined if no request was sent. A count that lies across an end of the interval is divided. */
function failedIn(
  { history, origin }: Run,
  interval: Interval,
  field: "counts" | "retries" = "counts",
): number | undefined {
  const failures = history.traffic
    .flatMap((lane) => lane[field] ?? [])
    .flatMap(({ from, until, failed }) => {
      const overlap = Math.min(until, origin + interval.until) - Math.max(from, origin + interval.from)
      return overlap > 0 ? [(failed * overlap) / (until - from)] : []
    })
  return failures.length === 0 ? undefined : Math.round(failures.reduce((sum, each) => sum + each))
}

function trendText({ history, origin }: Run, { from, until }: Interval): string {
  const window = { from: Math.max(history.from, origin + from), until: origin + until }
  const { type, seconds, ...counts } = readyTrend(history.readyPods, window)
  return t(`runFigure>trend>${type}`, { ...counts, time: secondsText(seconds) })
}
