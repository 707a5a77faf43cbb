import type { ReactNode } from "react"
import { languageAttributes } from "../../../core/base/language.ts"
import type { Lesson } from "../../../teaching/lessons/contract.ts"
import { SummarySlot } from "../../widgets/slot.tsx"
import { useText } from "../../widgets/text.ts"

interface Props {
  readonly lesson: Lesson
  readonly children: ReactNode
}

/** A lesson's summary takes the place of the terminal and the editor, so that the ending fits on one screen. */
export function Summary({ lesson, children }: Props): ReactNode {
  const t = useText()
  return (
    <SummarySlot.Content>
      <section
        // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- a scrollable region must be focusable
        tabIndex={0}
        aria-label={t("lesson>debrief>title")}
        {...languageAttributes(lesson.language)}
        className="lesson-summary -outline-offset-2"
        data-testid="summary"
      >
        <div>
          <h3 className="mb-1! break-after-avoid font-semibold text-accent">{t("lesson>debrief>title")}</h3>
          {children}
        </div>
      </section>
    </SummarySlot.Content>
  )
}
