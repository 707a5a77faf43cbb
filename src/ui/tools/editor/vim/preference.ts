import { useStore } from "zustand"
import { createStore } from "zustand/vanilla"
import { storage } from "../../../platform/storage.ts"
import { useWorld } from "../../../cluster/engine/world.ts"
import { useSettings } from "../../../view-state/settings.ts"
import { draft, useDraft } from "../draft.ts"
import { isUnaided } from "../validate-draft.ts"
import { isVimAvailable } from "./availability.ts"

/** A choice made in kubectl's default editor has its own key, so that it does not change `vi`. */
const keys = { vi: "ordinary-keys", kubectl: "ordinary-keys-in-kubectl" } as const

/** "true", "false", or null if the user has not chosen. */
const wantsOrdinaryKeys = createStore<Record<keyof typeof keys, string | null>>()(() => ({
  vi: storage.getItem(keys.vi),
  kubectl: storage.getItem(keys.kubectl),
}))

/** Chooses Vim's keys or ordinary ones, for this edit and later ones. */
export function setVimKeys(isOn: boolean): void {
  const editor = draft.getState().task?.editor.isDefault ? "kubectl" : "vi"
  wantsOrdinaryKeys.setState({ [editor]: String(!isOn) })
  storage.setItem(keys[editor], String(!isOn))
}

/** Whether the waiting command opened Vim. */
export const useOffersVim = (): boolean => useDraft(({ task }) => task?.editor.program === "vim") && isVimAvailable()

/** Unless the user has chosen, `kubectl edit` has Vim's keys only in an exam, and screen reader mode has none. */
export function useVimKeys(): boolean {
  const isDefault = useDraft(({ task }) => task?.editor.isDefault === true)
  const choice = useStore(wantsOrdinaryKeys, ({ vi, kubectl }) => (isDefault ? (kubectl ?? vi) : vi))
  const isExamMode = useWorld(isUnaided)
  const isExam = useSettings(({ arrangement }) => arrangement === "exam") || isExamMode
  const isSpoken = useSettings(({ screenReader }) => screenReader)
  return useOffersVim() && (choice === null ? !isSpoken && (isExam || !isDefault) : choice !== "true")
}
