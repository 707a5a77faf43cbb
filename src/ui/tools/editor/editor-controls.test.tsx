// @vitest-environment jsdom
// The Apply button, and how the plain editor gives way to Monaco.
import { act, fireEvent, render, renderHook, screen } from "@testing-library/react"
import { expect, onTestFinished, test, vi } from "vitest"
import { setUpComponents } from "../../../dev/page-testing/components.ts"
import { settings } from "../../view-state/settings.ts"
import { ApplyButton } from "./apply-button.tsx"
import { createDraft, DraftContext } from "./draft.ts"
import { PlainEditor } from "./plain-editor.tsx"
import { useLargeEditor } from "./use-large-editor.ts"

vi.hoisted(() => vi.stubGlobal("matchMedia", () => Object.assign(new EventTarget(), { matches: false })))
// jsdom cannot run Monaco.
vi.mock(import("./monaco/monaco-editor.tsx"), () => ({ MonacoEditor: () => <div /> }))
setUpComponents()

const manifest = "apiVersion: v1\nkind: Namespace\nmetadata: {name: shop}\n"

test.each([
  [undefined, undefined, undefined, "Apply this YAML with kubectl apply -f - (Ctrl+Enter)"],
  ["shop.yaml", undefined, undefined, "Save this file and apply it with kubectl apply -f (Ctrl+Enter)"],
  ["/etc/shop.yaml", "node-1", undefined, "Save this file on node-1 (Ctrl+Enter)"],
  ["/etc/shop.yaml", "node-1", "Its own title", "Its own title"],
])("the button for the file %s on %s, with the title %s, explains '%s'", (path, host, title, hint) => {
  render(
    <DraftContext value={createDraft(manifest, path, undefined, host)}>
      <ApplyButton onClick={vi.fn()} title={title} />
    </DraftContext>,
  )
  expect(screen.getByRole("button").title).toBe(hint)
})

test("an editor that replaces another takes over its focus and selection", () => {
  const store = createDraft(manifest)
  const editorOf = (key: string) => (
    <DraftContext value={store}>
      <PlainEditor key={key} problemsId="problems" />
    </DraftContext>
  )
  const { rerender } = render(editorOf("first"))
  const first = screen.getByRole<HTMLTextAreaElement>("textbox")
  act(() => first.focus())
  first.setSelectionRange(4, 9, "backward")
  rerender(editorOf("second"))
  const second = screen.getByRole<HTMLTextAreaElement>("textbox")
  expect([second === first, second === document.activeElement]).toEqual([false, true])
  expect([second.selectionStart, second.selectionEnd, second.selectionDirection]).toEqual([4, 9, "backward"])
})

test("Monaco waits for a pause in typing and the end of a composition, and is then there at once", async () => {
  vi.useFakeTimers()
  onTestFinished(() => void vi.useRealTimers())
  const field = render(<textarea aria-label="Text" data-code-field />).getByRole("textbox")
  const { result } = renderHook(useLargeEditor)
  const isLargeAfter = async (millis: number) => {
    await act(() => vi.advanceTimersByTimeAsync(millis))
    return result.current.Large !== undefined
  }
  field.focus()
  act(() => result.current.requestLoad())
  await act(() => vi.dynamicImportSettled())
  expect(await isLargeAfter(700)).toBe(false)
  fireEvent.input(field)
  expect(await isLargeAfter(700)).toBe(false)
  fireEvent.input(field, { isComposing: true })
  expect(await isLargeAfter(5_000)).toBe(false)
  fireEvent.compositionEnd(field)
  expect([await isLargeAfter(799), await isLargeAfter(1)]).toEqual([false, true])

  expect(renderHook(useLargeEditor).result.current.Large).toBe(result.current.Large)
  act(() => settings.setState({ screenReader: true }))
  expect(result.current.Large).toBeUndefined()
})
