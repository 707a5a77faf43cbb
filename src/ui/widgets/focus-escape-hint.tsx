import { useText } from "./text.ts"
import { Key } from "./icon-button.tsx"
import { useScreen } from "../navigation/navigate.ts"
import { lessonOn } from "../navigation/screen.ts"

/**
 * The keys that move focus out of a field that captures Tab. Shown while focus is inside the enclosing `group/field`.
 */
export function FocusEscapeHint({ isBrief = false }: { readonly isBrief?: boolean }) {
  const t = useText()
  const isLessonShown = useScreen(lessonOn) !== undefined
  return (
    <span className="flex min-w-0 flex-1 items-center justify-end gap-1 px-1 text-tiny whitespace-nowrap text-muted">
      <span
        className="hidden h-5 flex-wrap items-center justify-end gap-x-1 gap-y-2 overflow-hidden group-has-focus-visible/field:flex max-[640px]:!hidden"
        data-unspoken
        data-testid="way-out"
      >
        {/* This empty element holds the first line, so that any part of the hint that does not fit wraps to a second line, which is clipped. */}
        <span className="h-full" />
        <span className="flex gap-1">
          <Key>Esc</Key>
          <Key>Tab</Key>
        </span>
        <span>{t(isLessonShown && !isBrief ? "field>toLesson" : "field>leaves")}</span>
      </span>
    </span>
  )
}
