// @vitest-environment jsdom
import { act, fireEvent, render, screen } from "@testing-library/react"
import { afterEach, beforeEach, describe, expect, test, vi } from "vitest"
import { setUpComponents, textsAt } from "../../../../dev/page-testing/components.ts"
import { translateMessage as t } from "../../../../messages/format.ts"
import { connect } from "../../../cluster/engine/connection.ts"
import { world } from "../../../cluster/engine/world.ts"
import { FakeEngine } from "../../../cluster/fixtures/fake-engine.ts"
import { TaskEditorSlot } from "../../../widgets/slot.tsx"
import { createDraft } from "../draft.ts"
import { handOver, handoverFromField, handoverOf, resumeInField } from "../handover.ts"
import { OnStage, stagedEditors } from "../on-stage.tsx"
import { RemoteFileEditor } from "./remote-file-editor.tsx"

// jsdom cannot run Monaco.
vi.mock(import("../use-large-editor.ts"), () => ({
  useLargeEditor: () => ({ Large: undefined, requestLoad: () => undefined }),
}))
setUpComponents()
const engine = new FakeEngine()
connect(engine.handle)

describe("the editor of a machine's file", () => {
  beforeEach(() => {
    vi.useFakeTimers()
    localStorage.clear()
    engine.requests.length = 0
  })
  afterEach(() => void vi.useRealTimers())

  function setDisk(text: string | undefined) {
    engine.answer = ({ type }) => (type === "object-edit" ? { type, text } : undefined)
    return act(async () => {
      world.setState(({ eventsHandled }) => ({ booted: {} as never, eventsHandled: eventsHandled + 1 }))
      await vi.advanceTimersByTimeAsync(500)
    })
  }
  async function open(text: string | undefined) {
    render(<RemoteFileEditor id="task" file={{ host: "node-1", path: "/etc/app.conf", at: [] }} />)
    await setDisk(text)
  }
  const editor = () => screen.getByRole<HTMLTextAreaElement>("textbox")
  const write = (value: string) => fireEvent.change(editor(), { target: { value } })
  const press = (name: string | RegExp) => act(async () => void fireEvent.click(screen.getByRole("button", { name })))
  const isSaved = () => screen.queryByLabelText(t("editor>saved")) !== null
  const notices = () => textsAt("output").filter((text) => text.startsWith("app.conf on node-1"))

  test("follows the file until the learner edits it @medium", async () => {
    await open("a")
    await setDisk("b")
    expect([editor().value, isSaved(), notices()]).toEqual(["b", true, []])
    write("mine")
    expect([isSaved(), notices()]).toEqual([false, []])
    await setDisk("c")
    expect([editor().value, notices()]).toEqual(["mine", [expect.stringContaining("has changed since")]])
    await press(t("editor>reset"))
    expect([editor().value, isSaved(), notices()]).toEqual(["c", true, []])
  })

  test("saves with a command, and offers the saved text again if a rewind replaces it", async () => {
    await open("a")
    write("mine")
    await press(/^Save/)
    expect(engine.requests.filter(({ type }) => type === "run")).toMatchObject([
      { line: "ssh node-1 'cat > /etc/app.conf'", stdin: "mine" },
    ])
    await setDisk("mine")
    expect([isSaved(), screen.queryByRole("button", { name: /reset/i })]).toEqual([true, null])
    await setDisk("a")
    expect(editor().value).toBe("a")
    await press(t("editor>undoReset"))
    expect(editor().value).toBe("mine")
  })

  test("sees no conflict in the learner's own save, even if they go on typing", async () => {
    await open("a")
    write("mine")
    await press(/^Save/)
    write("mine too")
    for (const text of ["", "mi", "mine"]) {
      await setDisk(text)
      expect(notices()).toEqual([])
    }
    await setDisk("mi")
    expect(notices()).toEqual([expect.stringContaining("has changed since")])
  })

  test("says that the file does not exist", async () => {
    await open(undefined)
    expect([isSaved(), notices()]).toEqual([false, [expect.stringContaining("does not exist")]])
  })
})

test("the stage shows the first of a step's editors, until another is opened", () => {
  const { unmount } = render(
    <>
      <TaskEditorSlot.Place data-testid="stage" />
      {["a.yaml", "b.yaml"].map((name) => (
        <OnStage key={name} name={name} store={createDraft()}>
          {name}
        </OnStage>
      ))}
    </>,
  )
  expect(screen.getByTestId("stage").textContent).toBe("a.yaml")
  fireEvent.click(screen.getByRole("button", { name: /b\.yaml/ }))
  expect([screen.getByTestId("stage").textContent, stagedEditors().length]).toEqual(["b.yaml", 2])
  unmount()
  expect(stagedEditors()).toEqual([])
})

test.each([
  ["forward", true, { anchor: 1, cursor: 3 }],
  ["backward", false, { anchor: 3, cursor: 1 }],
] as const)(
  "the next editor gets a %s selection and the focus (%s), but only at once",
  async (direction, hasFocus, ends) => {
    render([0, 1].map((key) => <textarea key={key} defaultValue="abcd" />))
    const [old, next] = screen.getAllByRole<HTMLTextAreaElement>("textbox")
    if (hasFocus) old!.focus()
    old!.setSelectionRange(1, 3, direction)
    const store = createDraft()
    handOver(store, handoverFromField(old!))
    expect(handoverOf(store)).toEqual({ ...ends, hasFocus, scrollTop: 0 })
    resumeInField(next!, handoverOf(store)!)
    expect([
      next!.selectionStart,
      next!.selectionEnd,
      next!.selectionDirection,
      document.activeElement === next,
    ]).toEqual([1, 3, direction, hasFocus])
    await Promise.resolve()
    expect(handoverOf(store)).toBeUndefined()
  },
)
