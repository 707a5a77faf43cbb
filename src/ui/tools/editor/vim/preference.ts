import { useStore } from "zustand"
import { createStore } from "zustand/vanilla"
import { storage } from "../../../platform/storage.ts"
import { useDraft } from "../draft.ts"
import { isVimAvailable } from "./availability.ts"

const key = "ordinary-keys"
const wantsOrdinaryKeys = createStore<boolean>()(() => storage.getItem(key) === "true")

/** Switches between Vim's keys and ordinary ones, for this edit and later ones. */
export function toggleVimKeys(): void {
  wantsOrdinaryKeys.setState((wants) => !wants)
  storage.setItem(key, String(wantsOrdinaryKeys.getState()))
}

/** Whether the waiting command opened Vim. */
export const useOffersVim = (): boolean => useDraft(({ task }) => task?.editor.program === "vim") && isVimAvailable()

export function useVimKeys(): boolean {
  const isOrdinary = useStore(wantsOrdinaryKeys)
  return useOffersVim() && !isOrdinary
}
