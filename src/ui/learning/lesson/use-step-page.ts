import { useEffect, useRef } from "react"
import { hasFailed } from "../../../worker/protocol/browser.ts"
import { urlOfTyped } from "../../../core/base/url.ts"
import type { Lesson } from "../../../teaching/lessons/contract.ts"
import { filledIn } from "../../../teaching/lessons/expressions.ts"
import type { LessonState } from "../../../teaching/lessons/lesson-state.ts"
import { closeBrowser, openPage, revealBrowser } from "../../tools/actions/open-page.ts"
import { inHistory, useWorld, world } from "../../cluster/engine/world.ts"
import { act } from "../../cluster/engine/connection.ts"
import { useCurrentCluster } from "../../cluster/saving/current-cluster.ts"

/**
 * Opens the page of the latest step with a `::browser` directive, once. A learner who returns to the lesson keeps the
 * page that they have open.
 */
export function useStepPage({ steps }: Lesson, { open, values }: LessonState): void {
  const index = steps.slice(0, open).findLastIndex((step) => step.browser)
  const page = steps[index]?.browser
  const known = new Map(Object.entries(values[index] ?? {}))
  // The values in an address arrive shortly after its step has opened.
  const isComplete = page?.url.every((part) => typeof part === "string" || known.has(part.value))
  const url = page && isComplete ? urlOfTyped(filledIn(page.url, known)) : undefined
  const autoRefresh = page?.autoRefresh
  const hasMachines = useWorld(({ hosts }) => hosts.size > 0)
  const isReady = useCurrentCluster(({ until }) => until === undefined) && hasMachines
  const closes = page?.url.length === 0
  useEffect(() => {
    if (closes && isReady) closeBrowser()
  }, [closes, isReady])
  // An old error page would contradict the goal that has just been met.
  const passedCount = useWorld(({ scenarioRun }) => scenarioRun?.goals.filter(({ state }) => state === "passed").length)
  useEffect(() => {
    if (passedCount && isReady) retryFailedPage()
  }, [passedCount, isReady])

  const handled = useRef(index)
  useEffect(() => {
    if (!isReady || url === undefined) return
    const state = world.getState()
    const isBlank = !state.browser.page && state.browser.loading === undefined && !inHistory(state)
    if (handled.current !== index || isBlank) openPage({ url, autoRefresh })
    else revealBrowser()
    handled.current = index
  }, [index, url, autoRefresh, isReady])
}

function retryFailedPage(): void {
  const state = world.getState()
  const { page, autoRefresh } = state.browser
  if (page && hasFailed(page.visit) && !autoRefresh && state.playing && !inHistory(state))
    act({ type: "browser/open", url: page.visit.url })
}
