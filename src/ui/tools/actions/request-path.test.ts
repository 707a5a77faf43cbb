import { expect, test } from "vitest"
import { sheetOf } from "../../view-state/panes.ts"
import { settings, showTab } from "../../view-state/settings.ts"
import { showRequestPath } from "./request-path.ts"

test("a path replaces the terminal on a phone", () => {
  showTab("terminal")
  expect(sheetOf(settings.getState())).toBe("terminal")
  showRequestPath({})
  expect(sheetOf(settings.getState())).toBe("diagram")
})
