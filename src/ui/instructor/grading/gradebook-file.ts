import { createStore } from "zustand/vanilla"

export interface GradebookFile {
  readonly name: string
  readonly bytes: Uint8Array
}

/** The gradebook that the instructor has chosen, or has dropped on the sheet. */
export const gradebookFile = createStore<GradebookFile | undefined>()(() => undefined)

export const chooseGradebook = async (file: Blob, name: string): Promise<void> =>
  gradebookFile.setState({ name, bytes: new Uint8Array(await file.arrayBuffer()) }, true)

export const forgetGradebook = (): void => gradebookFile.setState(undefined, true)
