import { useStore } from "zustand"
import { createStore } from "zustand/vanilla"

interface DialogState {
  readonly open: boolean
  /** The component whose failure impact to test. */
  readonly component: string | undefined
}

/** The state of the failure impact dialog. */
const dialogStore = createStore<DialogState>()(() => ({ open: false, component: undefined }))

export const useFailureImpactDialog = (): DialogState => useStore(dialogStore)

export const showFailureImpact = (open: boolean, component?: string): void => dialogStore.setState({ open, component })
