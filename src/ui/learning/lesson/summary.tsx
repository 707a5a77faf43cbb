import type { ReactNode } from "react"
import { languageAttributes } from "../../../core/base/language.ts"
import type { Lesson } from "../../../teaching/lessons/contract.ts"
import { SummarySlot, TrialSlot } from "../../widgets/slot.tsx"
import { useText } from "../../widgets/text.ts"
import { useIsPhone } from "../../platform/use-compact.ts"

interface Props {
  readonly lesson: Lesson
  /** Whether it has sections, and so takes the place of the diagram too. */
  readonly isLong: boolean
  readonly children: ReactNode
}

/** A lesson's summary takes the place of the terminal and the editor, so that the ending fits on one screen. */
export function Summary({ lesson, isLong, children }: Props): ReactNode {
  const t = useText()
  const Slot = useIsPhone() || !isLong ? SummarySlot : TrialSlot
  return (
    <Slot.Content>
      <section
        // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- a scrollable region must be focusable
        tabIndex={0}
        aria-label={t("lesson>debrief>title")}
        {...languageAttributes(lesson.language)}
        className="lesson-summary -outline-offset-2"
        data-long={isLong || undefined}
        data-testid="summary"
      >
        <div>
          {!isLong && (
            <h3 className="mb-1! break-after-avoid font-semibold text-accent">{t("lesson>debrief>title")}</h3>
          )}
          {children}
        </div>
      </section>
    </Slot.Content>
  )
}
