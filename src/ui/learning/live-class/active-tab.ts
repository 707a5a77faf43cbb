// Of a student's tabs, the one that they used last says where they are.
import { useStore } from "zustand"
import { createStore } from "zustand/vanilla"
import { randomId } from "../../platform/random-id.ts"
import { storage } from "../../platform/storage.ts"

const key = "class/active-tab"
const tab = randomId()

const isActive = createStore<boolean>()(() => true)

function claim(): void {
  if (storage.getItem(key) !== tab) storage.setItem(key, tab)
  isActive.setState(true, true)
}

storage.onOtherTab(key, () => isActive.setState(storage.getItem(key) === tab, true))
for (const type of ["focus", "pointerdown", "keydown"]) addEventListener(type, claim, { capture: true })
claim()

export const useIsActiveTab = (): boolean => useStore(isActive)
