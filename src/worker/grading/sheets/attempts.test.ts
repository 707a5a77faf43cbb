import { expect, test } from "vitest"
import type { Terms } from "../../../teaching/lessons/contract.ts"
import type { RunRecord } from "../../protocol/class-sheet.ts"
import { debriefAccess, displacedBy, hintDebtOf, hintsRead, shownResult, type RunHistory } from "./attempts.ts"

const draw = "1/zoe"
const unfinished = (number: number, points = 0): RunRecord => ({
  assignment: "drill",
  scenario: "drill",
  draw,
  number,
  startedAt: number * 100,
  score: { points, pointsMax: 10, passed: false },
})
const ended = (number: number, points = 0): RunRecord => ({ ...unfinished(number, points), endedAt: number * 100 + 50 })
const historyOf = (terms: Partial<RunHistory["assignment"]>, ...runs: RunRecord[]): RunHistory => ({
  assignment: { id: "drill", kind: "drill", ...terms },
  runs,
})

test.each<[string, string, Terms, RunRecord[]]>([
  ["open", "after a run", {}, [ended(1)]],
  ["onRequest", "while attempts are left", { attempts: 2 }, [ended(1)]],
  ["open", "after the last attempt", { attempts: 2 }, [ended(1), ended(2)]],
  ["withheld", "if it is turned off", { attempts: 2, debrief: "never" }, [ended(1), ended(2)]],
  ["open", "after the due date", { debrief: "after-due", due: "2027-03-05" }, [ended(1)]],
  ["withheld", "before the due date", { debrief: "after-due", due: "2027-03-09" }, [ended(1)]],
  ["onRequest", "during a later attempt", {}, [unfinished(1), unfinished(2)]],
  ["onRequest", "during a late attempt", { debrief: "after-due", due: "2027-03-05" }, [ended(1), unfinished(2)]],
  ["open", "during practice", { attempts: 1 }, [ended(1), unfinished(2)]],
])("access to the debrief is %s %s", (access, _, terms, runs) => {
  expect(debriefAccess(historyOf(terms, ...runs), draw, Date.parse("2027-03-07"))).toBe(access)
})

test.each<[string, Terms, RunRecord, boolean | undefined]>([
  ["ends an unfinished attempt", {}, unfinished(1, 8), false],
  ["leaves the best attempt alone", {}, ended(1, 8), undefined],
  ["replaces the points of the last attempt", { counts: "last" }, ended(1, 8), true],
  ["replaces those of an unfinished one too", { counts: "last" }, unfinished(1, 8), true],
  ["takes nothing from a last attempt without points", { counts: "last" }, ended(1), undefined],
  ["replaces nothing if it is practice", { counts: "last", attempts: 1 }, ended(1, 8), undefined],
])("a new run %s", (_, terms, earlier, losesPoints) => {
  expect(displacedBy(historyOf(terms, earlier), unfinished(2))?.losesPoints).toBe(losesPoints)
})

test("a hint that was read under another name counts in a drill, but not in another incident", () => {
  const other = { ...ended(1), draw: "1/sam", hints: { 0: 2 } }
  expect([...hintsRead(historyOf({}, other), draw)]).toEqual([["0", 2]])
  expect([...hintsRead(historyOf({ kind: "incident" }, other), draw)]).toEqual([])
})

test("an attempt pays for an earlier attempt's hints besides its own, unless it counts after the answer", () => {
  const first = { ...ended(1), hints: { 0: 2 } }
  const second = { ...ended(2), hints: { 1: 3 }, hintDebt: 2 }
  expect(hintDebtOf(historyOf({}, first, second), second, 3)).toBe(2)
  expect(hintDebtOf(historyOf({ afterAnswer: "counts" }, first, second), second, 3)).toBe(0)
})

test("a hint that 0.4.0 recorded as debt is charged once, whatever later attempts open", () => {
  const run = { ...ended(1), hints: { 0: 1, 51: 3 }, hintDebt: 4 }
  const history = historyOf({}, run, { ...ended(2), hints: { 1: 3 } })
  expect([0, 3, 4].map((charged) => hintDebtOf(history, run, charged))).toEqual([4, 1, 0])
})

test.each<[string, Terms, RunRecord[], number]>([
  ["the best attempt that is over", {}, [ended(1, 6), ended(2, 8), unfinished(3, 9)], 8],
  ["the last attempt as soon as it starts", { counts: "last" }, [ended(1, 8), unfinished(2, 6)], 6],
  ["an attempt less its earlier hints", {}, [{ ...ended(1, 8), hintDebt: 2 }], 6],
  ["a better result that has no record", {}, [ended(1, 2)], 5],
  ["no stored result that is a replaced attempt's", { counts: "last" }, [ended(4, 5), ended(5, 2)], 2],
])("the course home shows %s", (_, terms, runs, points) => {
  const stored = { points: 5, pointsMax: 10, passed: false, endedAt: 450 }
  expect(shownResult(historyOf(terms, ...runs), draw, stored)?.points).toBe(points)
})
