// @vitest-environment jsdom
import { fireEvent, render, screen } from "@testing-library/react"
import { expect, test, vi } from "vitest"
import { setUpComponents } from "../../dev/page-testing/components.ts"
import { ConfirmButton } from "./confirm-button.tsx"

setUpComponents()

test("acts on the second press, unless the focus has left in between, or it is part of a double-click @medium", () => {
  const remove = vi.fn<() => void>()
  render(
    <ConfirmButton question="Remove it?" onConfirm={remove}>
      Remove
    </ConfirmButton>,
  )
  const button = screen.getByRole("button")
  fireEvent.click(button)
  fireEvent.blur(button)
  fireEvent.click(button)
  fireEvent.click(button, { detail: 2 })
  expect([button.textContent, remove.mock.calls.length]).toEqual(["Remove it?", 0])
  fireEvent.click(button)
  expect([button.textContent, remove.mock.calls.length]).toEqual(["Remove", 1])
})
