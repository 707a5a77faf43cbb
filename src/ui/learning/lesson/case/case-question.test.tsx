// @vitest-environment jsdom
import { act, render, screen } from "@testing-library/react"
import { expect, test, vi } from "vitest"
import { setUpComponents } from "../../../../dev/page-testing/components.ts"
import type { Case, Lesson } from "../../../../teaching/lessons/contract.ts"
import { CaseQuestion } from "./case-question.tsx"
import { useSimulation } from "./use-simulation.ts"

const simulation = vi.hoisted(() => Promise.withResolvers<undefined>())
vi.mock("./simulate-case.ts", () => ({ evidenceOf: () => simulation.promise }))
setUpComponents()

test("a case cannot be answered until its simulation has ended, even in failure", async () => {
  const choices = ["a", "b"].map((id) => ({ id, words: [id] }))
  const asked = { question: { id: "why", blocks: [], choices, truth: "a" } } as unknown as Case
  const lesson = { id: "pods", steps: [] } as unknown as Lesson
  const Asked = () => (
    <CaseQuestion
      lesson={lesson}
      asked={asked}
      simulation={useSimulation(asked)}
      answer={undefined}
      onAnswer={vi.fn()}
      onSkip={vi.fn()}
    >
      Evidence
    </CaseQuestion>
  )
  render(<Asked />)
  const areDisabled = () => screen.getAllByRole<HTMLInputElement>("radio").map(({ disabled }) => disabled)
  expect(areDisabled()).toEqual([true, true])
  await act(async () => simulation.resolve(undefined))
  expect(areDisabled()).toEqual([false, false])
})
