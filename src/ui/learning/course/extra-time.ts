// The student's extra time. An instructor's link sets it, and it applies to all timed work that they start afterwards.
import { useStore } from "zustand"
import { createStore } from "zustand/vanilla"
import { parseTimeFactor } from "../../../core/base/time-factor.ts"
import { hostStorage, siteScope } from "../../platform/storage.ts"

/** It belongs to the site, because a link that imports a course is opened before that course has its own storage. */
const key = `extra-time/${siteScope}`

const unlessStandard = (factor: number | undefined): number | undefined => (factor === 1 ? undefined : factor)

const load = (): number | undefined => unlessStandard(parseTimeFactor(hostStorage.getItem(key) ?? ""))

/** The factor; undefined with the standard time. */
export const extraTimeStore = createStore<number | undefined>()(load)

hostStorage.onOtherTab(key, () => extraTimeStore.setState(load(), true))

export function setExtraTime(factor: number): void {
  extraTimeStore.setState(unlessStandard(factor), true)
  if (factor === 1) hostStorage.removeItem(key)
  else hostStorage.setItem(key, String(factor))
}

export const useExtraTime = (): number | undefined => useStore(extraTimeStore)
