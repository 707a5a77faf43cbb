import { useEffect, useRef } from "react"
import { hasFailed } from "../../../worker/protocol/browser.ts"
import type { Lesson } from "../../../teaching/lessons/contract.ts"
import type { LessonState } from "../../../teaching/lessons/lesson-state.ts"
import { closeBrowser, openPage, revealBrowser } from "../../tools/actions/open-page.ts"
import { inHistory, useWorld, world } from "../../cluster/engine/world.ts"
import { act } from "../../cluster/engine/connection.ts"
import { useCurrentCluster } from "../../cluster/saving/current-cluster.ts"
import { stepPage } from "./step-page.ts"

/**
 * Opens the page of the latest step with a `::browser` directive, once. A learner who returns to the lesson keeps the
 * page that they have open.
 */
export function useStepPage(lesson: Lesson, walk: LessonState): void {
  const { index, url, autoRefresh, closes } = stepPage(lesson, walk)
  const hasMachines = useWorld(({ hosts }) => hosts.size > 0)
  const isReady = useCurrentCluster(({ until }) => until === undefined) && hasMachines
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
