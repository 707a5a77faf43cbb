// @vitest-environment jsdom
import { render, screen } from "@testing-library/react"
import { userEvent } from "@testing-library/user-event"
import { expect, test } from "vitest"
import { setUpComponents } from "../../../../dev/page-testing/components.ts"
import type { CallNote } from "../../../../worker/protocol/call-note.ts"
import { navigation } from "../../../navigation/navigate.ts"
import { diagramView } from "../../../view-state/diagram-view.ts"
import { CallNoteBar } from "./call-note-bar.tsx"

setUpComponents()

const uncalled = { type: "uncalled", services: ["orders", "db"], more: 2 } as const

function show(note: CallNote, type: "sandbox" | "scenario"): HTMLElement {
  navigation.setState({ screen: { type, status: "open", cluster: "c" } })
  render(<CallNoteBar note={note} withOffer />)
  return screen.getByTestId("call-note")
}

test("in the sandbox, the note leads to the map, where calls are added", async () => {
  const bar = show(uncalled, "sandbox")
  expect(bar.textContent).toContain("Nothing calls orders, db, and 2 more, so their failures lose no requests.")
  await userEvent.click(screen.getByRole("button", { name: "Add a call" }))
  expect(diagramView.getState().view).toBe("application")
})

test.each<[CallNote, string]>([
  [{ ...uncalled, services: ["db"], more: 0 }, "Nothing calls db, so its failure loses no requests."],
  [{ type: "earlier-profile" }, "Stand-ins call nothing on this older cluster"],
])("a scenario has the note without an offer: %j", (note, text) => {
  expect(show(note, "scenario").textContent).toContain(text)
  expect(screen.queryByRole("button")).toBeNull()
})
