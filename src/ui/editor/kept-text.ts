import { useCallback } from "react"
import { useStore } from "zustand"
import { createStore } from "zustand/vanilla"
import { useLessonStore } from "../state/lesson-store.ts"
import { storage } from "../state/storage.ts"

const written = createStore<Readonly<Record<string, string | undefined>>>()(() => ({}))

/** A text that belongs to the open activity, and survives a change of step and a reload. Undefined removes it. */
export function useKeptText(key: string): readonly [string | undefined, (text: string | undefined) => void] {
  const name = useLessonStore(({ lesson }) => `kept/${lesson?.id}/${key}`)
  const text = useStore(written, (texts) => texts[name] ?? storage.getItem(name) ?? undefined)
  const setText = useCallback(
    (next: string | undefined): void => {
      if (next === undefined) storage.removeItem(name)
      else storage.setItem(name, next)
      written.setState({ [name]: next })
    },
    [name],
  )
  return [text, setText]
}
