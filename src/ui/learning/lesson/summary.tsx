import type { ReactNode } from "react"
import { languageAttributes } from "../../../core/base/language.ts"
import type { Lesson } from "../../../teaching/lessons/contract.ts"
import { TrialSlot } from "../../widgets/slot.tsx"
import { useText } from "../../widgets/text.ts"
import { useIsPhone } from "../../platform/use-compact.ts"

interface Props {
  readonly lesson: Lesson
  /** Whether it has sections, which would not fit beside the diagram. */
  readonly isLong: boolean
  readonly children: ReactNode
}

/** A lesson's summary stands in the text. A long one is a page of its own, where the window has room for that. */
export function Summary({ lesson, isLong, children }: Props): ReactNode {
  const t = useText()
  const isPage = !useIsPhone() && isLong
  const summary = (
    <section
      // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- a scrollable region must be focusable
      tabIndex={isPage ? 0 : undefined}
      aria-label={t("lesson>debrief>title")}
      {...languageAttributes(lesson.language)}
      className="lesson-summary -outline-offset-2"
      data-long={isLong || undefined}
      data-testid="summary"
    >
      <div>
        {!isLong && <h3 className="mb-1! break-after-avoid font-semibold text-accent">{t("lesson>debrief>title")}</h3>}
        {children}
      </div>
    </section>
  )
  return isPage ? <TrialSlot.Content>{summary}</TrialSlot.Content> : summary
}
