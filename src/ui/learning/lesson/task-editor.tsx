import { useMemo, type ReactNode } from "react"
import { codeOf, targetOf } from "../../../teaching/lessons/code-blocks.ts"
import type { Step } from "../../../teaching/lessons/contract.ts"
import { filledIn } from "../../../teaching/lessons/expressions.ts"
import { pace } from "../../cluster/engine/connection.ts"
import { world } from "../../cluster/engine/world.ts"
import { ObjectEditor } from "../../tools/editor/objects/object-editor.tsx"
import { isTimed } from "./runner/position.ts"

/** The editor of an open task that names an object. */
export function TaskEditor({ check }: { readonly check: Extract<Step, { type: "check" }> }): ReactNode {
  const changes = useMemo(
    () => codeOf(check).flatMap(({ isChange, text }) => (isChange ? [filledIn(text, new Map())] : [])),
    [check],
  )
  // Typing does not count against a time limit. Apply resumes the clock, as any action does.
  const pause = (): void => {
    const { playing, skipping } = world.getState()
    if (isTimed(check) && (playing || skipping)) pace(false, 1)
  }
  const { goal, edit } = check
  return (
    edit && (
      <ObjectEditor key={goal} id={goal} target={targetOf(edit)} at={edit.at} changes={changes} onEditing={pause} />
    )
  )
}
