import { expect, test } from "vitest"
import { historyWith, laneWith, span } from "../../dev/testing/stored-history.ts"
import type { Lane } from "./contract.ts"
import { figureHistory } from "./figure-history.ts"

const readyPod = (group: string, from: number, until: number): Lane =>
  laneWith(`${group}-${from}`, { group, spans: [span(from, until, "Ready")] })

test("counts the ready Pods that folding leaves out, and sees no gap when one Pod replaces another", () => {
  const quiet = Array.from({ length: 7 }, (_, i) => readyPod(`quiet-${i}`, 0, 60))
  const lanes = [...quiet, readyPod("web", 0, 10), readyPod("web", 10, 20)]
  const { readyPods, quietLanes } = figureHistory(historyWith({ until: 60, lanes }))
  expect(Object.fromEntries(readyPods)).toEqual({ 0: 8, 10: 8, 20: 7 })
  expect(quietLanes).toEqual(quiet)
})
