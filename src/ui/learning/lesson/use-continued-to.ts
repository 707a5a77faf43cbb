import { useEffect, useState } from "react"
import type { Lesson } from "../../../teaching/lessons/contract.ts"
import { navigation } from "../../navigation/navigate.ts"
import { lessonOn } from "../../navigation/screen.ts"

const continuedParts = new WeakMap<Lesson, number>()

// The learner goes on in the tab that takes the lesson over.
navigation.subscribe(({ screen }, before) => {
  const lesson = lessonOn(before.screen)
  if (lesson && screen.type === "other-tab") continuedParts.delete(lesson)
})

/** The last part that the learner has continued to. It outlasts the reader, which a change of layout replaces. */
export function useContinuedTo(lesson: Lesson, current: number): readonly [number, (part: number) => void] {
  const [part, continueTo] = useState(Math.min(current, continuedParts.get(lesson) ?? current))
  useEffect(() => void continuedParts.set(lesson, part), [lesson, part])
  return [part, continueTo]
}
