// Finds the line of YAML that has a field of a live object.
import { baseName } from "../../../core/base/base-name.ts"
import type { Field } from "../../../worker/protocol/path.ts"
import { world } from "../../cluster/engine/world.ts"
import { showTab } from "../../view-state/settings.ts"
import { draft, showBuffer, type DraftStore } from "./draft.ts"
import { isPlaceholder } from "./placeholder.ts"
import { editObject } from "./edit-object.ts"
import { openLaptopFile } from "./files/actions.ts"
import { likeliestFile } from "./likeliest-file.ts"
import { stagedEditors } from "./on-stage.tsx"
import { revealOnceOpen } from "./reveal.ts"

export interface FieldPlace {
  /** Undefined for the editor's scratch tab. */
  readonly file: string | undefined
  readonly line: number
  readonly open: () => void
}

interface Source {
  readonly file: string | undefined
  readonly text: string
  readonly store: DraftStore
  readonly show: () => void
}

/** What the user has open comes first. The example that the editor starts with counts only once it is applied. */
function sources(): readonly Source[] {
  const { scratch, tabs, applied } = draft.getState()
  const inEditor = (path: string | undefined, text: string): Source => ({
    file: path && baseName(path),
    text,
    store: draft,
    show() {
      showBuffer(path)
      showTab("editor")
    },
  })
  // A file that is open has its tab's lines, whatever is saved.
  const files = [...world.getState().files].filter(
    ([path]) => /\.ya?ml$/.test(path) && !tabs.some((tab) => tab.path === path),
  )
  return [
    ...stagedEditors().map(({ name, store, open }) => ({ file: name, text: store.getState().text, store, show: open })),
    ...(isPlaceholder(scratch) && applied?.text !== scratch ? [] : [inEditor(undefined, scratch)]),
    ...tabs.map(({ path, text }) => inEditor(path, text)),
    ...files.map(([path, text]) => ({
      file: baseName(path),
      text,
      store: draft,
      show: () => openLaptopFile(path, text),
    })),
  ]
}

/** Undefined if no text that Orrery knows has the object, or the field's present value. */
export async function findField(field: Field): Promise<FieldPlace | undefined> {
  if (field.isChangedByCommand) return undefined
  const candidates = sources().filter(({ text }) => text.includes(field.kind) && text.includes(field.name))
  if (candidates.length === 0) return undefined
  const { fieldOfObject } = await import("./field-locator.ts")
  const found = candidates.flatMap((source) => {
    const place = fieldOfObject(source.text, field, field.path)
    return place ? { ...source, ...place } : []
  })
  const commands = world
    .getState()
    .lines.flatMap(({ about }) => Object.values(about).map(String))
    .filter((text) => text.includes(" -f"))
  const chosen = likeliestFile(found, field, commands)
  if (!chosen) return undefined
  const { file, line, column, store, show } = chosen
  const open = (): void => {
    show()
    revealOnceOpen(line, column, store)
  }
  return { file, line, open }
}

/** Opens the live object's manifest at the field. */
export async function editField(field: Field): Promise<void> {
  const { fieldOfObject } = await import("./field-locator.ts")
  await editObject({ ...field, apiVersion: "" }, () => {
    const { line = 1, column = 1 } = fieldOfObject(draft.getState().text, field, field.path) ?? {}
    revealOnceOpen(line, column)
  })
}
