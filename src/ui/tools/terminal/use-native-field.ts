import { useLayoutEffect, useRef, type ChangeEventHandler, type RefObject } from "react"
import { useStore } from "zustand"
import type { Session } from "./session.ts"

interface NativeField<Field> {
  readonly ref: RefObject<Field | null>
  readonly value: string
  readonly onChange: ChangeEventHandler<Field>
}

/** The props of a text field that edits a session's line. */
export function useNativeField<Field extends HTMLInputElement | HTMLTextAreaElement>(
  session: Session,
): NativeField<Field> {
  const value = useStore(session.status, (state) => state.text)
  const cursor = useStore(session.status, (state) => state.cursor)
  const ref = useRef<Field>(null)
  useLayoutEffect(() => {
    if (ref.current && ref.current.selectionStart !== cursor) ref.current.setSelectionRange(cursor, cursor)
  }, [cursor, value])
  return {
    ref,
    value,
    onChange: ({ currentTarget }) =>
      session.write(currentTarget.value, currentTarget.selectionStart ?? currentTarget.value.length),
  }
}
