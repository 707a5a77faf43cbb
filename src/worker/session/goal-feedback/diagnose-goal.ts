import type { Kernel } from "../../../core/sim/kernel.ts"
import { causesBehind } from "../../../teaching/diagnosis/leads.ts"
import { isGiven } from "../../../teaching/why/solution/typos.ts"
import { readerOfKernel } from "../../../world/cluster/cluster-reader.ts"
import type { Finding } from "../../../world/scenarios/findings/contract.ts"
import { findingOf, scopeOfAdvice, type AdviceScope } from "../../../world/scenarios/findings/goal-finding.ts"
import type { TestRecord } from "../../../world/scenarios/tests/test-state.ts"
import type { GoalDiagnosis } from "../../protocol/scenario.ts"
import { visibleCluster, type Sight } from "../visible-cluster.ts"
import { runnerStateIn } from "../../../world/scenarios/run-state.ts"

export const noFinding: Finding = { text: "", symptom: "", leads: [] }

export const latestTest = (kernel: Kernel, goal: string): TestRecord | undefined =>
  runnerStateIn(kernel)?.runState?.tests.get(goal)

export function findingIn(kernel: Kernel, goal: string): Finding | undefined {
  const runState = runnerStateIn(kernel)?.runState
  return runState && findingOf(runState, readerOfKernel(kernel), goal)
}

export function adviceIn(kernel: Kernel, goal: string): AdviceScope | undefined {
  const runState = runnerStateIn(kernel)?.runState
  return runState && scopeOfAdvice(runState, readerOfKernel(kernel), goal)
}

/** What the worker knows about a goal. `observed` is `text` without the values that it expects. */
export type Diagnosis = GoalDiagnosis & Partial<Pick<Finding, "observed" | "leads">>

/** An expectation that has a number of several digits. A single digit is seldom a secret. */
const numericExpectation = /, but should (?!not)[^.`]*?(\d[\d.]*\d)[^.`]*/g

/** Keeps apart the expected values that are not in the `given` text of the task. */
export function withheld<T extends Diagnosis>(diagnosis: T, given: string): T {
  const { text, observed = text } = diagnosis
  const values = [...text.matchAll(/`([^`]+)`/g)].map(([, value = ""]) => value)
  const isKnown = values.every((value) => observed.includes(value) || isGiven(value, given))
  const shown = (isKnown ? text : observed).replaceAll(numericExpectation, (clause, number: string) =>
    isGiven(number, given.replaceAll(/[^\d.]/g, " ")) ? clause : ", which the check does not accept",
  )
  return shown === text ? diagnosis : { ...diagnosis, text: shown, answer: text }
}

export function describeFinding({ text, observed, trial, leads, claims }: Finding): Diagnosis {
  return {
    text,
    leads,
    causes: [],
    ...(observed !== undefined && { observed }),
    ...(trial !== undefined && { trialText: trial }),
    ...(claims && { claims }),
    ...(observed !== undefined && leads.length === 0 && { comparesValues: true }),
    ...(leads.some(({ type }) => type === "request" || type === "object") && { hasPath: true }),
  }
}

/** A goal's finding, and what "Why?" adds to it. */
export function diagnoseGoal(
  kernel: Kernel,
  goal: string,
  sight: Sight = { seeInternals: true, seeFaults: true },
): Diagnosis {
  const found = describeGoal(kernel, goal)
  const { leads = [] } = found
  return leads.length === 0 ? found : { ...found, causes: causesBehind(leads, visibleCluster(kernel, sight)) }
}

/** A goal's finding, and what the author's advice is about. */
export function describeGoal(kernel: Kernel, goal: string): Diagnosis {
  const finding = findingIn(kernel, goal) ?? noFinding
  const advice = adviceIn(kernel, goal)
  const isOfTest = finding.text === latestTest(kernel, goal)?.result?.finding?.text
  return {
    ...describeFinding(finding),
    ...(isOfTest && { isOfTest }),
    ...(advice && { adviceClaims: advice.claims }),
    ...(advice?.isGeneral && { isAdviceGeneral: true }),
  }
}
