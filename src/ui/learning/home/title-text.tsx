import type { ReactNode } from "react"
import { languageAttributes } from "../../../core/base/language.ts"
import type { LessonTitle } from "../../../teaching/lessons/contract.ts"

/** A title in its own language, which decides its font, its direction and a screen reader's voice. */
export const TitleText = ({
  of: { title, language },
}: {
  readonly of: Pick<LessonTitle, "title" | "language">
}): ReactNode => (language === undefined ? title : <span {...languageAttributes(language)}>{title}</span>)
