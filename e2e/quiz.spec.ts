import { expect, test } from "./support/fixtures.ts"

test("the multiple-choice exam survives a reload, ends on time, and opens a cluster from its review @slow", async ({
  page,
}) => {
  await page.goto("./?quiz=kcna")
  const quiz = page.getByTestId("quiz")
  await quiz.getByRole("button", { name: "Start exam" }).click()
  await quiz.getByRole("button", { name: "Next" }).click()
  await quiz.getByRole("radio").nth(2).check()
  await quiz.getByRole("button", { name: "Flag for review" }).click()
  const question = await quiz.getByRole("group").innerText()

  await page.reload()
  await expect(quiz.getByRole("group")).toHaveText(question, { useInnerText: true })
  await expect(quiz.getByRole("radio").nth(2)).toBeChecked()
  await expect(quiz.getByRole("button", { name: "2, answered, flagged", exact: true })).toBeVisible()

  await page.clock.setFixedTime(Date.now() + 91 * 60_000)
  await expect(page.getByTestId("quiz-result")).toContainText(/Not passed: [01] of 60/)
  expect(await page.evaluate(() => localStorage.getItem("orrery.progress.v2"))).toContain('"kcna":{')
  await quiz.getByText("Kubernetes Fundamentals").click()
  await quiz.getByRole("button", { name: "See it in a cluster" }).first().click()
  await expect(page.getByText("To return to your exam")).toBeVisible()
})
