import { useStore } from "zustand"
import { createStore } from "zustand/vanilla"

export interface GradebookFile {
  readonly name: string
  readonly bytes: Uint8Array
}

/** The gradebook that the instructor has chosen, or has dropped on the sheet. */
export const gradebookFile = createStore<GradebookFile | undefined>()(() => undefined)

export const chooseGradebook = async (file: Blob, name: string): Promise<void> =>
  gradebookFile.setState({ name, bytes: new Uint8Array(await file.arrayBuffer()) }, true)

/** What the instructor has chosen for each column, by its index. */
interface ColumnChoices {
  /** They apply to every file with these headings. */
  readonly headings: string
  readonly sources: Readonly<Record<number, string>>
  readonly maxima: Readonly<Record<number, string>>
}

const noChoices: ColumnChoices = { headings: "", sources: {}, maxima: {} }

/** The choices outlast the view, because the instructor may look into a flag before the download. */
const columnChoices = createStore<ColumnChoices>()(() => noChoices)

const choicesFor = (chosen: ColumnChoices, headings: string): ColumnChoices =>
  chosen.headings === headings ? chosen : noChoices

export const useColumnChoices = (headings: string): ColumnChoices =>
  useStore(columnChoices, (chosen) => choicesFor(chosen, headings))

export function chooseForColumn(headings: string, field: "sources" | "maxima", index: number, value: string): void {
  const earlier = choicesFor(columnChoices.getState(), headings)
  columnChoices.setState({ ...earlier, headings, [field]: { ...earlier[field], [index]: value } })
}

export function forgetGradebook(): void {
  gradebookFile.setState(undefined, true)
  columnChoices.setState(noChoices)
}
