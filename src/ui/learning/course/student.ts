import { useStore } from "zustand"
import { createStore } from "zustand/vanilla"
import { storage } from "../../platform/storage.ts"

const key = "student"

/** The name from which a course draws the student's assignments; "" until it is entered. */
export const studentStore = createStore<string>()(() => storage.getItem(key) ?? "")

storage.onOtherTab(key, () => studentStore.setState(storage.getItem(key) ?? ""))

export function setStudent(name: string): void {
  storage.setItem(key, name.trim())
  studentStore.setState(name.trim())
}

export const useStudent = (): string => useStore(studentStore)
