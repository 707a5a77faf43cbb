import { expect, test, vi } from "vitest"
import { openCatalogue } from "../../../messages/catalogue.ts"
import { translateMessage } from "../../../messages/format.ts"
import { settings } from "../../view-state/settings.ts"
import { find } from "../../app/palette/find.ts"
import { actionsOfPage } from "./page-actions.ts"

openCatalogue()

test("finds the header buttons' actions by name", () => {
  const found = (query: string) => find(actionsOfPage(translateMessage), [], query)
  expect(found("share").map(({ id }) => id)).toEqual(["page-share"])
  expect(found("theme").map(({ id }) => id)).toEqual(["theme-system", "theme-light", "theme-dark", "page-theme"])
  vi.stubGlobal("requestAnimationFrame", () => 0)
  found("dark")[0]?.run()
  expect(settings.getState().theme).toBe("dark")
})
